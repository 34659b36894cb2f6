#pragma once

#include <optional>
#include <string_view>

#include "prover/math/field/limbs.h"

// Parses the numbers in the inputs of built-in circuits.
namespace zkp::cluster::catalogue::inline ZKP_CURVE {

// Parses decimal digits, or 0x and hexadecimal digits. A number that needs more than 256 bits gives
// the largest 256-bit number. Any other text gives nothing.
std::optional<prover::math::Uint256> number_of_text(std::string_view text);

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
