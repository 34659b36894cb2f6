#pragma once

#include <optional>
#include <string_view>

#include "base/result.h"
#include "base/time.h"

namespace zkp::base {

// Parses a time in any form of RFC 3339, and rounds it up to a millisecond. It also accepts a space
// in place of the offset's "+", because a query that is not escaped turns that sign into one.
std::optional<Time> parse_any_rfc3339(std::string_view text);
// Fails with invalid_argument for any text that to_rfc3339() cannot return.
Result<Time> parse_rfc3339(const std::string& text);

}  // namespace zkp::base
