#include "prover/math/pairing/final_exponentiation.h"

// This file implements pairing/final_exponentiation.h for BLS12-381.
namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

// Returns base^x for the curve's parameter x, which is negative and has six bits that are 1.
// REQUIRES: `base` is in the cyclotomic subgroup, where conjugation inverts.
Fq12 power_of_parameter(const Fq12& base) {
  static_assert(curve_constants::kParameter >> 63 == 1);
  Fq12 result = base;
  for (std::size_t bit = 63; bit-- > 0;) {
    result = cyclotomic_squared(result);
    if ((curve_constants::kParameter >> bit & 1) != 0) result = result * base;
  }
  return conjugate(result);
}

}  // namespace

// Follows Hayashida, Hayasaka, Teruya 2020, section 5. The hard part raises f to
//   3 (q^4 - q^2 + 1) / r = (x - 1)^2 (x + q) (x^2 + q^2 - 1) + 3
// The comments below give the factors.
Fq12 final_exponentiation(const Fq12& value) {
  const Fq12 easy_half = conjugate(value) * inverse(value);    // q^6 - 1
  const Fq12 f = frobenius(frobenius(easy_half)) * easy_half;  // q^2 + 1
  const Fq12 a = power_of_parameter(f) * conjugate(f);         // x - 1
  const Fq12 b = power_of_parameter(a) * conjugate(a);         // x - 1
  const Fq12 c = power_of_parameter(b) * frobenius(b);         // x + q
  const Fq12 d = power_of_parameter(power_of_parameter(c)) * frobenius(frobenius(c)) * conjugate(c);
  return d * cyclotomic_squared(f) * f;
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
