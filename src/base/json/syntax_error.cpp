#include "base/json/syntax_error.h"

#include <algorithm>
#include <cctype>

#include <fmt/format.h>

namespace zkp::base {
namespace {

constexpr int kNumberOverflow = 406;  // The id of nlohmann's exception for a too large number.
constexpr std::string_view kSpaces = " \t\r\n";

// Describes which strings and containers are still open at the end of a valid prefix of JSON.
struct OpenParts {
  bool in_string = false;
  int depth = 0;
};

OpenParts context_after(std::string_view text) {
  OpenParts context;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '"') context.in_string = !context.in_string;
    if (c == '\\') ++i;
    if (!context.in_string && (c == '{' || c == '[')) ++context.depth;
    if (!context.in_string && (c == '}' || c == ']')) --context.depth;
  }
  return context;
}

bool is_in_word(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '+'; }
bool is_beyond_ascii(char c) { return static_cast<unsigned char>(c) >= 0x80; }

// Returns the likely cause, or null. The parser stops inside an invalid word, or right after it.
const char* cause_in_word(std::string_view text, std::size_t at) {
  std::size_t begin = at, end = at;
  while (begin > 0 && is_in_word(text[begin - 1])) --begin;
  while (end < text.size() && is_in_word(text[end])) ++end;
  const std::string_view word = text.substr(begin, end - begin);
  if (word.empty() || word == "true" || word == "false" || word == "null") return nullptr;
  if (word == "NaN" || word == "Infinity" || word == "undefined" || word == "None") {
    return "a value is missing: JSON has no NaN, Infinity, undefined or None";
  }
  if (word == "True" || word == "False") return "want true and false in lower case";
  const std::size_t digits = std::min(word.find_first_not_of("0123456789"), word.size());
  if (digits > 0 && word.substr(digits) == "n") {
    return "JSON has no BigInt literals: put the digits in double quotes, without the n";
  }
  if (word[0] == '+' || (word[0] == '0' && word.size() > 1)) {
    return "want double quotes around a number that begins with 0x, 0 or +";
  }
  return digits == 0 ? "want double quotes around names and texts" : nullptr;
}

const char* cause_at(std::string_view text, std::size_t at) {
  if (text.find_first_not_of(kSpaces) == std::string_view::npos) return "the text is empty";
  const std::string_view before = text.substr(0, at), rest = text.substr(at);
  const OpenParts context = context_after(before);
  if (rest.empty()) return "the text ends too early: it is incomplete";
  if (context.in_string) {
    const bool is_cut_character = is_beyond_ascii(before.back());
    if (is_beyond_ascii(rest[0]) || is_cut_character) return "want the encoding UTF-8";
    if (rest[0] == '"') return "a comma or colon is missing before this text";
    return "a text has a line break or a wrong escape, or its closing quote is missing";
  }
  if (rest[0] == '\0') return "want UTF-8 without NUL bytes";
  if (rest.starts_with("//") || rest.starts_with("/*") || rest[0] == '#') {
    // Source code and Markdown begin like this too.
    const auto has = [&](std::string_view part) { return rest.contains(part); };
    const bool is_start = before.find_first_not_of(kSpaces) == std::string_view::npos;
    if (is_start && !has("\":") && !has("\n{") && !has("\n[") && !rest.starts_with("/*"))
      return "want JSON, got text of an unknown kind";
    return "JSON has no comments: remove this one";
  }
  if (rest.starts_with("```")) return "remove the Markdown code fence";
  if (rest[0] == '\'') return "want double quotes, got a single quote";
  if (is_beyond_ascii(rest[0])) return "want ASCII here, without typographic quotes or spaces";
  const std::string_view trimmed = before.substr(0, before.find_last_not_of(kSpaces) + 1);
  if (trimmed.ends_with(',') && (rest[0] == '}' || rest[0] == ']')) {
    return "remove the trailing comma before this bracket";
  }
  if (context.depth == 0 && (trimmed.ends_with('}') || trimmed.ends_with(']'))) {
    return "more text follows the end of the JSON value";
  }
  const char* cause = context.depth > 0 ? cause_in_word(text, at) : nullptr;
  return cause != nullptr ? cause : "this is not valid JSON in UTF-8";
}

}  // namespace

Error json_syntax_error(std::string_view text, JsonFault fault) {
  const std::string_view before = text.substr(0, fault.read_bytes == 0 ? 0 : fault.read_bytes - 1);
  const auto line = std::ranges::count(before, '\n') + 1;
  const std::size_t line_start = before.rfind('\n') + 1;  // Without a line break, npos + 1 gives 0.
  const char* cause = fault.exception_id == kNumberOverflow ? "this number is too large"
                                                            : cause_at(text, before.size());
  return {ErrorCode::invalid_argument,
          fmt::format("JSON: line {}, column {}: {}", line, before.size() - line_start + 1, cause)};
}

Status check_nothing_follows_nul(std::string_view text) {
  constexpr std::size_t kNone = std::string_view::npos;
  const std::size_t nul = text.find('\0');
  if (nul == kNone || text.find_first_not_of(kSpaces, nul + 1) == kNone) return {};
  return json_syntax_error(text, {.read_bytes = nul + 1, .exception_id = 0});
}

}  // namespace zkp::base
