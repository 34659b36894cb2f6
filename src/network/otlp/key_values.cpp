#include "network/otlp/key_values.h"

#include <algorithm>
#include <array>

#include <boost/locale/utf.hpp>
#include <fmt/format.h>

#include "base/hex.h"

namespace zkp::network::otlp {
namespace {

// The transports set these headers themselves.
constexpr std::array<std::string_view, 5> kReservedHeaders = {
    "content-encoding", "content-length", "content-type", "te", "transfer-encoding"};

base::Error malformed(const char* text) { return {base::ErrorCode::invalid_argument, text}; }

base::Result<std::string> decode_part(std::string_view text) {
  std::string decoded;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '%') {
      decoded += text[i];
      continue;
    }
    const auto byte = base::from_hex(text.substr(i + 1, 2));
    if (!byte.ok() || byte->empty()) {
      return malformed("has a '%' without two hexadecimal digits; write %25 for '%'");
    }
    decoded += base::as_text(*byte);
    i += 2;
  }
  if (!is_utf8(decoded)) return malformed("is not UTF-8");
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
  ZKP_TRY(std::string key, decode_part(trimmed(entry.substr(0, equals))));
  ZKP_TRY(std::string value, decode_part(trimmed(entry.substr(equals + 1))));
  if (is_header) {
    key = lower_case(key);
    ZKP_CHECK(check_header(key, value));
  }
  list[key] = std::move(value);
  return {};
}

base::Result<KeyValues> parse_entries(std::string_view text, bool are_headers) {
  KeyValues list;
  for (std::size_t start = 0, number = 1; start < text.size(); ++number) {
    const std::size_t end = std::min(text.find(',', start), text.size());
    const std::string_view entry = trimmed(text.substr(start, end - start));
    start = end + 1;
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

bool is_utf8(std::string_view text) {
  namespace utf = boost::locale::utf;
  // cppcheck-suppress invalidLifetime ; the text outlives this call
  for (auto next = text.begin(), end = text.end(); next != end;) {
    if (!utf::is_valid_codepoint(utf::utf_traits<char>::decode(next, end))) return false;
  }
  return true;
}

std::string_view trimmed(std::string_view text) {
  constexpr std::string_view kSpace = " \t\r\n";
  const std::size_t first = text.find_first_not_of(kSpace);
  if (first == std::string_view::npos) return {};
  return text.substr(first, text.find_last_not_of(kSpace) + 1 - first);
}

std::string lower_case(std::string_view text) {
  std::string lower(text);
  for (char& c : lower) {
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  }
  return lower;
}

}  // namespace zkp::network::otlp
