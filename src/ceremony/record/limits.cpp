#include "ceremony/record/limits.h"

#include <algorithm>

#include <boost/locale/utf.hpp>
#include <fmt/format.h>

#include "prover/tools/contribution.h"

namespace zkp::ceremony {
namespace {

// snarkjs drops U+FEFF from the start of a name, and could then no longer contribute to the key.
bool is_unfit_for_a_line(std::uint32_t code) {
  const bool is_control = code < 0x20 || (code >= 0x7f && code < 0xa0);
  const bool breaks_or_turns =
      (code >= 0x2028 && code <= 0x202e) || (code >= 0x2066 && code <= 0x2069);
  return is_control || breaks_or_turns || code == 0xfeff;
}

}  // namespace

base::Status check_text(std::string_view text, std::size_t max_bytes, std::string_view what) {
  namespace utf = boost::locale::utf;
  const auto wrong = [&](const std::string& fault) {
    return base::Error{base::ErrorCode::invalid_argument, fmt::format("{} {}", what, fault)};
  };
  if (text.size() > max_bytes) {
    return wrong(fmt::format("has {} bytes, want at most {}", text.size(), max_bytes));
  }
  const char* const end = text.data() + text.size();
  for (const char* next = text.data(); next != end;) {
    const utf::code_point code = utf::utf_traits<char>::decode(next, end);
    if (code == utf::illegal || code == utf::incomplete) return wrong("is not UTF-8");
    if (is_unfit_for_a_line(code))
      return wrong(fmt::format("has the control character U+{:04X}", code));
  }
  return {};
}

base::Status check_contributor_name(std::string_view name) {
  ZKP_CHECK(check_text(name, kMaxDescriptionBytes, "the name"));
  return prover::tools::trusted_setup::check_parameters({.name = std::string(name), .beacon = {}});
}

std::string without_direction_marks(std::string name) {
  for (const char* mark :
       {"\xe2\x80\xaa", "\xe2\x80\xab", "\xe2\x80\xac", "\xe2\x80\xad", "\xe2\x80\xae",
        "\xe2\x81\xa6", "\xe2\x81\xa7", "\xe2\x81\xa8", "\xe2\x81\xa9", "\xef\xbb\xbf"}) {
    for (std::size_t at = name.find(mark); at != name.npos; at = name.find(mark, at))
      name.erase(at, 3);
  }
  return name;
}

base::Status check_circuit_name(std::string_view name) {
  constexpr std::size_t kMaxBytes = 100;
  if (name.size() <= kMaxBytes && is_public_file_name(name)) return {};
  return base::Error{
      base::ErrorCode::invalid_argument,
      fmt::format("want the name of a circuit with up to {} letters, digits, '_', '-' and "
                  "'.', which begins with none of the last two",
                  kMaxBytes)};
}

bool is_public_file_name(std::string_view name) {
  const auto is_allowed = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' ||
           c == '-' || c == '.';
  };
  return !name.empty() && name.size() <= 200 && name[0] != '.' && name[0] != '-' &&
         std::ranges::all_of(name, is_allowed);
}

}  // namespace zkp::ceremony
