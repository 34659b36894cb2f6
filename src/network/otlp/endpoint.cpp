#include "network/otlp/endpoint.h"

#include <algorithm>
#include <charconv>
#include <cstdint>

#include "network/otlp/key_values.h"

namespace zkp::network::otlp {
namespace {

struct Url {
  bool has_tls = false;
  std::string host, port, path, query;  // The port begins with ':' and the query with '?', if any.

  [[nodiscard]] std::string origin() const {
    return (has_tls ? "https://" : "http://") + host + port;
  }
};

base::Error bad_endpoint(const char* text) { return {base::ErrorCode::invalid_argument, text}; }

bool has_http_scheme(std::string_view text) {
  const std::string lower = lower_case(text);
  return lower.starts_with("http://") || lower.starts_with("https://");
}

base::Status check_characters(std::string_view text) {
  if (std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~'; })) return {};
  return bad_endpoint("expected an address of ASCII characters without spaces");
}

base::Status check_no_credentials(std::string_view authority) {
  if (authority.find('@') == std::string_view::npos) return {};
  return bad_endpoint("credentials belong in OTEL_EXPORTER_OTLP_HEADERS, not in the address");
}

bool is_port(std::string_view digits) {
  std::uint16_t port = 0;
  const char* const end = digits.data() + digits.size();
  return std::from_chars(digits.data(), end, port).ptr == end && port != 0;
}

bool is_host(std::string_view host) {
  if (host.size() > 2 && host.starts_with('[') && host.ends_with(']')) {
    return host.find_first_not_of("0123456789abcdef:.", 1) == host.size() - 1;
  }
  return !host.empty() &&
         host.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_.") == std::string::npos;
}

// Removes the start of `text` before the first of these characters, and returns it.
std::string_view take_until(std::string_view& text, const char* characters) {
  const std::string_view start = text.substr(0, text.find_first_of(characters));
  text.remove_prefix(start.size());
  return start;
}

base::Result<Url> parse_url(std::string_view text) {
  if (!has_http_scheme(text)) {
    return bad_endpoint("expected a URL that begins with http:// or https://");
  }
  ZKP_CHECK(check_characters(text));
  Url url{.has_tls = lower_case(take_until(text, ":")) == "https"};
  text.remove_prefix(std::string_view("://").size());
  const std::string authority = lower_case(take_until(text, "/?#"));
  ZKP_CHECK(check_no_credentials(authority));
  url.host = authority.ends_with(']') ? authority : authority.substr(0, authority.rfind(':'));
  url.port = authority.substr(url.host.size());
  if (!is_host(url.host) || (!url.port.empty() && !is_port(url.port.substr(1)))) {
    return bad_endpoint("expected HOST or HOST:PORT after the scheme");
  }
  url.path = take_until(text, "?#");
  url.query = take_until(text, "#");
  return url;
}

}  // namespace

base::Result<Endpoint> parse_http_endpoint(std::string_view url, bool is_base) {
  ZKP_TRY(Url parts, parse_url(url));
  if (parts.path.empty() || (is_base && !parts.path.ends_with('/'))) parts.path += '/';
  if (is_base) parts.path += "v1/traces";
  return Endpoint{.target = parts.origin() + parts.path + parts.query,
                  .origin = parts.origin(),
                  .has_tls = parts.has_tls};
}

base::Result<Endpoint> parse_grpc_endpoint(std::string_view text, bool is_insecure) {
  if (!has_http_scheme(text)) {
    ZKP_CHECK(check_characters(text));
    ZKP_CHECK(check_no_credentials(text));
    const std::string target(text);
    return Endpoint{
        .target = target, .origin = target.substr(0, target.find('?')), .has_tls = !is_insecure};
  }
  ZKP_TRY(const Url url, parse_url(text));
  const std::string default_port = url.has_tls ? ":443" : ":80";
  return Endpoint{.target = "dns:///" + url.host + (url.port.empty() ? default_port : url.port),
                  .origin = url.origin(),
                  .has_tls = url.has_tls};
}

}  // namespace zkp::network::otlp
