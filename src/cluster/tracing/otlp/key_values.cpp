#include "cluster/tracing/otlp/key_values.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "base/text/percent.h"
#include "base/text/strings.h"

namespace zkp::cluster::tracing::otlp {
namespace {

// The transports set these headers themselves.
constexpr std::array<std::string_view, 5> kReservedHeaders = {
    "content-encoding", "content-length", "content-type", "te", "transfer-encoding"};

base::Error malformed(const char* text) { return {base::ErrorCode::invalid_argument, text}; }

base::Result<std::string> decode_part(std::string_view text) {
  auto decoded = base::percent_decoded(base::trimmed(text));
  if (!decoded.ok()) {
    return malformed("has a '%' without two hexadecimal digits; write %25 for '%'");
  }
  if (!base::is_utf8(*decoded)) return malformed("is not UTF-8");
  return decoded;
}

base::Status check_header(std::string_view name, std::string_view value) {
  if (name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_.") != std::string::npos) {
    return malformed("has a name with other characters than letters, digits, '-', '_' and '.'");
  }
  if (name.starts_with("grpc-") || std::ranges::count(kReservedHeaders, name) > 0) {
    return malformed("names a header that the protocol sets, such as Content-Type");
  }
  if (std::ranges::any_of(value, [](char c) { return c < ' ' || c > '~'; })) {
    return malformed("has a value that is not printable ASCII");
  }
  return {};
}

base::Status add_entry(std::string_view entry, bool is_header, KeyValues& list) {
  const std::size_t equals = entry.find('=');
  if (equals == 0 || equals == std::string_view::npos) {
    return malformed("is not NAME=VALUE; write %2C for a comma in a value");
  }
  ZKP_TRY(std::string key, decode_part(entry.substr(0, equals)));
  ZKP_TRY(std::string value, decode_part(entry.substr(equals + 1)));
  if (is_header) {
    key = base::lower_case(key);
    ZKP_CHECK(check_header(key, value));
  }
  list[key] = std::move(value);
  return {};
}

base::Result<KeyValues> parse_entries(std::string_view text, bool are_headers) {
  KeyValues list;
  std::size_t number = 0;
  for (const std::string_view part : base::split(text, ',')) {
    ++number;
    const std::string_view entry = base::trimmed(part);
    if (entry.empty()) continue;
    if (const base::Status added = add_entry(entry, are_headers, list); !added.ok()) {
      return base::Error{added.error().code,
                         fmt::format("entry {} {}", number, added.error().message)};
    }
  }
  return list;
}

}  // namespace

base::Result<KeyValues> parse_key_values(std::string_view text) {
  return parse_entries(text, false);
}

base::Result<KeyValues> parse_headers(std::string_view text) { return parse_entries(text, true); }

}  // namespace zkp::cluster::tracing::otlp
