#include "network/s3/address.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <vector>

#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/split.hpp>
#include <fmt/format.h>

namespace zkp::network::s3 {
namespace {

std::vector<std::string> split_at(char separator, std::string_view text) {
  std::vector<std::string> pieces;
  boost::algorithm::split(pieces, text, [&](char letter) { return letter == separator; });
  return pieces;
}

bool is_ipv6_host(std::string_view host) {
  return host.size() > 2 && host.starts_with('[') && host.ends_with(']') &&
         host.find_first_not_of("0123456789abcdef:.", 1) == host.size() - 1;
}

}  // namespace

bool is_plain_name(std::string_view text) {
  return !text.empty() && text != "." && text != ".." &&
         std::ranges::all_of(text, [](unsigned char letter) {
           return std::isalnum(letter) != 0 || letter == '-' || letter == '_' || letter == '.';
         });
}

base::Result<Address> Address::parse(std::string_view url) {
  const base::Error wrong{
      base::ErrorCode::invalid_argument,
      "want https://HOST[:PORT]/BUCKET[/PREFIX] or https://BUCKET.HOST[:PORT][/PREFIX], with only "
      "letters, digits, '-', '_' and '.' in the names, and without a user or a query"};
  Address address{.https = url.starts_with("https://"), .host = {}, .path = {}};
  if (!address.https && !url.starts_with("http://")) return wrong;
  url.remove_prefix(url.find('/') + 2);
  if (url.ends_with('/')) url.remove_suffix(1);

  const std::vector<std::string> names = split_at('/', url);
  if (!std::all_of(names.begin() + 1, names.end(), is_plain_name)) return wrong;
  address.path = url.substr(names.front().size());
  address.host = boost::algorithm::to_lower_copy(names.front());
  address.port = address.https ? 443 : 80;
  const std::size_t colon = address.host.rfind(':');
  if (colon != std::string::npos && !address.host.ends_with(']')) {
    const char* const end = address.host.data() + address.host.size();
    const auto read = std::from_chars(address.host.data() + colon + 1, end, address.port);
    if (read.ec != std::errc() || read.ptr != end) return wrong;
    address.host.resize(colon);
  }
  if (address.port == 0 || address.port > 65'535) return wrong;
  if (!is_plain_name(address.host) && !is_ipv6_host(address.host)) return wrong;
  return address;
}

std::string Address::host_and_port() const { return fmt::format("{}:{}", host, port); }

std::string Address::host_header() const {
  return port == (https ? 443U : 80U) ? host : host_and_port();
}

std::string Address::origin() const { return (https ? "https://" : "http://") + host_header(); }

bool Address::seems_virtual_host() const {
  if (path.empty()) return true;
  if (host.starts_with("bucket.vpce-")) return false;  // Amazon's private endpoint is shared.
  const auto has_labels_before = [&](std::string_view domain, std::ptrdiff_t labels) {
    return host.ends_with(domain) &&
           std::ranges::count(host, '.') - std::ranges::count(domain, '.') + 1 >= labels;
  };
  return host.find(".s3.") != std::string::npos || host.find(".s3-") != std::string::npos ||
         has_labels_before(".storage.googleapis.com", 1) ||
         has_labels_before(".r2.cloudflarestorage.com", 2) ||
         has_labels_before(".digitaloceanspaces.com", 2);
}

// Amazon's hosts end in REGION.amazonaws.com, or in s3.amazonaws.com for its first region.
// The names of private endpoints end in REGION.vpce.amazonaws.com.
std::string Address::likely_region() const {
  std::vector<std::string> labels = split_at('.', host);
  std::erase(labels, "vpce");
  const auto amazon = std::ranges::find(labels, "amazonaws");
  const bool is_named =
      amazon != labels.end() && amazon != labels.begin() && !(amazon - 1)->starts_with("s3");
  return is_named ? *(amazon - 1) : "us-east-1";
}

}  // namespace zkp::network::s3
