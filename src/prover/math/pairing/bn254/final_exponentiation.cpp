#include "prover/math/pairing/final_exponentiation.h"

#include "prover/math/points/endomorphism.h"
#include "prover/math/points/signed_digits.h"

// This file implements pairing/final_exponentiation.h for BN254.
namespace zkp::prover::math::inline ZKP_CURVE {

// Follows Fuentes-Castaneda, Knapp, Rodriguez-Henriquez 2011, section 4. The hard part raises f to
//   (12 x^3 + 12 x^2 + 6 x + 1) + (b) q + (a) q^2 + (b - 1) q^3
// with a = 12 x^3 + 6 x^2 + 6 x and b = a - 2 x. The comments below give the exponents.
Fq12 final_exponentiation(const Fq12& value, const Kernels& kernels) {
  static constexpr auto kDigits = non_adjacent_form<63, 4>(curve_constants::kParameter);
  static_assert(kDigits.back() == 1);
  const auto power_of_parameter = [&](const Fq12& base) {
    return cyclotomic_power(base, kDigits, kernels);
  };
  const Fq12 easy_half = conjugate(value) * inverse(value);                // q^6 - 1
  const Fq12 f = frobenius(frobenius(easy_half)) * easy_half;              // q^2 + 1
  const Fq12 two_x = cyclotomic_squared(power_of_parameter(f));            // 2 x
  const Fq12 six_x = cyclotomic_squared(two_x) * two_x;                    // 6 x
  const Fq12 six_xx = power_of_parameter(six_x);                           // 6 x^2
  const Fq12 twelve_xxx = power_of_parameter(cyclotomic_squared(six_xx));  // 12 x^3
  const Fq12 a = twelve_xxx * six_xx * six_x;
  const Fq12 b = a * conjugate(two_x);
  // Apply Horner's rule, in which frobenius() raises to the power q.
  Fq12 result = frobenius(b * conjugate(f));
  result = frobenius(result * a);
  result = frobenius(result * b);
  return result * (a * six_xx * f);
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
