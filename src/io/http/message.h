#pragma once

#include <any>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <boost/asio/awaitable.hpp>

#include "base/result.h"
#include "base/secret.h"
#include "base/trace.h"

// Requests and responses as handlers see them.
namespace zkp::io::http {

class Budget;

template <class T>
using Awaitable = boost::asio::awaitable<T>;

// A request. It lives until its handler has returned.
struct Request {
  std::string method;  // The method as sent. The handler of GET also serves HEAD.
  std::string path;    // The path as sent, percent-encoded, and without the query.
  std::vector<std::pair<std::string, std::string>> query;  // The decoded parameters, in order.
  // The decoded values of the parameters in the route's pattern.
  std::map<std::string, std::string, std::less<>> parameters;
  std::vector<std::pair<std::string, std::string>> headers;  // The headers in the order sent.
  // The whole body, which is empty for a StreamedHandler. It may contain secrets, so its memory is
  // wiped when the request ends.
  std::string_view body;
  std::string request_id;
  std::string peer;              // The IP address of the client, or of its proxy.
  base::Trace trace;             // The trace comes from the client's `traceparent`, or is new.
  bool is_cross_origin = false;  // Whether it comes from another origin that CORS allows.
  // HttpServerOptions::admit sets `sender` and `owner`.
  std::any sender;           // The identity of the sender, for the handlers.
  std::string owner;         // Memory and the connection count towards this owner's quota (Budget).
  Budget* memory = nullptr;  // The server's memory, for what a streamed response holds.

  // These return the first header or query parameter with this name. Header names ignore case.
  [[nodiscard]] std::optional<std::string_view> header(std::string_view name) const;
  [[nodiscard]] std::optional<std::string_view> query_value(std::string_view name) const;
  // REQUIRES: the route's pattern has this parameter.
  [[nodiscard]] const std::string& parameter(std::string_view name) const;
};

// Reads a request's body in pieces. Only the request's handler may use it, one call at a time.
class BodySource {
 public:
  static constexpr std::size_t kMaxPieceBytes = 64 << 10;

  virtual ~BodySource() = default;
  // Returns the next 1 to kMaxPieceBytes bytes, or nothing at the end of the body. The piece is
  // valid until the next call. It may contain secrets; its memory is wiped. These errors are
  // possible, and all further calls repeat them:
  //   too_large          the body exceeds the route's limit
  //   invalid_argument   malformed HTTP
  //   cancelled          the client disconnected. The handler's response is not sent
  //   deadline_exceeded  the client is too slow. The handler's response is not sent
  virtual Awaitable<base::Result<std::string_view>> next() = 0;
  // Reserves memory for the part of the body that the handler keeps, until the handler returns.
  // Returns `unavailable` if all requests together would exceed HttpServerOptions::max_memory_bytes,
  // and `too_large` if this request alone would.
  virtual base::Status keep(std::size_t bytes) = 0;
  // Releases what keep() has reserved beyond `bytes`, for a handler that is going to wait.
  virtual void keep_at_most(std::size_t bytes) = 0;
};

using BufferedBody = base::GrowingSecret<std::uint8_t>;
// Reads a whole body. Reserves memory according to the bytes received and not to the announced
// length. Returns the errors of next() and keep(), and too_large above `max_bytes`.
Awaitable<base::Result<BufferedBody>> read_buffered_body(BodySource& body, std::size_t max_bytes);

// Sends a response in pieces.
class StreamWriter {
 public:
  virtual ~StreamWriter() = default;
  // Returns false if the client disconnected or is too slow. The handler should then return.
  virtual Awaitable<bool> write(std::string_view piece) = 0;
};

struct Response {
  int status = 200;
  std::string content_type = "application/json";
  std::vector<std::pair<std::string, std::string>> headers;
  std::string body;
  std::string log_error;   // A description of what went wrong, for the log only.
  bool is_logged = false;  // The handler has logged it, so the server uses the debug level.
  // The client can safely ask again, as after any GET. It then gets 503 if a large body does not fit
  // into the memory.
  bool is_repeatable = false;
  bool ends_connection = false;
  // If set, this writes the body and ends the response by returning. It must not use the request.
  std::function<Awaitable<void>(StreamWriter&)> stream;
  // The size of the stream, if it is known. The connection is closed if the stream is shorter.
  std::optional<std::uint64_t> stream_bytes;
};

using Handler = std::function<Awaitable<base::Result<Response>>(const Request&)>;
// A handler that reads the body in pieces. If it returns before the end of the body, the connection
// is closed after the response.
using StreamedHandler =
    std::function<Awaitable<base::Result<Response>>(const Request&, BodySource&)>;

// Parses "a=1&b=two+words" to names and values.
base::Result<std::vector<std::pair<std::string, std::string>>> parse_query(std::string_view query);

}  // namespace zkp::io::http
