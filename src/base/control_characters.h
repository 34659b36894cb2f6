#pragma once

#include <string_view>

// Finds control characters, which a terminal would interpret, in UTF-8 text.
namespace zkp::base {

// Returns the size of the control character at the start of the text: 1 byte, 2 bytes for U+0080 to
// U+009F, or 0 if the text does not start with a control character.
std::size_t control_character_bytes(std::string_view text);
bool has_control_characters(std::string_view text);

}  // namespace zkp::base
