#pragma once

#include <cstddef>
#include <string_view>

#include "base/result.h"

namespace zkp::base {

// Holds what nlohmann's parser tells a SAX handler about a syntax error.
struct JsonFault {
  std::size_t read_bytes;  // The count includes the byte at which the parser stopped.
  int exception_id;
};

// Returns invalid_argument with the line, the column and the likely cause, such as a trailing
// comma. Unlike the parser's own message, the error never quotes the text, which may be secret.
Error json_syntax_error(std::string_view text, JsonFault fault);

// The parser takes a NUL for the end of the text. This fails if more than white space follows one.
Status check_nothing_follows_nul(std::string_view text);

}  // namespace zkp::base
