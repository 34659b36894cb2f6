#pragma once

#include <span>
#include <string>
#include <string_view>

namespace zkp::base {

// Returns the name of which `word` is probably a misspelling, or an empty text if none is similar.
std::string similar_name(std::string_view word, std::span<const std::string> names);

}  // namespace zkp::base
