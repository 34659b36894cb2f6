#include "io/http/sites.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/text/host.h"
#include "base/text/strings.h"
#include "io/curl/url.h"
#include "io/http/problem.h"

namespace zkp::io::http {
namespace {

// Returns "[::1]" for "[::1]:8080", in lower case, and an empty string if the text is not
// HOST[:PORT]. A curl::Url cannot do this, because a worker's sandbox forbids loading libcurl.
std::string host_of(std::string_view authority) {
  const auto parts = base::parse_host_port(authority, 0);
  if (!parts) return {};
  return base::lower_case(authority.starts_with('[') ? "[" + parts->host + "]" : parts->host);
}

bool only_reads(std::string_view method) {
  return method == "GET" || method == "HEAD" || method == "OPTIONS";
}

// Accepts only http[s]://HOST[:PORT], with or without a slash at its end.
std::optional<curl::Url> parse_origin(const std::string& text) {
  const auto url = curl::Url::parse(text);
  if (!url.ok() || url->path != "/" || !url->query.empty()) return std::nullopt;
  return *url;
}

}  // namespace

base::Result<Sites> Sites::from_urls(const std::vector<std::string>& public_urls,
                                     const std::vector<std::string>& cors_origins,
                                     bool only_https) {
  Sites sites;
  sites.only_https_ = only_https;
  for (const std::string& url : public_urls) {
    const auto origin = parse_origin(url);
    if (!origin) {
      return base::Error{
          base::ErrorCode::invalid_argument,
          fmt::format("public URL: expected http://HOST[:PORT] or https://HOST[:PORT], got '{}'",
                      url)};
    }
    sites.hosts_.push_back(origin->host);
    sites.origins_.push_back(origin->origin());
  }
  for (const std::string& url : cors_origins) {
    if (const auto origin = parse_origin(url); !origin || origin->origin() != url) {
      return base::Error{
          base::ErrorCode::invalid_argument,
          fmt::format("CORS origin: expected https://HOST[:PORT] as browsers send it, in "
                      "lower case and without the usual port, got '{}'",
                      url)};
    }
    sites.cors_origins_.push_back(url);
  }
  return sites;
}

std::optional<Response> Sites::refusal(const Request& request) const {
  // Only HTTP/1.0 requests may have no Host, and browsers do not send them.
  if (const auto host = request.header("Host"); host && !knows_host(*host)) {
    return problem(
        421, "unknown_host",
        fmt::format("unknown host '{:.100}'; to use this name, start the server with --public-url",
                    *host),
        request.request_id);
  }
  if (only_reads(request.method) || is_own_page(request) || is_cross_origin(request)) {
    return std::nullopt;
  }
  return problem(403, "cross_origin", "pages of other websites may only read", request.request_id);
}

bool Sites::is_cross_origin(const Request& request) const {
  const auto origin = request.header("Origin");
  return origin && std::ranges::find(cors_origins_, *origin) != cors_origins_.end();
}

std::optional<Response> Sites::preflight(const Request& request) const {
  const bool asks = request.method == "OPTIONS" && request.header("Access-Control-Request-Method");
  if (!asks || !is_cross_origin(request)) return std::nullopt;
  return Response{.content_type = "text/plain",
                  .headers = {{"Access-Control-Allow-Methods", "GET, POST, PUT, DELETE"},
                              {"Access-Control-Allow-Headers",
                               "Authorization, Content-Type, Idempotency-Key, traceparent"},
                              {"Access-Control-Max-Age", "600"}}};
}

void Sites::add_headers(const Request& request, Response& response) const {
  if (only_https_ && is_public(host_of(request.header("Host").value_or("")))) {
    response.headers.emplace_back("Strict-Transport-Security", "max-age=31536000");
  }
  if (!cors_origins_.empty()) response.headers.emplace_back("Vary", "Origin");
  if (!is_cross_origin(request)) return;
  response.headers.emplace_back("Access-Control-Allow-Origin", *request.header("Origin"));
  response.headers.emplace_back("Access-Control-Expose-Headers",
                                "Idempotency-Key, Location, Retry-After, X-Request-Id");
}

bool Sites::is_public(const std::string& host) const {
  return std::ranges::find(hosts_, host) != hosts_.end();
}

bool Sites::knows_host(std::string_view authority) const {
  const std::string host = host_of(authority);
  return !base::ip_address_of(host).empty() || host == "localhost" ||
         host.ends_with(".localhost") || is_public(host);
}

// Returns true if the request comes from one of this server's pages, or from no page.
bool Sites::is_own_page(const Request& request) const {
  const auto origin = request.header("Origin");
  if (!origin) {
    const auto site = request.header("Sec-Fetch-Site").value_or("none");
    return site == "same-origin" || site == "none";
  }
  const std::string page = base::lower_case(*origin);
  const std::string host = base::lower_case(request.header("Host").value_or(""));
  if (only_https_ && !page.starts_with("https://")) return false;
  return page == "http://" + host || page == "https://" + host ||
         std::ranges::find(origins_, page) != origins_.end();
}

}  // namespace zkp::io::http
