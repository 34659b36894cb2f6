#include "cluster/tracing/otlp/endpoint.h"

#include <algorithm>

#include "base/text/strings.h"
#include "io/curl/url.h"

namespace zkp::cluster::tracing::otlp {
namespace {

base::Error bad_endpoint(const char* text) { return {base::ErrorCode::invalid_argument, text}; }

base::Error misplaced_credentials() {
  return bad_endpoint("credentials belong in OTEL_EXPORTER_OTLP_HEADERS, not in the address");
}

base::Result<io::curl::Url> parse_url(std::string_view text) {
  auto url = io::curl::Url::parse(text);
  if (!url.ok() && text.find('@') != std::string_view::npos) return misplaced_credentials();
  return url;
}

}  // namespace

base::Result<CollectorUrl> parse_http_endpoint(std::string_view text, bool is_base) {
  ZKP_TRY(io::curl::Url url, parse_url(text));
  if (is_base && !url.path.ends_with('/')) url.path += '/';
  if (is_base) url.path += "v1/traces";
  return CollectorUrl{.target = url.url(), .origin = url.origin(), .has_tls = url.https};
}

base::Result<CollectorUrl> parse_grpc_endpoint(std::string_view text, bool is_insecure) {
  if (const std::string lower = base::lower_case(text);
      lower.starts_with("http://") || lower.starts_with("https://")) {
    ZKP_TRY(const io::curl::Url url, parse_url(text));
    return CollectorUrl{
        .target = "dns:///" + url.host_and_port(), .origin = url.origin(), .has_tls = url.https};
  }
  if (!std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~'; })) {
    return bad_endpoint("expected an address of ASCII characters without spaces");
  }
  if (text.find('@') != std::string_view::npos) return misplaced_credentials();
  const std::string target(text);
  return CollectorUrl{
      .target = target, .origin = target.substr(0, target.find('?')), .has_tls = !is_insecure};
}

}  // namespace zkp::cluster::tracing::otlp
