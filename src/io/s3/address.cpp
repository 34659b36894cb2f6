#include "io/s3/address.h"

#include <algorithm>
#include <cctype>
#include <ranges>
#include <vector>

#include "base/text/strings.h"

namespace zkp::io::s3 {

bool is_plain_name(std::string_view text) {
  return !text.empty() && text != "." && text != ".." &&
         std::ranges::all_of(text, [](unsigned char letter) {
           return std::isalnum(letter) != 0 || letter == '-' || letter == '_' || letter == '.';
         });
}

base::Result<Address> Address::parse(std::string_view text) {
  const base::Error wrong{
      base::ErrorCode::invalid_argument,
      "want https://HOST[:PORT]/BUCKET[/PREFIX] or https://BUCKET.HOST[:PORT][/PREFIX], with only "
      "letters, digits, '-', '_' and '.' in the names, and without a user or a query"};
  auto url = curl::Url::parse(text);
  if (!url.ok() && url.error().code == base::ErrorCode::not_found) return url.error();
  if (!url.ok() || !url->query.empty()) return wrong;
  if (url->path.ends_with('/')) url->path.pop_back();
  const std::vector<std::string_view> names = base::split(url->path, '/');
  if (!std::ranges::all_of(names | std::views::drop(1), is_plain_name)) return wrong;
  return Address{*url};
}

bool Address::seems_virtual_host() const {
  if (path.empty()) return true;
  if (host.starts_with("bucket.vpce-")) return false;  // Amazon's private endpoint is shared.
  const auto has_labels_before = [&](std::string_view domain, std::ptrdiff_t labels) {
    return host.ends_with(domain) &&
           std::ranges::count(host, '.') - std::ranges::count(domain, '.') + 1 >= labels;
  };
  return host.contains(".s3.") || host.contains(".s3-") ||
         has_labels_before(".storage.googleapis.com", 1) ||
         has_labels_before(".r2.cloudflarestorage.com", 2) ||
         has_labels_before(".digitaloceanspaces.com", 2);
}

// Amazon's hosts end in REGION.amazonaws.com, or in s3.amazonaws.com for its first region.
// The names of private endpoints end in REGION.vpce.amazonaws.com.
std::string Address::likely_region() const {
  std::vector<std::string_view> labels = base::split(host, '.');
  std::erase(labels, "vpce");
  const auto amazon = std::ranges::find(labels, "amazonaws");
  const bool is_named =
      amazon != labels.end() && amazon != labels.begin() && !(amazon - 1)->starts_with("s3");
  return std::string(is_named ? *(amazon - 1) : "us-east-1");
}

}  // namespace zkp::io::s3
