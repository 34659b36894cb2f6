#pragma once

#include <string_view>

// Users sometimes give their inputs where the path of a file belongs. No error may repeat them.
namespace zkp::base {

inline constexpr const char* kInlineJson =
    "want the path of a file, got JSON text or a value. It is not repeated here, because it may be "
    "private";

// Also recognises JSON in quotes, and the first word of JSON that a shell has split or has stripped
// of its quotes. Paths such as "[2,2].json" and "[id]/input.json" do not count.
inline bool looks_like_json(std::string_view text) {
  const std::size_t start = text.find_first_not_of(" \t\r\n'\"@\xef\xbb\xbf");
  if (start == std::string_view::npos || (text[start] != '{' && text[start] != '[')) return false;
  text.remove_prefix(start);
  return text.size() == 1 || text.ends_with(']') || text.ends_with(',') ||
         text.find_first_of(":\"\n") != std::string_view::npos;
}

// Recognises a=1, and a:1 or a:[1, which remain if a shell expands the braces of unquoted JSON.
inline bool looks_like_an_input(std::string_view text) {
  const std::size_t sign = text.find_first_of(":=");
  if (sign == std::string_view::npos || text.find_first_of("./\\") != std::string_view::npos)
    return false;
  const std::size_t value = text.find_first_not_of("[\"-", sign + 1);
  return value != std::string_view::npos && text[value] >= '0' && text[value] <= '9';
}

}  // namespace zkp::base
