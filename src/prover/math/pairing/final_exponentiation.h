#pragma once

#include "prover/math/field/fq12.h"

namespace zkp::prover::math::inline ZKP_CURVE {

// Returns value^(k (q^12 - 1) / r), the last step of a pairing. The curve's factor k is coprime to
// r, so the result is 1 exactly if value^((q^12 - 1) / r) is 1. BN254 has k = 2 x (6 x^2 + 3 x + 1)
// for its parameter x, and BLS12-381 has k = 3, as in ffjavascript and gnark, so values can be compared.
// REQUIRES: `value` is not 0.
Fq12 final_exponentiation(const Fq12& value);

}  // namespace zkp::prover::math::inline ZKP_CURVE
