#pragma once

#include <optional>
#include <string_view>

#include "prover/field/limbs.h"

namespace zkp::prover::circuit {

// Parses decimal digits, or 0x and hexadecimal digits. Numbers from 2^256 on return the largest
// 256-bit number. Other text returns nothing.
std::optional<field::Uint256> number_of_text(std::string_view text);

}  // namespace zkp::prover::circuit
