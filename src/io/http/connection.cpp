#include "io/http/connection.h"

#include <algorithm>
#include <ctime>

#include <boost/asio.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <fmt/chrono.h>
#include <netinet/tcp.h>

#include "base/hex.h"
#include "base/log/log.h"
#include "base/text/strings.h"
#include "io/http/awaiting.h"
#include "io/http/problem.h"

namespace zkp::io::http {
namespace {

// A larger response counts towards its owner's memory.
constexpr std::size_t kMaxFreeResponseBytes = 16 << 10;
// Responses that are not read leave their owner room for new requests.
constexpr double kShareOfResponses = 0.75;
// A larger header counts too. It is held as bytes, by the parser, and in the request.
constexpr std::size_t kMaxFreeHeaderBytes = 2 << 10, kMemoryPerHeaderByte = 3;
// The kernel takes no more from us while it has this much that it could not send. It would
// otherwise hold megabytes for each client that does not read.
constexpr int kMaxUnsentBytes = 16 << 10;
namespace asio = boost::asio;
namespace beast = boost::beast;
namespace wire = boost::beast::http;
using boost::system::error_code;

// The time limits for shutting down a connection, and for discarding a request's rest in drain().
constexpr std::chrono::milliseconds kEndTimeout{1'000}, kDrainTimeout{5'000};
constexpr std::size_t kMaxDrainedBytes = 64 << 20;
constexpr std::size_t kFirstRead = 4096;  // The size in bytes of the first read of a request.
constexpr std::uint64_t kMaxUnusedBytes = 4096;  // The maximum body of a GET or DELETE request.
constexpr std::size_t kMaxEchoedBytes =
    255;  // The longest Idempotency-Key that a response repeats.

bool is_sane_id(std::string_view id) {
  return !id.empty() && id.size() <= 64 && std::all_of(id.begin(), id.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' ||
           c == '_' || c == '-';
  });
}

template <class Fields>
std::string request_id_of(const Fields& fields, base::Random& random) {
  if (const std::string_view sent = fields["X-Request-Id"]; is_sane_id(sent)) {
    return std::string(sent);
  }
  return base::random_id(random);
}

// Returns the response to an unreadable header, or nothing if the client is gone or too slow.
std::optional<Response> problem_of_read(error_code error, const HttpServerOptions& options,
                                        const std::string& request_id) {
  if (error == wire::error::header_limit || error == wire::error::buffer_overflow) {
    return problem(
        431, "header_too_large",
        "the header is larger than " + std::to_string(options.max_header_bytes) + " bytes",
        request_id);
  }
  const bool is_syntax = error.category() == make_error_code(wire::error::bad_method).category();
  if (!is_syntax || error == wire::error::end_of_stream || error == wire::error::partial_message) {
    return std::nullopt;
  }
  return problem(400, "malformed_request", "not an HTTP/1.1 request: " + error.message(),
                 request_id);
}

// Rejects headers that a proxy in front of this server could interpret differently: another length
// of the body, or another host. Such a request can hide a second one (request smuggling), so the
// connection is closed afterwards.
template <class Message>
std::optional<Response> problem_of_header(const Message& message, const std::string& request_id) {
  const auto reject = [&](const char* expected) {
    return problem(400, "malformed_request", expected, request_id);
  };
  const auto count = [&](wire::field field) { return message.count(field); };
  const std::string_view length = message[wire::field::content_length];
  const bool is_chunked = count(wire::field::transfer_encoding) > 0;
  if (is_chunked &&
      (message.version() < 11 || count(wire::field::transfer_encoding) > 1 ||
       !base::equal_without_case(message[wire::field::transfer_encoding], "chunked"))) {
    return reject("Transfer-Encoding: expected 'chunked', once, and HTTP/1.1");
  }
  if (count(wire::field::content_length) > (is_chunked ? 0 : 1) ||
      length.find_first_not_of("0123456789") != std::string_view::npos) {
    return reject("Content-Length: expected one number, and no Transfer-Encoding");
  }
  if (count(wire::field::host) > 1 || (message.version() >= 11 && count(wire::field::host) == 0)) {
    return reject("Host: expected exactly one");
  }
  return std::nullopt;
}

// Writes each piece as one chunk, or without framing for HTTP/1.0 and for a known length.
class ChunkWriter final : public StreamWriter {
 public:
  ChunkWriter(Transport& stream, bool chunked, std::chrono::milliseconds timeout)
      : stream_(stream), chunked_(chunked), timeout_(timeout) {}

  Awaitable<bool> write(std::string_view piece) override {
    if (failed_ || piece.empty()) co_return !failed_;
    stream_.expires_after(timeout_);
    const std::string size = chunked_ ? fmt::format("{:x}\r\n", piece.size()) : "";
    failed_ = bool(co_await http::write(stream_, {size, piece, chunked_ ? "\r\n" : ""}));
    written_bytes_ += piece.size();
    co_return !failed_;
  }

  // Returns true if the client knows that the response has ended.
  Awaitable<bool> finish(std::optional<std::uint64_t> announced_bytes) {
    if (failed_ || !chunked_) co_return !failed_ && written_bytes_ == announced_bytes;
    stream_.expires_after(timeout_);
    co_return !co_await http::write(stream_, {"0\r\n\r\n"});
  }

 private:
  Transport& stream_;
  const bool chunked_;
  const std::chrono::milliseconds timeout_;
  std::uint64_t written_bytes_ = 0;
  bool failed_ = false;
};

template <class Fields>
base::Trace trace_of(const Fields& fields, base::Random& random) {
  constexpr const char* kHeader = "traceparent";
  const auto sent = fields.count(kHeader) == 1 ? base::Trace::parse(fields[kHeader]) : std::nullopt;
  return sent ? *sent : base::Trace::make(random);
}

template <class Message>
Request request_of(const Message& message, const std::string& request_id, base::Random& random) {
  Request request{.method = message.method_string(),
                  .request_id = request_id,
                  .trace = trace_of(message, random)};
  for (const auto& field : message) {
    request.headers.emplace_back(field.name_string(), field.value());
  }
  return request;
}

std::size_t header_bytes_of(const Request& request, std::string_view target) {
  constexpr std::size_t kBytesPerEntry = 48;
  std::size_t bytes = target.size() + kBytesPerEntry * request.query.size();
  for (const auto& [name, value] : request.headers)
    bytes += name.size() + value.size() + kBytesPerEntry;
  return bytes;
}

Response overloaded(const Request& request) {
  return problem(503, "overloaded", "too many connections are open; try again later",
                 request.request_id);
}

// Rejected requests are not logged by default, so that nobody can fill the log with them.
base::LogLevel level_of(const Exchange& exchange, const std::string& error) {
  if (!error.empty()) return base::LogLevel::error;
  if (exchange.status >= 500) return base::LogLevel::warning;
  const bool only_reads = exchange.method == "GET" || exchange.method == "HEAD";
  return only_reads || exchange.status >= 400 ? base::LogLevel::debug : base::LogLevel::info;
}

void log_exchange(base::LogLevel level, const Exchange& exchange, const Request& request,
                  const std::string& error) {
  if (!base::log_enabled(level)) return;
  const bool is_answered = exchange.status != 0;
  // The fragment of a link may be a secret, and arrives here if a mail program has encoded its #.
  const std::string& whole = request.path;
  const std::string path =
      whole.substr(0, std::min({whole.find('#'), whole.find("%23"), whole.find("%2523")}));
  base::log_line(
      level, is_answered ? "HTTP request" : "HTTP request aborted by the client",
      {{"method", exchange.method},
       {"path", path},
       {"route", exchange.route},
       is_answered ? base::LogField("status", exchange.status) : base::LogField("status", ""),
       {"duration_ms", static_cast<double>(exchange.duration.count()) / 1000},
       {"request_id", request.request_id},
       {"trace_id", request.trace.id()},
       {"error", error}});
}

}  // namespace

// What is needed to send and log a response, besides its content.
struct Connection::ResponseInfo {
  std::string request_id;
  std::string_view route;  // The pattern, or empty if none matched.
  unsigned version = 11;
  bool head = false;
  bool keep_alive = false;
};

Connection::Connection(asio::ip::tcp::socket socket, ServerContext& context, bool only_probes)
    : stream_(std::move(socket)), context_(context), only_probes_(only_probes) {
  error_code ignored;
  stream_.socket().set_option(asio::ip::tcp::no_delay(true), ignored);
  ::setsockopt(stream_.socket().native_handle(), IPPROTO_TCP, TCP_NOTSENT_LOWAT, &kMaxUnsentBytes,
               sizeof kMaxUnsentBytes);
  peer_ = stream_.socket().remote_endpoint(ignored).address().to_string();
}

void Connection::close_when_idle(const std::shared_ptr<Connection>& self) {
  asio::post(self->stream_.get_executor(), [self] {
    self->closing_ = true;
    error_code ignored;
    if (!self->serving_ && self->stream_.socket().available(ignored) == 0) self->stream_.close();
  });
}

Awaitable<void> Connection::serve() {
  if (co_await begin()) {
    while (co_await serve_one() && !closing_) {
    }
    stream_.expires_after(kEndTimeout);
    co_await stream_.end();
  }
  // The server may accept the next connection before this object is destroyed.
  reservation_.release();
  error_code ignored;
  stream_.socket().shutdown(asio::ip::tcp::socket::shutdown_both, ignored);
  stream_.close();
}

// Returns false if the client does not accept the server's certificate, or does not use TLS.
Awaitable<bool> Connection::begin() {
  if (context_.certificate == nullptr) co_return true;
  stream_.expires_after(only_probes_ ? context_.options.probe_timeout
                                     : context_.options.header_timeout);
  const error_code error = co_await stream_.accept_tls(context_.certificate->new_session());
  if (error) base::log_debug("A client did not agree on TLS: {}", error.message());
  co_return !error;
}

// Waits for the first byte, and leaves a timeout running for the rest of the header.
Awaitable<error_code> Connection::wait_for_request() {
  const auto& options = context_.options;
  stream_.expires_after(only_probes_ ? options.probe_timeout : options.header_timeout);
  const bool may_idle = std::exchange(has_served_, true) && !only_probes_ && !context_.is_crowded;
  if (buffer_.size() != 0) co_return error_code();
  if (may_idle) stream_.expires_after(options.idle_timeout);
  const auto [error, size] =
      co_await stream_.async_read_some(buffer_.prepare(kFirstRead), kNoThrow);
  buffer_.commit(size);
  if (may_idle) stream_.expires_after(options.header_timeout);
  co_return error;
}

// Returns false if the connection cannot be used for another request.
Awaitable<bool> Connection::serve_one() {
  if (co_await wait_for_request()) co_return false;
  serving_ = true;
  RequestParser parser;
  parser.header_limit(context_.options.max_header_bytes);
  parser.body_limit(boost::none);  // RequestBody applies the route's limit.
  const auto [error, size] = co_await wire::async_read_header(stream_, buffer_, parser, kNoThrow);
  ResponseInfo info{.request_id = request_id_of(parser.get(), context_.random)};
  auto response = error ? problem_of_read(error, context_.options, info.request_id)
                        : problem_of_header(parser.get(), info.request_id);
  if (!error && !response) co_return co_await serve(parser, info);

  if (response) {
    co_await send(*std::move(response), info);
    serving_ = false;
    co_await drain();
  }
  co_return false;
}

// Serves the request whose header has been read. Returns whether the connection can be reused.
Awaitable<bool> Connection::serve(RequestParser& parser, ResponseInfo& info) {
  const auto& message = parser.get();
  info.version = message.version();
  info.head = message.method() == wire::verb::head;

  const auto began = std::chrono::steady_clock::now();
  Request request = request_of(message, info.request_id, context_.random);
  request.peer = peer_;
  request.memory = &context_.memory;
  const auto& options = context_.options;
  RequestBody body(stream_, buffer_, parser, context_.memory,
                   {options.max_body_bytes, options.body_timeout, options.min_bytes_per_second});
  Budget::Reservation held(context_.memory);  // It has the header and the response.
  Response response = co_await respond(request, message.target(), body, held, info);
  options.sites.add_headers(request, response);
  if (const auto key = request.header("Idempotency-Key"); key && key->size() <= kMaxEchoedBytes) {
    response.headers.emplace_back("Idempotency-Key", *key);
  }
  body.release();
  // A slow client keeps the response in memory, so that counts like a request's body.
  if (const std::size_t size = response.body.size();
      size > kMaxFreeResponseBytes && (response.is_repeatable || !request.owner.empty())) {
    if (!response.is_repeatable && request.method != "GET") {
      held.overdraw(size);
    } else if (!held.grow(size, kShareOfResponses)) {
      const bool can_fit = static_cast<double>(size) <=
                           kShareOfResponses * static_cast<double>(options.max_memory_bytes);
      response =
          can_fit ? out_of_memory(request.request_id)
                  : problem_of({base::ErrorCode::too_large,
                                "the response needs more memory than the server has; ask for less"},
                               request.request_id);
      options.sites.add_headers(request, response);
    }
  }
  if (response.ends_connection) closing_ = true;
  Exchange exchange{.method = request.method, .route = info.route};
  const auto time_passed = [began] {
    return std::chrono::duration_cast<std::chrono::microseconds>(std::chrono::steady_clock::now() -
                                                                 began);
  };
  if (body.is_client_gone()) {
    exchange.duration = time_passed();
    log_exchange(level_of(exchange, ""), exchange, request, "");
    co_return false;
  }
  exchange.status = response.status;
  const std::string error = std::move(response.log_error);
  const base::LogLevel level =
      response.is_logged ? base::LogLevel::debug : level_of(exchange, error);
  const bool is_reusable = body.finished() || body.worth_finishing();
  info.keep_alive =
      message.keep_alive() && is_reusable && !only_probes_ && !closing_ && !context_.stopping;
  const bool sent = co_await send(std::move(response), info);
  body.release();
  exchange.duration = time_passed();
  serving_ = false;

  log_exchange(level, exchange, request, error);
  if (options.on_exchange) options.on_exchange(exchange);
  if (sent && info.keep_alive) co_return co_await body.skip();
  if (!body.finished()) co_await drain();
  co_return false;
}

// Errors become problem+json responses.
Awaitable<Response> Connection::respond(Request& request, std::string_view target,
                                        RequestBody& body, Budget::Reservation& held,
                                        ResponseInfo& info) {
  const std::size_t mark = target.find('?');
  request.path = target.substr(0, mark);
  auto query = parse_query(mark == std::string_view::npos ? "" : target.substr(mark + 1));
  if (!query.ok()) co_return problem_of(query.error(), request.request_id);
  request.query = *std::move(query);

  auto found = context_.router.find(request.method, request.path);
  if (!found.ok()) co_return problem_of(found.error(), request.request_id);
  if (found->route == nullptr || !found->route->is_probe) {
    if (auto refusal = context_.options.sites.refusal(request)) co_return *std::move(refusal);
    if (auto preflight = context_.options.sites.preflight(request)) co_return *std::move(preflight);
    request.is_cross_origin = context_.options.sites.is_cross_origin(request);
    if (only_probes_) co_return overloaded(request);
  }
  if (found->route == nullptr && found->allow.empty()) {
    co_return problem_of(
        {base::ErrorCode::not_found, "no such path: " + request.path, base::Reason::unknown_route},
        request.request_id);
  }
  if (found->route == nullptr) {
    auto response =
        problem(405, "method_not_allowed", "expected " + found->allow, request.request_id);
    response.headers.emplace_back("Allow", found->allow);
    co_return response;
  }
  info.route = found->route->pattern;
  request.parameters = std::move(found->parameters);

  // Our code does not throw, but libraries may, for example std::bad_alloc.
  std::string thrown;
  try {
    if (context_.options.admit) {
      auto refusal = co_await context_.options.admit(request, *found->route);
      if (refusal) co_return *std::move(refusal);
    }
    if (!found->route->is_probe && !reserve_connection(request.owner))
      co_return overloaded(request);
    body.set_owner(request.owner);
    held.set_owner(request.owner);
    const std::size_t header_bytes = header_bytes_of(request, target);
    if (header_bytes > kMaxFreeHeaderBytes && !found->route->is_probe &&
        !held.grow(kMemoryPerHeaderByte * header_bytes)) {
      co_return out_of_memory(request.request_id);
    }
    auto response = co_await handle(*found->route, request, body);
    co_return response.ok() ? *std::move(response)
                            : problem_of(response.error(), request.request_id);
  } catch (const std::exception& exception) {
    thrown = exception.what();
  }
  co_return problem_of({base::ErrorCode::internal, thrown}, request.request_id);
}

// Reserves one connection in the owner's quota, which is kept while the connection is idle. Returns
// false if the quota is used up. The connection then ends after the response.
bool Connection::reserve_connection(const std::string& owner) {
  reservation_.release();
  reservation_.set_owner(owner);
  if (reservation_.grow(1)) return true;
  closing_ = true;
  return false;
}

Awaitable<base::Result<Response>> Connection::handle(const Router::Route& route, Request& request,
                                                     RequestBody& body) {
  std::uint64_t max_bytes = route.streamed ? route.max_body_bytes : context_.options.max_body_bytes;
  const bool uses_body = route.method == "POST" || route.method == "PUT";
  if (!uses_body) max_bytes = std::min(max_bytes, kMaxUnusedBytes);
  if (auto accepted = body.limit(max_bytes); !accepted.ok()) co_return accepted.error();
  if (route.streamed) co_return co_await route.streamed(request, body);

  const auto buffer = co_await read_buffered_body(body, max_bytes);
  if (!buffer.ok()) co_return buffer.error();
  request.body = base::as_text(buffer->reveal());
  co_return co_await route.handler(request);
}

// Returns true if the response was sent and the connection can be reused.
Awaitable<bool> Connection::send(Response response, const ResponseInfo& info) {
  wire::response<wire::empty_body> message{wire::int_to_status(unsigned(response.status)),
                                           info.version};
  message.set(wire::field::date,
              fmt::format("{:%a, %d %b %Y %H:%M:%S} GMT", fmt::gmtime(std::time(nullptr))));
  message.set("X-Request-Id", info.request_id);
  message.set("X-Content-Type-Options", "nosniff");
  message.set(wire::field::cache_control, "no-store");
  message.set(wire::field::content_type, response.content_type);
  for (const auto& [name, value] : response.headers) message.set(name, value);

  const bool has_length = !response.stream || response.stream_bytes;
  const bool chunked = !has_length && info.version >= 11;
  message.keep_alive(info.keep_alive && (has_length || chunked));
  if (!has_length) {
    message.chunked(chunked);
  } else if (response.status != 304) {  // A 304 would need the length of the cached copy.
    message.content_length(response.stream_bytes.value_or(response.body.size()));
  }

  stream_.expires_after(context_.options.write_timeout);
  wire::fields::writer fields(message, message.version(), message.result_int());
  const std::string header = beast::buffers_to_string(fields.get());
  const bool header_only = info.head || response.stream;
  const error_code error =
      co_await http::write(stream_, {header, header_only ? std::string_view() : response.body});
  if (error || !response.stream || info.head) co_return !error && message.keep_alive();

  ChunkWriter writer(stream_, chunked, context_.options.write_timeout);
  co_await response.stream(writer);
  co_return co_await writer.finish(response.stream_bytes) && (chunked || message.keep_alive());
}

// Reads and discards the rest of the request after an early response. Closing at once would reset
// the connection, and the client might not see the response.
Awaitable<void> Connection::drain() {
  stream_.expires_after(only_probes_ ? context_.options.probe_timeout : kDrainTimeout);
  co_await stream_.end();
  std::size_t size = 1, drained = 0;
  while (size > 0 && !context_.stopping && drained < kMaxDrainedBytes) {
    size = co_await stream_.discard();
    drained += size;
  }
}

}  // namespace zkp::io::http
