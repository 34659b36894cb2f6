// The only file that includes toml++, which takes long to compile.
#include <ranges>

#include <fmt/format.h>

#include "project/toml_document.h"

#define TOML_EXCEPTIONS 0
#define TOML_ENABLE_FORMATTERS 0
#define TOML_ENABLE_WINDOWS_COMPAT 0
// Some malformed texts break the parser's assertions before it reports them. With NDEBUG, the
// compiler would take these for facts.
#pragma push_macro("NDEBUG")
#undef NDEBUG
#define TOML_ASSERT(condition) static_assert(true)
#include <toml++/toml.h>
#pragma pop_macro("NDEBUG")

namespace zkp::project {
namespace {

using nlohmann::json;

constexpr int kMaxDepth = 32;

base::Error wrong_line(const std::string& name, std::size_t line, std::string_view problem) {
  return {base::ErrorCode::invalid_argument, fmt::format("{}:{}: {}", name, line, problem),
          base::Reason::malformed};
}

base::Result<json> to_json(const toml::node& node, const json::json_pointer& pointer, int depth,
                           TomlDocument& document) {
  const std::uint32_t line = node.source().begin.line;
  if (depth > kMaxDepth) return wrong_line(document.name, line, "the values are nested too deeply");
  if (const auto* table = node.as_table()) {
    json members = json::object();
    for (const auto& [key, value] : *table) {
      const std::string name(key.str());
      document.lines[(pointer / name).to_string()] = key.source().begin.line;
      ZKP_TRY(members[name], to_json(value, pointer / name, depth + 1, document));
    }
    return {std::move(members)};
  }
  if (const auto* list = node.as_array()) {
    json elements = json::array();
    for (const toml::node& value : *list) {
      const json::json_pointer inner = pointer / elements.size();
      if (value.is_table()) document.lines[inner.to_string()] = value.source().begin.line;
      ZKP_TRY(elements.emplace_back(), to_json(value, inner, depth + 1, document));
    }
    return {std::move(elements)};
  }
  if (const auto* text = node.as_string()) return json(text->get());
  if (const auto* number = node.as_integer()) return json(number->get());
  if (const auto* flag = node.as_boolean()) return json(flag->get());
  return wrong_line(document.name, line,
                    "want an integer or a text in quotes, got a fraction or a date");
}

}  // namespace

base::Result<TomlDocument> TomlDocument::parse(std::string_view text, std::string name) {
  constexpr std::ptrdiff_t kMaxDots = 1000;  // The parser recurses for each part of a dotted key.
  std::size_t number = 0;
  for (const auto line : text | std::views::split('\n')) {
    ++number;
    if (std::ranges::count(line, '.') > kMaxDots)
      return wrong_line(name, number, "the line has too many dots");
  }
  const toml::parse_result parsed = toml::parse(text);
  if (!parsed)
    return wrong_line(name, parsed.error().source().begin.line, parsed.error().description());
  TomlDocument document{.name = std::move(name)};
  ZKP_TRY(document.root, to_json(parsed.table(), json::json_pointer(), 0, document));
  return document;
}

}  // namespace zkp::project
