#include "apps/client/api_client.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <ctime>
#include <thread>

#include <boost/asio.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <fmt/format.h>

#include "apps/output/table.h"
#include "apps/program/version.h"
#include "base/hex.h"
#include "base/secret_file.h"
#include "base/time.h"
#include "network/certificates/x509.h"
#include "network/http/transport.h"

namespace zkp::apps {
namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace wire = boost::beast::http;
using base::Error;
using base::ErrorCode;

ErrorCode code_of(unsigned status) {
  switch (status) {
    case 401:
    case 403:
      return ErrorCode::permission_denied;
    case 404:
      return ErrorCode::not_found;
    case 409:
      return ErrorCode::conflict;
    case 413:
      return ErrorCode::too_large;
    case 429:
      return ErrorCode::resource_exhausted;
    case 503:
      return ErrorCode::unavailable;
    default:
      return status < 500 ? ErrorCode::invalid_argument : ErrorCode::internal;
  }
}

Error error_of(unsigned status, const Json& problem) {
  std::string message = text_at(problem, "detail");
  if (message.empty()) message = text_at(problem, "title");
  if (message.empty()) {
    message = fmt::format(
        "the server answered with status {}, but not as zkp-network does. `zkp doctor` says more",
        status);
  }
  Error error{code_of(status), message, {}};
  if (problem.is_object() && problem.contains("errors") && problem["errors"].is_array()) {
    for (const Json& place : problem["errors"]) {
      error.details.push_back({text_at(place, "pointer"), text_at(place, "detail")});
    }
  }
  return error;
}

using HttpRequest = wire::request<wire::empty_body>;
using HttpResponse = wire::response<wire::string_body>;

HttpRequest header_of(const ApiClient::Request& request, const RequestBody& body,
                      const ApiClient::Server& server) {
  HttpRequest http(wire::string_to_verb(request.method), request.target, 11);
  http.set(wire::field::host, server.authority());
  http.set(wire::field::accept, "application/json");
  http.set(wire::field::user_agent, "zkp/" + version());
  if (!server.key.empty()) http.set(wire::field::authorization, "Bearer " + server.key);
  if (!request.idempotency_key.empty()) http.set("Idempotency-Key", request.idempotency_key);
  if (body.size() > 0) {
    http.set(wire::field::content_type,
             body.content_type().empty() ? "application/json" : body.content_type());
  }
  if (body.size() > 0 || request.method != "GET") http.content_length(body.size());
  return http;
}

// A session that accepts only a certificate for this host from a CA that this machine trusts.
SSL* new_session(const std::string& host) {
  const std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> tls(SSL_CTX_new(TLS_client_method()),
                                                              SSL_CTX_free);
  ZKP_ASSERT(tls != nullptr);
  ZKP_ASSERT(SSL_CTX_set_min_proto_version(tls.get(), TLS1_2_VERSION) == 1);
  SSL_CTX_set_default_verify_paths(tls.get());
  SSL_CTX_set_verify(tls.get(), SSL_VERIFY_PEER, nullptr);
  SSL* const session = SSL_new(tls.get());
  ZKP_ASSERT(session != nullptr && SSL_set1_host(session, host.c_str()) == 1);
  beast::error_code is_name;
  asio::ip::make_address(host, is_name);
  if (is_name) SSL_set_tlsext_host_name(session, host.c_str());
  return session;
}

// Reads the time of the header Date: "Sun, 06 Nov 1994 08:49:37 GMT".
std::optional<base::Time> read_date(const std::string& text) {
  std::tm time{};
  if (strptime(text.c_str(), "%a, %d %b %Y %H:%M:%S GMT", &time) == nullptr) return {};
  return base::from_unix_ms(std::int64_t{timegm(&time)} * 1000);
}

// What the user can do if there is no response.
std::string advice_for(const beast::error_code& error, bool https) {
  if (error == asio::error::host_not_found || error == asio::error::host_not_found_try_again ||
      error == asio::error::no_data || error == asio::error::service_not_found) {
    return "Is the address in --url or ZKP_URL right, and does DNS work?";
  }
  if (error == asio::error::connection_refused) {
    return "Is the gateway or `zkp dev` running, and is this its port?";
  }
  if (error == asio::error::timed_out) {
    return "The gateway has not started or is overloaded, or a firewall blocks the connection";
  }
  return https ? "Does this port expect http://?" : "Does this port expect https://?";
}

// What the user can do if the server's certificate is not accepted.
std::string advice_for(long verification) {
  switch (verification) {
    case X509_V_ERR_CERT_HAS_EXPIRED:
    case X509_V_ERR_CERT_NOT_YET_VALID:
      return fmt::format("Renew it, or correct the clock of this machine, which shows {}",
                         base::to_rfc3339(base::SystemClock().now()));
    case X509_V_ERR_HOSTNAME_MISMATCH:
    case X509_V_ERR_IP_ADDRESS_MISMATCH:
      return "Use a name in --url that the certificate contains";
    default:
      return "If you trust its CA, set SSL_CERT_FILE to a file with the CA's certificate";
  }
}

// Sends one request on a new connection and receives the response. Both happen at the same time,
// because the server can reject a request, and close the connection, before the whole body is sent.
class Exchange {
 public:
  Exchange(const ApiClient::Request& request, RequestBody body, const ApiClient::Server& server)
      : request_(request), body_(std::move(body)), server_(server) {
    parser_.body_limit(kMostAnswerBytes);
  }

  base::Result<HttpResponse> run() {
    const std::stop_callback on_stop(request_.stop,
                                     [this] { asio::post(io_, [this] { interrupt(); }); });
    touch();
    asio::co_spawn(io_, converse(), asio::detached);
    asio::co_spawn(io_, watch(), asio::detached);
    io_.run();
    if (failure_) return *failure_;
    return parser_.release();
  }

 private:
  static constexpr std::uint64_t kMostAnswerBytes = 256 << 20;
  static constexpr std::chrono::seconds kPatienceAfterStop{5};
  static constexpr auto kNoThrow = asio::as_tuple(asio::use_awaitable);

  asio::awaitable<void> converse() {
    asio::ip::tcp::resolver resolver(io_);
    const auto [unknown, endpoints] =
        co_await resolver.async_resolve(server_.host, server_.port, kNoThrow);
    if (unknown || finished_) co_return end(no_answer(unknown));
    const auto [refused, endpoint] =
        co_await asio::async_connect(stream_.socket(), endpoints, kNoThrow);
    if (refused) co_return end(no_answer(refused));
    if (server_.https) {
      SSL* const session = new_session(server_.host);
      const beast::error_code rejected = co_await stream_.connect_tls(session);
      if (rejected) co_return end(no_tls(rejected, SSL_get_verify_result(session)));
      if (request_.facts != nullptr) {
        const X509* const certificate = SSL_get0_peer_certificate(session);
        request_.facts->certificate_end = network::certificates::validity_of(*certificate).end;
      }
    }
    asio::co_spawn(io_, send(), asio::detached);
    beast::flat_buffer buffer;
    const auto [error, size] = co_await wire::async_read(stream_, buffer, parser_, kNoThrow);
    if (error) co_return end(no_answer(error));
    end(std::nullopt);
  }

  asio::awaitable<void> send() {
    const HttpRequest header = header_of(request_, body_, server_);
    wire::fields::writer fields(header, header.version(), header.method());
    const std::string text = beast::buffers_to_string(fields.get());
    auto [error, size] = co_await asio::async_write(stream_, asio::buffer(text), kNoThrow);
    std::uint64_t sent = 0;
    while (!error && !finished_) {
      const auto piece = body_.next();
      if (piece.empty()) break;
      is_sent_ = sent + piece.size() >= body_.size();
      std::tie(error, size) =
          co_await asio::async_write(stream_, asio::buffer(piece.data(), piece.size()), kNoThrow);
      if (error == asio::error::fault) {  // the piece is in a mapped file
        co_return end(Error{ErrorCode::conflict, "a file became shorter while it was sent"});
      }
      if (error) break;
      touch();
      sent += size;
      if (request_.progress) {
        request_.progress(static_cast<double>(sent) / static_cast<double>(body_.size()));
      }
    }
  }

  asio::awaitable<void> watch() {
    while (!finished_ && std::chrono::steady_clock::now() < deadline_) {
      timer_.expires_at(deadline_);
      co_await timer_.async_wait(kNoThrow);
    }
    end(no_answer(asio::error::timed_out));
  }

  void interrupt() {
    if (!request_.needs_answer || !is_sent_) {
      return end(Error{ErrorCode::cancelled, "interrupted"});
    }
    deadline_ = std::min(deadline_, std::chrono::steady_clock::now() + kPatienceAfterStop);
    timer_.cancel();  // so that watch() looks at the deadline
  }

  void touch() {
    deadline_ = std::chrono::steady_clock::now() + std::chrono::seconds(request_.timeout_s);
  }

  [[nodiscard]] Error no_answer(const beast::error_code& error) const {
    return {ErrorCode::unavailable, fmt::format("no response from {}: {}. {}", server_.url(),
                                                error.message(), advice_for(error, server_.https))};
  }
  [[nodiscard]] Error no_tls(const beast::error_code& error, long verification) const {
    if (verification == X509_V_OK) return no_answer(error);
    return {ErrorCode::permission_denied,
            fmt::format("the certificate of {} is not accepted: {}. {}", server_.url(),
                        X509_verify_cert_error_string(verification), advice_for(verification))};
  }

  // Sets the result and closes the connection, which aborts the other operations. Only the first
  // call counts.
  void end(std::optional<Error> failure) {
    if (finished_) return;
    finished_ = true;
    failure_ = std::move(failure);
    timer_.cancel();
    beast::error_code ignored;
    stream_.socket().close(ignored);
  }

  const ApiClient::Request& request_;
  RequestBody body_;
  const ApiClient::Server& server_;
  std::chrono::steady_clock::time_point deadline_;
  bool is_sent_ = false;
  bool finished_ = false;
  std::optional<Error> failure_;
  wire::response_parser<wire::string_body> parser_;
  asio::io_context io_;
  network::http::Transport stream_{asio::ip::tcp::socket(io_)};
  asio::steady_timer timer_{io_};
};

base::Result<std::string> read_key(const ApiOptions& options) {
  const std::string& file = options.key_file;
  std::string key;
  if (!file.empty()) {
    ZKP_TRY(const auto content, base::read_secret_file(file));
    key = base::to_string(content.reveal());
    while (key.ends_with('\n') || key.ends_with('\r')) key.pop_back();
  } else if (const char* const variable = std::getenv("ZKP_API_KEY");
             options.use_environment && variable != nullptr) {
    key = variable;
  }
  if (std::ranges::all_of(key, [](char c) { return c > ' ' && c <= '~'; })) return key;
  return Error{ErrorCode::invalid_argument,
               "API key: want zkp_ID_SECRET, without spaces and line breaks"};
}

bool is_this_machine(const std::string& host) {
  beast::error_code is_name;
  const auto address = asio::ip::make_address(host, is_name);
  return is_name ? host == "localhost" : address.is_loopback();
}

bool is_under_way(const Json& task) {
  const std::string status = text_at(task, "status");
  return status == "pending" || status == "assigned" || status == "running";
}

}  // namespace

std::string ApiClient::Server::authority() const {
  const bool is_ipv6 = host.find(':') != std::string::npos;
  return fmt::format("{}{}{}:{}", is_ipv6 ? "[" : "", host, is_ipv6 ? "]" : "", port);
}

std::string ApiClient::Server::url() const {
  return (https ? "https://" : "http://") + authority();
}

void declare_api(CLI::App& command, ApiOptions& options) {
  command.add_option("--url", options.url, "Address of the API (default http://127.0.0.1:8080)")
      ->envname("ZKP_URL");
  command
      .add_option("--api-key-file", options.key_file,
                  "File with the API key, which only you can read. By default, the key is in the "
                  "environment variable ZKP_API_KEY")
      ->envname("ZKP_API_KEY_FILE");
  command
      .add_flag("--allow-http", options.allow_http,
                "Send the API key over http:// to other machines, because the network is encrypted")
      ->envname("ZKP_ALLOW_HTTP");
}

base::Result<ApiClient> ApiClient::open(const ApiOptions& options) {
  ZKP_TRY(ApiClient client, parse(options.url));
  Server& server = client.server_;
  ZKP_TRY(server.key, read_key(options));
  if (server.key.empty() || server.https || options.allow_http || is_this_machine(server.host)) {
    return client;
  }
  return Error{ErrorCode::failed_precondition,
               fmt::format("everybody between here and {} could read the API key: use https://, or "
                           "--allow-http if the network is encrypted",
                           server.url())};
}

base::Result<ApiClient> ApiClient::parse(const std::string& url) {
  const auto invalid_url = [&] {
    return Error{
        ErrorCode::invalid_argument,
        fmt::format("want the API's address as http://HOST[:PORT] or https://HOST[:PORT], got '{}'",
                    url)};
  };
  ApiClient client;
  Server& server = client.server_;
  server.https = url.starts_with("https://");
  if (!server.https && !url.starts_with("http://")) return invalid_url();
  std::string rest = url.substr(url.find("//") + 2);
  if (rest.ends_with('/')) rest.pop_back();
  if (rest.empty() || rest.find('/') != std::string::npos) return invalid_url();
  const bool bracket = rest.front() == '[';
  const std::size_t host_end = bracket ? rest.find(']') : rest.find(':');
  if (bracket && host_end == std::string::npos) return invalid_url();
  server.host = bracket ? rest.substr(1, host_end - 1) : rest.substr(0, host_end);
  const std::size_t colon = host_end == std::string::npos ? host_end : rest.find(':', host_end);
  server.port = colon != std::string::npos ? rest.substr(colon + 1) : server.https ? "443" : "80";
  if (server.host.empty() || server.port.empty()) return invalid_url();
  return client;
}

base::Result<Json> ApiClient::call_once(const Request& request) const {
  base::SystemRandom random;
  auto content = request.parts.empty() ? RequestBody::of_text(request.body)
                                       : RequestBody::of_parts(request.parts, random);
  HttpResponse response;
  try {
    ZKP_TRY(response, Exchange(request, std::move(content), server_).run());
  } catch (const std::exception& error) {
    return Error{ErrorCode::internal, error.what()};
  }
  if (request.facts != nullptr) {
    request.facts->clock = read_date(std::string(response[wire::field::date]));
  }
  Json body = Json::parse(response.body(), nullptr, false);
  if (response.result_int() >= 400) return error_of(response.result_int(), body);
  if (!body.is_object()) {
    return Error{ErrorCode::internal,
                 fmt::format("the response of {} is no JSON object", server_.url())};
  }
  return body;
}

base::Result<Json> ApiClient::call(const Request& request) const {
  if (request.method != "GET" && request.idempotency_key.empty()) {
    (void)call({.target = "/health", .stop = request.stop});
    return call_once(request);
  }
  using std::chrono::steady_clock;
  constexpr std::chrono::seconds kPatience{10};
  constexpr std::chrono::milliseconds kPause{100};
  const auto end = steady_clock::now() + kPatience;
  for (bool first = true;; first = false) {
    auto answer = call_once(request);
    const bool again = !answer.ok() && answer.error().code == ErrorCode::unavailable &&
                       steady_clock::now() < end && !request.stop.stop_requested();
    if (!again) return answer;
    if (first)
      fmt::print(stderr, "Waiting for the network: {}\n", printable(answer.error().message));
    std::this_thread::sleep_for(kPause);
  }
}

base::Result<Json> ApiClient::submit_task(Request request, base::Random& random) const {
  request.method = "POST";
  request.target = "/api/v1/proof";
  request.needs_answer = true;
  if (request.idempotency_key.find_first_of("\r\n") != std::string::npos) {
    return Error{ErrorCode::invalid_argument, "idempotency key: want a text without line breaks"};
  }
  if (request.idempotency_key.empty()) request.idempotency_key = base::random_id(random);
  auto task = call(request);
  if (task.ok() || task.error().code != ErrorCode::unavailable || !request.stop.stop_requested()) {
    return task;
  }
  return Error{
      ErrorCode::cancelled,
      fmt::format("interrupted without an answer. If there is a task, the same command with "
                  "--idempotency-key {} finds it",
                  request.idempotency_key)};
}

base::Result<Json> ApiClient::wait_for_task(const std::string& task_id, int timeout_s,
                                            const std::stop_token& stop,
                                            const std::function<void(const Json&)>& watch) const {
  const std::int64_t longest_step_s = watch ? 1 : 30;
  const std::string how_to_go_on = fmt::format(
      "`zkp proof wait {0}` waits for it again, and `zkp proof cancel {0}` cancels it", task_id);
  using std::chrono::steady_clock;
  const auto end = steady_clock::now() + std::chrono::seconds(timeout_s);
  while (!stop.stop_requested()) {
    const auto left = std::chrono::duration_cast<std::chrono::seconds>(end - steady_clock::now());
    const int step = static_cast<int>(std::clamp<std::int64_t>(left.count(), 0, longest_step_s));
    auto task =
        call({.target = fmt::format("/api/v1/proof/{}?wait={}s", encode_path(task_id), step),
              .timeout_s = step + 30,
              .stop = stop});
    if (!task.ok() && task.error().code == ErrorCode::cancelled) break;
    if (!task.ok() || !is_under_way(*task)) return task;
    if (watch) watch(*task);
    if (steady_clock::now() >= end) {
      return Error{ErrorCode::deadline_exceeded,
                   fmt::format("task {} is still {} after {} s, and continues. {}", task_id,
                               text_at(*task, "status"), timeout_s, how_to_go_on)};
    }
  }
  return Error{ErrorCode::cancelled,
               fmt::format("interrupted; task {} continues. {}", task_id, how_to_go_on)};
}

std::string encode_path(const std::string& text) {
  std::string encoded;
  for (const char c : text) {
    const bool plain = std::isalnum(static_cast<unsigned char>(c)) != 0 ||
                       std::string_view("-._~,:").find(c) != std::string_view::npos;
    encoded += plain ? std::string(1, c) : fmt::format("%{:02X}", static_cast<unsigned char>(c));
  }
  return encoded;
}

std::string circuit_path(const std::string& name) {
  // Some proxies refuse an encoded slash.
  const std::size_t slash = name.find('/');
  const bool has_sizes = slash != std::string::npos && slash > 0 && slash + 1 < name.size() &&
                         name.find_first_not_of("0123456789,", slash + 1) == std::string::npos;
  return "/api/v1/circuits/" +
         (has_sizes ? encode_path(name.substr(0, slash)) + name.substr(slash) : encode_path(name));
}

std::string page_query(const PageOptions& options) {
  return fmt::format("limit={}&cursor={}", options.limit, encode_path(options.cursor));
}

}  // namespace zkp::apps
