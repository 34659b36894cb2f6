#include "cluster/gateway/webhooks/destinations.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/control_characters.h"
#include "base/text/percent.h"
#include "base/text/strings.h"

namespace zkp::cluster::gateway {
namespace {

constexpr std::size_t kMaxUrlBytes = 2048;

base::Error bad_url(const std::string& wanted) {
  return {base::ErrorCode::invalid_argument, "want a URL " + wanted};
}

bool has_only_alphanumerics_and(std::string_view others, std::string_view text) {
  return std::ranges::all_of(text, [&](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           others.contains(c);
  });
}

// Servers decode a path, some of them twice, and some ignore what follows a semicolon. None of that
// may lead out of a destination's path.
bool stays_in_place(std::string_view path) {
  for (const std::string_view raw : base::split(path, '/')) {
    const auto segment = base::percent_decoded(raw);
    if (!segment.ok() || segment->find_first_of("/\\%") != std::string::npos ||
        base::has_control_characters(*segment)) {
      return false;
    }
    const std::string name = segment->substr(0, segment->find_first_of(";?# "));
    if (name == "." || name == "..") return false;
  }
  return true;
}

}  // namespace

base::Result<io::curl::Url> parse_webhook_url(std::string_view text) {
  if (text.size() > kMaxUrlBytes) return bad_url(fmt::format("of at most {} bytes", kMaxUrlBytes));
  if (!has_only_alphanumerics_and("-._~!$&'()*+,;=:@/?%[]", text))
    return bad_url("without a fragment, and with spaces and other special characters escaped");
  ZKP_TRY(io::curl::Url url, io::curl::Url::parse(text));
  if (!stays_in_place(url.path))
    return bad_url("whose path has no segment . or .., and no escaped slash or percent sign");
  return url;
}

base::Result<WebhookDestinations> WebhookDestinations::parse(const std::vector<std::string>& urls) {
  WebhookDestinations destinations;
  for (std::size_t index = 0; index < urls.size(); ++index) {
    if (urls[index].empty()) continue;
    auto url = parse_webhook_url(urls[index]);
    if (url.ok() && !url->query.empty()) url = bad_url("without a query");
    if (!url.ok()) {
      return base::Error{
          base::ErrorCode::invalid_argument,
          fmt::format("--webhook-destinations, number {}: {}", index + 1, url.error().message)};
    }
    if (!url->path.ends_with('/')) url->path += '/';
    destinations.allowed_.push_back(*std::move(url));
  }
  return destinations;
}

bool WebhookDestinations::allows(std::string_view url) const {
  const auto parsed = parse_webhook_url(url);
  return parsed.ok() && std::ranges::any_of(allowed_, [&](const io::curl::Url& allowed) {
           return allowed.origin() == parsed->origin() &&
                  (parsed->path + '/').starts_with(allowed.path);
         });
}

}  // namespace zkp::cluster::gateway
