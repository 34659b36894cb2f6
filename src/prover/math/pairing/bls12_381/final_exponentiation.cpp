#include "prover/math/pairing/final_exponentiation.h"

#include "prover/math/points/signed_digits.h"

// This file implements pairing/final_exponentiation.h for BLS12-381.
namespace zkp::prover::math::inline ZKP_CURVE {

// Follows Hayashida, Hayasaka, Teruya 2020, section 5. The hard part raises f to
//   3 (q^4 - q^2 + 1) / r = (x - 1)^2 (x + q) (x^2 + q^2 - 1) + 3
// The comments below give the factors.
Fq12 final_exponentiation(const Fq12& value, const Kernels& kernels) {
  static constexpr auto kDigits = binary_digits(curve_constants::kParameter);
  static_assert(kDigits.back() == 1);
  const auto power_of_parameter = [&](const Fq12& base) {
    return conjugate(cyclotomic_power(base, kDigits, kernels));  // The parameter x is negative.
  };
  const Fq12 easy_half = conjugate(value) * inverse(value);    // q^6 - 1
  const Fq12 f = frobenius(frobenius(easy_half)) * easy_half;  // q^2 + 1
  const Fq12 a = power_of_parameter(f) * conjugate(f);         // x - 1
  const Fq12 b = power_of_parameter(a) * conjugate(a);         // x - 1
  const Fq12 c = power_of_parameter(b) * frobenius(b);         // x + q
  const Fq12 d = power_of_parameter(power_of_parameter(c)) * frobenius(frobenius(c)) * conjugate(c);
  return d * cyclotomic_squared(f) * f;
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
