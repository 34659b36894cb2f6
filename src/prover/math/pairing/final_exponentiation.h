#pragma once

#include <span>

#include "prover/math/field/fq12.h"
#include "prover/math/kernels/kernels.h"

namespace zkp::prover::math::inline ZKP_CURVE {

// Returns value^(k (q^12 - 1) / r), the last step of a pairing. The curve's factor k is coprime to
// r, so the result is 1 exactly if value^((q^12 - 1) / r) is 1. BN254 has k = 2 x (6 x^2 + 3 x + 1)
// for its parameter x, and BLS12-381 has k = 3, as in ffjavascript and gnark, so values can be compared.
// REQUIRES: `value` is not 0.
Fq12 final_exponentiation(const Fq12& value, const Kernels& kernels = default_kernels());

// Computes power_by_digits(), which is most of a final exponentiation.
Fq12 cyclotomic_power(const Fq12& base, std::span<const signed char> digits,
                      const Kernels& kernels);

}  // namespace zkp::prover::math::inline ZKP_CURVE
