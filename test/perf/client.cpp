#include "test/perf/client.h"

#include <cstdlib>

#include <boost/asio.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <fmt/format.h>

#include "base/text/host.h"

namespace zkp::test::perf {
namespace {

namespace asio = boost::asio;
namespace wire = boost::beast::http;
using asio::ip::tcp;
using boost::system::error_code;

constexpr auto kNoThrow = asio::as_tuple(asio::use_awaitable);
constexpr std::chrono::seconds kMaxIdle{3};
constexpr int kHttp11 = 11;

base::Error failure(const char* step, error_code error) {
  return {base::ErrorCode::unavailable, fmt::format("{}: {}", step, error.message())};
}

// The certificate must be from a CA that this machine trusts, or that is in the file SSL_CERT_FILE.
asio::ssl::context& tls_context() {
  static asio::ssl::context context = [] {
    asio::ssl::context result(asio::ssl::context::tls_client);
    result.set_default_verify_paths();
    result.set_verify_mode(asio::ssl::verify_peer);
    return result;
  }();
  return context;
}

}  // namespace

base::Result<Address> parse_url(const std::string& url) {
  const bool https = url.starts_with("https://");
  const std::size_t scheme = url.find("://");
  std::string rest = https || url.starts_with("http://") ? url.substr(scheme + 3) : url;
  if (rest.ends_with('/')) rest.pop_back();
  const auto server = base::parse_host_port(rest);
  if (!server) {
    return base::Error{
        base::ErrorCode::invalid_argument,
        fmt::format("url: want http://HOST:PORT or https://HOST:PORT, got '{}'", url)};
  }
  const char* const key = std::getenv("ZKP_API_KEY");
  return Address{server->host, std::to_string(server->port), key == nullptr ? "" : key, https};
}

base::Result<tcp::endpoint> resolve(const Address& address) {
  asio::io_context io;
  error_code error;
  const auto found = tcp::resolver(io).resolve(address.host, address.port, error);
  if (error || found.empty()) return failure("resolve", error);
  return found.begin()->endpoint();
}

Client::Client(const asio::any_io_executor& executor, Address address, tcp::endpoint endpoint)
    : address_(std::move(address)), endpoint_(std::move(endpoint)), stream_(executor) {}

asio::awaitable<base::Status> Client::connect() {
  const auto now = std::chrono::steady_clock::now();
  if (open_ && now - last_used_ < kMaxIdle) co_return base::Status();
  stream_.close();
  buffer_.clear();
  const auto [error] = co_await stream_.async_connect(endpoint_, kNoThrow);
  if (error) co_return failure("connect", error);
  error_code ignored;
  stream_.socket().set_option(tcp::no_delay(true), ignored);
  if (address_.https) {
    tls_.emplace(stream_, tls_context());
    tls_->set_verify_callback(asio::ssl::host_name_verification(address_.host));
    const auto [refused] = co_await tls_->async_handshake(Tls::client, kNoThrow);
    if (refused) co_return failure("handshake", refused);
  }
  open_ = true;
  co_return base::Status();
}

template <class Stream>
asio::awaitable<base::Result<Answer>> Client::exchange(Stream& stream, const std::string& request) {
  open_ = false;
  const auto [unsent, sent_bytes] =
      co_await asio::async_write(stream, asio::buffer(request), kNoThrow);
  if (unsent) co_return failure("write", unsent);
  wire::response<wire::string_body> response;
  const auto [unread, read_bytes] = co_await wire::async_read(stream, buffer_, response, kNoThrow);
  if (unread) co_return failure("read", unread);
  open_ = response.keep_alive();
  last_used_ = std::chrono::steady_clock::now();
  co_return Answer{static_cast<int>(response.result_int()), std::move(response.body())};
}

asio::awaitable<base::Result<Answer>> Client::call(std::string target, std::string body,
                                                   std::chrono::milliseconds limit) {
  stream_.expires_after(limit);
  const base::Status connected = co_await connect();
  if (!connected.ok()) co_return connected.error();
  const auto verb = body.empty() ? wire::verb::get : wire::verb::post;
  wire::request<wire::empty_body> request(verb, target, kHttp11);
  request.set(wire::field::host, address_.host + ":" + address_.port);
  if (!address_.api_key.empty()) {
    request.set(wire::field::authorization, "Bearer " + address_.api_key);
  }
  if (!body.empty()) request.set(wire::field::content_type, "application/json");
  if (!body.empty()) request.content_length(body.size());
  wire::fields::writer fields(request, kHttp11, verb);
  const std::string text = boost::beast::buffers_to_string(fields.get()) + body;
  co_return tls_ ? co_await exchange(*tls_, text) : co_await exchange(stream_, text);
}

}  // namespace zkp::test::perf
