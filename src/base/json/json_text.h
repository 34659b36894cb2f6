#pragma once

#include <optional>
#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

#include "base/result.h"
#include "base/secret.h"

// Reads and writes JSON without losing digits. nlohmann::json alone rounds whole numbers beyond 64
// bits.
namespace zkp::base {

struct JsonLimits {
  std::size_t max_depth = 32;  // of nested objects and lists
};

// Parses a text. A whole number beyond 64 bits becomes a `binary` value of its characters: read
// whole numbers with whole_number(). Errors are invalid_argument, with line and column if the text
// is not JSON in UTF-8, or with a pointer if a member is repeated or a value is nested too deeply.
// Messages never quote the text.
Result<nlohmann::json> parse_json(std::string_view text, JsonLimits limits = {});

// The digits of a whole number of any size, with '-' if it is negative. nullopt for all other
// values.
std::optional<std::string> whole_number(const nlohmann::json& value);

// Writes a value of parse_json() with all digits of its whole numbers.
SecretBytes write_json(const nlohmann::json& value);

}  // namespace zkp::base
