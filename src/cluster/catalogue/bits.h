#pragma once

#include <cstddef>
#include <string_view>

#include "cluster/catalogue/builder.h"

// Gadgets (reusable parts of circuits) for bits and small integers.
namespace zkp::cluster::catalogue::inline ZKP_CURVE {

// Constrains `bit` to be 0 or 1, with one constraint. `violation` is the message if it is not.
void require_boolean(Builder& builder, const Linear& bit, std::string_view violation);

// Constrains `value` to be less than 2^bit_count, with bit_count + 1 constraints.
// REQUIRES: 0 < bit_count < Fr::kBits, so that the bits are unique, and `value` is not constant.
void require_below_power_of_two(Builder& builder, const Linear& value, std::size_t bit_count,
                                std::string_view violation);

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
