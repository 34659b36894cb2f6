#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zkp::io::s3 {

// An element of an XML answer from S3, without its attributes and its namespace.
struct Element {
  std::string name, text;
  std::vector<Element> children;

  // Returns the text of the first child with this name, or an empty string if there is none.
  [[nodiscard]] std::string text_of(std::string_view child) const;
};

// Returns nothing if the text is not XML, has a DOCTYPE, or is nested deeper than any real answer.
// Leading spaces are allowed, because S3 sends them while it is working.
std::optional<Element> parse_xml(std::string_view text);

// Escapes text for use as the content of an element.
std::string xml_text(std::string_view text);

}  // namespace zkp::io::s3
