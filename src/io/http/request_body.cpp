#include "io/http/request_body.h"

#include <boost/asio.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>

#include "base/text/strings.h"
#include "io/http/awaiting.h"

namespace zkp::io::http {
namespace {

namespace beast = boost::beast;
namespace wire = boost::beast::http;
using base::ErrorCode;
using boost::system::error_code;
using std::chrono::steady_clock;

}  // namespace

RequestBody::RequestBody(Transport& stream, ReadBuffer& buffer, RequestParser& parser,
                         Budget& memory, const Limits& limits)
    : stream_(stream),
      buffer_(buffer),
      parser_(parser),
      limits_(limits),
      expects_continue_(
          parser.get().version() >= 11 &&
          base::equal_without_case(parser.get()[wire::field::expect], "100-continue")),
      memory_(memory),
      time_left_(limits.timeout) {}

RequestBody::~RequestBody() {
  if (received_ > 0) buffer_.shrink_to_fit();
}

base::Status RequestBody::limit(std::uint64_t max_bytes) {
  limits_.max_bytes = max_bytes;
  if (parser_.content_length().value_or(0) <= max_bytes) return {};
  failure_ = too_large();
  return *failure_;
}

Awaitable<base::Result<std::string_view>> RequestBody::next() {
  std::string_view& piece = parser_.get().body();
  piece = {};
  while (!failure_ && piece.empty() && !finished()) {
    if (const error_code error = co_await read_some()) fail(error);
  }
  received_ += piece.size();
  if (!failure_ && received_ > limits_.max_bytes) failure_ = too_large();
  if (failure_) co_return *failure_;

  // Received bytes extend the time limit, so a client may continue at the minimum rate.
  const std::chrono::duration<double> earned(static_cast<double>(piece.size()) /
                                             static_cast<double>(limits_.min_bytes_per_second));
  time_left_ = std::min<std::chrono::nanoseconds>(
      limits_.timeout, time_left_ + std::chrono::duration_cast<std::chrono::nanoseconds>(earned));
  co_return piece;
}

base::Status RequestBody::keep(std::size_t bytes) {
  if (memory_.grow(bytes)) return {};
  if (!memory_.could_grow(bytes)) {
    return base::Error{ErrorCode::too_large,
                       "the request needs more memory than the server has for requests; split it"};
  }
  return base::Error{ErrorCode::unavailable,
                     "too much memory is in use by other requests; try again later"};
}

bool RequestBody::worth_finishing() const {
  const auto left = parser_.content_length_remaining();
  return !failure_ && !expects_continue_ && left && *left <= kMaxPieceBytes;
}

Awaitable<bool> RequestBody::skip() {
  while (!finished()) {
    if (const auto piece = co_await next(); !piece.ok()) co_return false;
  }
  co_return true;
}

// Counts only the time spent waiting for the client, not the handler's time between two pieces.
Awaitable<error_code> RequestBody::read_some() {
  const auto began = steady_clock::now();
  stream_.expires_after(time_left_);
  error_code error;
  std::size_t size = 0;
  if (expects_continue_) {
    expects_continue_ = false;
    error = co_await write(stream_, {"HTTP/1.1 100 Continue\r\n\r\n"});
  }
  if (!error) {
    if (buffer_.size() == 0) buffer_.reserve(kMaxPieceBytes);
    std::tie(error, size) = co_await wire::async_read_some(stream_, buffer_, parser_, kNoThrow);
  }
  time_left_ -= std::min<std::chrono::nanoseconds>(time_left_, steady_clock::now() - began);
  co_return error;
}

void RequestBody::fail(error_code error) {
  const bool is_syntax = error.category() == make_error_code(wire::error::bad_method).category();
  if (is_syntax && error != wire::error::end_of_stream && error != wire::error::partial_message) {
    failure_ = {ErrorCode::invalid_argument, "not an HTTP/1.1 request: " + error.message()};
    return;
  }
  is_client_gone_ = true;
  failure_ = error == beast::error::timeout
                 ? base::Error{ErrorCode::deadline_exceeded, "the client is too slow"}
                 : base::Error{ErrorCode::cancelled, "the client disconnected"};
}

base::Error RequestBody::too_large() const {
  return {ErrorCode::too_large,
          "the body is larger than " + std::to_string(limits_.max_bytes) + " bytes"};
}

}  // namespace zkp::io::http
