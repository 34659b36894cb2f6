#pragma once

#include "prover/circom/witness/machine/integers.h"

// Slower forms of the operators whose usual algorithms end early for some operands. These run the
// same instructions for all operands.
namespace zkp::prover::circom::witness::inline ZKP_CURVE {

// A divisor of 0 gives two zeros. REQUIRES: `b` is less than r.
Division uniform_divide(const Uint256& a, const Uint256& b);
math::Fr uniform_power(const math::Fr& base, const Uint256& exponent);
Uint256 uniform_shift(const Uint256& a, const Uint256& count);

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
