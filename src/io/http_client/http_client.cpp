#include "io/http_client/http_client.h"

#include <algorithm>
#include <array>
#include <cstring>

#include <fmt/format.h>
#include <openssl/x509.h>

#include "base/text/host.h"
#include "base/version/version.h"
#include "io/certificates/x509.h"
#include "io/curl/client.h"
#include "io/curl/url.h"

namespace zkp::io {
namespace {

using base::ErrorCode;

constexpr std::size_t kMaxAnswerBytes = 256 << 20;
constexpr std::chrono::seconds kTimeoutAfterStop{5};

// Returns what the user can do if there is no response.
const char* advice_for(curl::TransferError::Kind kind, bool https) {
  switch (kind) {
    case curl::TransferError::Kind::unknown_host:
      return "Is the address in --url or ZKP_URL right, and does DNS work?";
    case curl::TransferError::Kind::no_connection:
      return "Is the gateway or `zkp dev` running, and is this its port?";
    case curl::TransferError::Kind::timed_out:
      return "The gateway has not started or is overloaded, or a firewall blocks the connection";
    default:
      return https ? "Has the server ended, or does this port expect http://?"
                   : "Has the server ended, or does this port expect https://?";
  }
}

// Returns what the user can do if the server's certificate is not accepted.
std::string advice_for(long verification) {
  switch (verification) {
    case X509_V_ERR_CERT_HAS_EXPIRED:
    case X509_V_ERR_CERT_NOT_YET_VALID:
      return fmt::format("Renew it, or correct the clock of this machine, which shows {}",
                         base::to_rfc3339(base::SystemClock().now()));
    case X509_V_ERR_HOSTNAME_MISMATCH:
      return "Use a name in the URL that the certificate contains";
    default:
      return "If you trust its CA, set SSL_CERT_FILE to a file with the CA's certificate";
  }
}

bool may_use_proxy(const HttpServer& server) {
  const std::array names{server.https ? "https_proxy" : "http_proxy",
                         server.https ? "HTTPS_PROXY" : "", "all_proxy", "ALL_PROXY"};
  return !server.is_this_machine &&
         std::ranges::any_of(names, [](const char* name) { return std::getenv(name) != nullptr; });
}

base::Error error_of(const curl::TransferError& failure, const HttpServer& server) {
  if (failure.kind == curl::TransferError::Kind::bad_certificate) {
    return {ErrorCode::permission_denied,
            fmt::format("the certificate of {} is not accepted: {}. {}", server.url,
                        X509_verify_cert_error_string(failure.verification),
                        advice_for(failure.verification))};
  }
  if (failure.proxy_status >= 400) {
    return {
        failure.proxy_status < 500 ? ErrorCode::permission_denied : ErrorCode::unavailable,
        fmt::format(
            "the proxy refuses a connection to {} with status {}. Check https_proxy and no_proxy",
            server.url, failure.proxy_status)};
  }
  return {ErrorCode::unavailable,
          fmt::format(
              "no response from {}: {}. {}{}", server.url,
              failure.system_error != 0 ? std::strerror(failure.system_error) : failure.text,
              may_use_proxy(server) ? "A proxy is set, and is used unless no_proxy has this host. "
                                    : "",
              server.advice.empty() ? advice_for(failure.kind, server.https) : server.advice)};
}

base::Status copy_from_file(std::string_view piece, char* out) {
  return guarded_copy(piece, out) ? base::Status() : file_became_shorter();
}

std::vector<std::string> headers_of(const HttpServer& server, const HttpRequest& request) {
  std::vector<std::string> lines = {"Accept: application/json",
                                    "User-Agent: zkp/" + base::version()};
  if (!server.key.empty()) lines.push_back("Authorization: Bearer " + server.key);
  if (!request.idempotency_key.empty()) {
    lines.push_back("Idempotency-Key: " + request.idempotency_key);
  }
  lines.insert(lines.end(), request.headers.begin(), request.headers.end());
  if (!request.parts.empty()) return lines;
  if (!request.bytes.empty()) {
    lines.emplace_back("Content-Type: application/octet-stream");
  } else {
    // A header without a value removes libcurl's own.
    lines.emplace_back(request.body.empty() ? "Content-Type:" : "Content-Type: application/json");
  }
  return lines;
}

}  // namespace

base::Result<HttpServer> HttpServer::parse(const std::string& text) {
  const auto url = curl::Url::parse(text);
  if (!url.ok() && url.error().code == ErrorCode::not_found) return url.error();
  if (!url.ok() || !url->query.empty()) {
    const bool may_be_secret = text.find_first_of("@?") != std::string::npos;
    return base::Error{
        ErrorCode::invalid_argument,
        fmt::format("want the API's address as http://HOST[:PORT] or https://HOST[:PORT], "
                    "perhaps with a path, got {}",
                    may_be_secret ? "one with a user or a query" : "'" + text + "'")};
  }
  HttpServer server{
      .url = url->url(), .https = url->https, .is_this_machine = base::is_loopback_host(url->host)};
  while (server.url.ends_with('/')) server.url.pop_back();
  return server;
}

base::Result<HttpResponse> send_request(const HttpServer& server, const HttpRequest& request) {
  const bool sends_files = !request.parts.empty() || !request.bytes.empty();
  curl::Outgoing sent{.method = request.method,
                      .url = server.url + request.target,
                      .headers = headers_of(server, request),
                      .body = request.bytes.empty() ? request.body : request.bytes,
                      .parts = request.parts,
                      .copy = sends_files ? copy_from_file : nullptr,
                      .expects_continue = true,
                      .follows_redirects = request.follows_redirects,
                      .max_answer_bytes = kMaxAnswerBytes,
                      .sink = request.sink,
                      .timeout = std::chrono::seconds(request.timeout_s),
                      .bytes_per_timeout = 1,
                      .progress = request.progress,
                      .stop = request.stop};
  if (request.needs_answer) sent.timeout_after_stop = kTimeoutAfterStop;
  ServerFacts facts;
  if (request.facts != nullptr && server.https) {
    sent.on_certificate = [&](const X509& certificate) {
      facts.certificate_end = certificates::validity_of(certificate).end;
    };
  }
  ZKP_TRY(const auto client,
          curl::Client::open({.cas = curl::readable_cas(), .uses_proxy = !server.is_this_machine}));
  ZKP_TRY(curl::Received response, client->send(sent));
  if (response.failure && response.status < 400) return error_of(*response.failure, server);
  facts.clock = response.date;
  if (request.facts != nullptr) *request.facts = facts;
  return HttpResponse{.status = response.status,
                      .body = std::move(response.body),
                      .idempotency_key = response.headers["idempotency-key"]};
}

}  // namespace zkp::io
