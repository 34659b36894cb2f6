#include "io/curl/url.h"

#include <memory>

#include <fmt/format.h>

#include "base/text/strings.h"
#include "io/curl/libcurl.h"

namespace zkp::io::curl {
namespace {

base::Error bad_url(const char* wanted) {
  return {base::ErrorCode::invalid_argument, fmt::format("want a URL {}", wanted)};
}

std::uint16_t default_port(bool https) { return https ? 443 : 80; }

// Refuses what libcurl would repair or skip. For example, it takes the bucket in http:///bucket for
// the host, although that text comes from a variable that was not set.
base::Status check_spelling(std::string_view text) {
  const std::string lower = base::lower_case(text);
  if (!lower.starts_with("http://") && !lower.starts_with("https://")) {
    return bad_url("that begins with https:// or http://");
  }
  if (text.find_first_of({"#\0", 2}) != std::string_view::npos)
    return bad_url("without a fragment");
  std::string_view authority = std::string_view(lower).substr(lower.find("//") + 2);
  authority = authority.substr(0, authority.find_first_of("/?"));
  if (authority.contains('@')) return bad_url("without user and password");
  if (authority.empty() || authority.ends_with(':') ||
      authority.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_.:[]") !=
          std::string_view::npos) {
    return bad_url("with HOST or HOST:PORT, where HOST is a name in ASCII or an IP address");
  }
  return {};
}

}  // namespace

base::Result<Url> Url::parse(std::string_view text) {
  ZKP_CHECK(check_spelling(text));
  if (!libcurl().ok()) return libcurl().error();
  const Libcurl& curl = *libcurl();
  const std::unique_ptr<CURLU, decltype(curl.url_cleanup)> parsed(curl.url(), curl.url_cleanup);
  const auto part = [&](CURLUPart which) {
    char* value = nullptr;
    curl.url_get(parsed.get(), which, &value, CURLU_DEFAULT_PORT);
    const std::unique_ptr<char, decltype(curl.free)> owner(value, curl.free);
    return std::string(value == nullptr ? "" : value);
  };
  const CURLUcode code =
      curl.url_set(parsed.get(), CURLUPART_URL, std::string(text).c_str(), CURLU_PATH_AS_IS);
  if (code != CURLUE_OK || part(CURLUPART_PORT) == "0") {
    return bad_url("with a valid host, a port from 1 to 65535, and no spaces or line breaks");
  }
  const std::string query = part(CURLUPART_QUERY);
  return Url{.https = part(CURLUPART_SCHEME) == "https",
             .host = base::lower_case(part(CURLUPART_HOST)),
             .port = static_cast<std::uint16_t>(std::stoi(part(CURLUPART_PORT))),
             .path = part(CURLUPART_PATH),
             .query = query.empty() ? "" : '?' + query};
}

std::string Url::host_and_port() const { return fmt::format("{}:{}", host, port); }

std::string Url::host_header() const {
  return port == default_port(https) ? host : host_and_port();
}

std::string Url::origin() const { return (https ? "https://" : "http://") + host_header(); }

}  // namespace zkp::io::curl
