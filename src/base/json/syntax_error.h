#pragma once

#include <cstddef>
#include <string_view>

#include "base/result.h"

namespace zkp::base {

// What nlohmann's parser reports to a SAX handler.
struct JsonFault {
  std::size_t read_bytes;  // up to and including the one at which it stopped
  int exception_id;
};

// invalid_argument with the line, the column and the likely cause, such as a comment or a trailing
// comma. Unlike the parser's own message, it never quotes the text, which may be secret.
Error json_syntax_error(std::string_view text, JsonFault fault);

}  // namespace zkp::base
