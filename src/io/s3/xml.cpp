#include "io/s3/xml.h"

#include <algorithm>
#include <expat.h>
#include <limits>
#include <memory>

#include "base/text/strings.h"

namespace zkp::io::s3 {
namespace {

constexpr std::size_t kMaxDepth = 16, kMaxElements = 100'000;

struct TreeBuilder {
  XML_Parser parser;
  std::vector<Element> open = std::vector<Element>(1);  // The first one holds the root.
  std::size_t elements = 0;

  static void begin(void* self, const char* name, const char** /*attributes*/) {
    auto& tree = *static_cast<TreeBuilder*>(self);
    const std::string_view complete = name;
    tree.open.emplace_back().name = complete.substr(complete.find(':') + 1);
    if (tree.open.size() > kMaxDepth || ++tree.elements > kMaxElements) {
      XML_StopParser(tree.parser, XML_FALSE);
    }
  }
  static void end(void* self, const char* /*name*/) {
    std::vector<Element>& open = static_cast<TreeBuilder*>(self)->open;
    Element complete = std::move(open.back());
    open.pop_back();
    open.back().children.push_back(std::move(complete));
  }
  static void text(void* self, const char* letters, int count) {
    static_cast<TreeBuilder*>(self)->open.back().text.append(letters,
                                                             static_cast<std::size_t>(count));
  }
  static void refuse_doctype(void* self, const char* /*name*/, const char* /*system_id*/,
                             const char* /*public_id*/, int /*has_subset*/) {
    XML_StopParser(static_cast<TreeBuilder*>(self)->parser, XML_FALSE);
  }
};

}  // namespace

std::string Element::text_of(std::string_view child) const {
  const auto found = std::ranges::find(children, child, &Element::name);
  return found == children.end() ? "" : found->text;
}

std::optional<Element> parse_xml(std::string_view text) {
  text = base::trimmed(text);
  const std::unique_ptr<XML_ParserStruct, decltype(&XML_ParserFree)> parser(
      XML_ParserCreate(nullptr), &XML_ParserFree);
  if (parser == nullptr || text.size() > std::numeric_limits<int>::max()) return std::nullopt;
  TreeBuilder tree{.parser = parser.get()};
  XML_SetUserData(parser.get(), &tree);
  XML_SetElementHandler(parser.get(), &TreeBuilder::begin, &TreeBuilder::end);
  XML_SetCharacterDataHandler(parser.get(), &TreeBuilder::text);
  XML_SetStartDoctypeDeclHandler(parser.get(), &TreeBuilder::refuse_doctype);
  const int size = static_cast<int>(text.size());
  if (XML_Parse(parser.get(), text.data(), size, XML_TRUE) != XML_STATUS_OK) return std::nullopt;
  return std::move(tree.open.front().children.front());
}

std::string xml_text(std::string_view text) {
  std::string result;
  for (const char letter : text) {
    if (letter == '&') {
      result += "&amp;";
    } else if (letter == '<') {
      result += "&lt;";
    } else {
      result += letter;
    }
  }
  return result;
}

}  // namespace zkp::io::s3
