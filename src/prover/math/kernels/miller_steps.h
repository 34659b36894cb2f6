#pragma once

#include <cstddef>

#include "prover/math/curves/curve_constants.h"
#include "prover/math/field/extension.h"

// These templates implement the Miller loop of the optimal ate pairing for any implementation of
// Fq2. miller_loop.cpp runs them on one pair at a time, and the SIMD backend on one pair per lane.
namespace zkp::prover::math::kernels::inline ZKP_CURVE {

// The multiple of a point Q on the twist that the loop has reached: the point (x / z, y / z). Each
// step updates it and returns the line function, up to a factor in Fq2. The caller multiplies the
// line's `constant` by the y coordinate of the G1 point, and its `slope` by the x coordinate.
// The formulas are from Costello, Lange, Naehrig 2010, section 5. The doubling omits their
// divisions by 2, so its coordinates are 4 times as large as in the paper. add_step() does not work
// for equal or opposite points: z becomes 0 and stays 0.
template <class Fq2>
struct MultipleOf {
  Fq2 x, y, z;

  // Doubles the point. `three_b` is 3 b for the twist y^2 = x^3 + b.
  math::LineOf<Fq2, curve_constants::kTwist> double_step(const Fq2& three_b) {
    const Fq2 xx = x.squared();
    const Fq2 b = y.squared();
    const Fq2 e = z.squared() * three_b;
    const Fq2 f = e.doubled() + e;
    const Fq2 h = (y * z).doubled();
    const Fq2 ee = e.squared().doubled().doubled();
    x = (x * y).doubled() * (b - f);
    y = (b + f).squared() - ee.doubled() - ee;
    z = (b * h).doubled().doubled();
    return {-h, xx.doubled() + xx, e - b};
  }

  // Adds the point (qx, qy).
  math::LineOf<Fq2, curve_constants::kTwist> add_step(const Fq2& qx, const Fq2& qy) {
    const Fq2 theta = y - qy * z;
    const Fq2 lambda = x - qx * z;
    const Fq2 d = lambda.squared();
    const Fq2 e = lambda * d;
    const Fq2 g = x * d;
    const Fq2 h = e + z * theta.squared() - g.doubled();
    x = lambda * h;
    y = theta * (g - h) - e * y;
    z = z * e;
    return {lambda, -theta, theta * qx - lambda * qy};
  }
};

// The loop adds these points to the multiple of Q: Q or -Q, and on a BN curve finally psi(Q) and
// -psi^2(Q), where psi is the Frobenius endomorphism of the twist (points/endomorphism.h).
enum class Addend { point, opposite, frobenius, opposite_frobenius_twice };
inline constexpr std::size_t kAddends = 4;

// Returns the product of the Miller loops of all pairs (Vercauteren 2010, section IV). `digits` are
// the signed digits, lowest first, of 6 x + 2 on a BN curve and of |x| on a BLS12 curve.
// steps.double_all(value) and steps.add_all(value, addend) do one step of every pair, and multiply
// `value` by the line functions. REQUIRES: the last digit is 1.
template <class Fq12, class Steps>
Fq12 run_miller_loop(const signed char* digits, std::size_t digit_count, Steps& steps) {
  Fq12 value = Fq12::one();
  for (std::size_t i = digit_count - 1; i-- > 0;) {
    value = squared(value);
    steps.double_all(value);
    if (digits[i] != 0) steps.add_all(value, digits[i] > 0 ? Addend::point : Addend::opposite);
  }
  if constexpr (curve_constants::kFamily == curves::Family::bn) {
    steps.add_all(value, Addend::frobenius);
    steps.add_all(value, Addend::opposite_frobenius_twice);
  }
  return value;
}

}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE
