#pragma once

#include <string>
#include <string_view>

namespace zkp::base {

// Returns the text, or about `max_bytes` from its two ends with "..." between them. An error that
// quotes its input uses this, because the input can have megabytes. No UTF-8 character is split.
std::string shortened(std::string_view text, std::size_t max_bytes);

}  // namespace zkp::base
