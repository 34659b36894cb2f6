#pragma once

#include <cstddef>
#include <string_view>

#include "prover/circuit/catalogue/builder.h"

// Gadgets for bits and small integers.
namespace zkp::prover::circuit {

// Requires that `bit` is 0 or 1. Adds one constraint.
void require_boolean(Builder& builder, const Linear& bit, std::string_view violation);

// Requires that `value`, as an integer below r, is below 2^bit_count.
// Adds bit_count + 1 constraints.
// REQUIRES: 0 < bit_count < 254, so that the binary representation is
// unique; `value` is not constant.
void require_below_power_of_two(Builder& builder, const Linear& value, std::size_t bit_count,
                                std::string_view violation);

}  // namespace zkp::prover::circuit
