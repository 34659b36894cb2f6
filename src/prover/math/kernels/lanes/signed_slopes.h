#pragma once

#include "prover/math/kernels/lanes/signed_products.h"

// This header has the steps of an affine addition with signed limbs that multiply no elements.
//
// Coordinates keep the factor e S that they have in memory, where e is kExcess, and a slope s gets
// the factor S. With the products of signed_products.h, the sum of a and b is therefore
//   x = e s^2 - x_a - x_b,  y = s (x_a - x) - y_a
// and the slope of a tangent is 3 x_a^2 / (2 e y_a). For ±a ± b, the sign of a is applied last.
namespace zkp::prover::math::kernels::inline ZKP_CURVE {
namespace {

// The bounds of the products in an addition. A chain of products with small factors keeps kChain.
constexpr unsigned kChain =
    stable_bound(kSmall, [](unsigned x) { return reduced_bound(kSmall * x); });
constexpr unsigned kInverted = reduced_bound(kChain * kChain);
// These bounds also hold for a sum of two products of small values.
constexpr unsigned with_sums(unsigned product) {
  return reduced_bound(product > 2 * kSmall * kSmall ? product : 2 * kSmall * kSmall);
}
constexpr unsigned kMedium = with_sums(kSmall * kInverted);
constexpr unsigned kSquared = with_sums(kMedium * kMedium);

// Holds one coefficient of the values of kLanes additions: G1 has one such part, and G2 has two.
// Each value in a union replaces the one before it.
struct Coefficient {
  union {
    Small run;
    Balanced<kMedium> slope;  // This is the slope in G1.
    Small small_slope;        // This is the slope in G2.
  };
  union {
    Small rise;
    Limbs x;
  };
  union {
    Small tangent_x;
    Balanced<kMedium> numerator;  // This is rise * conjugate(run) in G2.
    Small to_sum;                 // x_a - x
  };
  Limbs x_a, y_a, minus_x_sum;

  // These functions take the digits of coordinates. Those of a may be of a lowered value.
  ZKP_LANES void set_x(const Limbs& of_a, const Limbs& of_b) {
    set_x_sum(of_a, of_b);
    run = balanced(limbwise([&](std::size_t i) { return of_b.limb[i] - of_a.limb[i]; }));
  }
  // `opposite` is 1 where the signs of a and b differ, and 0 elsewhere.
  ZKP_LANES void set_y(const Limbs& of_a, const Limbs& of_b, Doubles opposite) {
    y_a = of_a;
    const Doubles sign = fused(opposite, all(-2), all(1));
    rise = balanced(limbwise([&](std::size_t i) {
      return fused(opposite, all(kSignedP.limb[i]), fused(sign, of_b.limb[i], -of_a.limb[i]));
    }));
  }
  ZKP_LANES void set_tangent_x(const Limbs& of_a) {
    set_x_sum(of_a, of_a);
    tangent_x = balanced(of_a);
  }
  ZKP_LANES void set_tangent_y(const Limbs& of_a) {
    y_a = of_a;
    run = multiple<2 * kExcess>(balanced(of_a));
  }

  // The steps 0 to kTop of these functions compute the digits of a lowered coordinate of the sum.
  ZKP_LANES void compute_x(std::size_t step, const Balanced<kSquared>& slope_squared) {
    if (step == 0) {
      x = lowered(limbwise([&](std::size_t i) {
        return fused(slope_squared.limb[i], all(kExcess), minus_x_sum.limb[i]);
      }));
    } else {
      carry_digit(x, step - 1);
    }
    if (step < kTop) return;
    to_sum = balanced(limbwise([&](std::size_t i) { return x_a.limb[i] - x.limb[i]; }));
  }
  ZKP_LANES void compute_y(std::size_t step, const Balanced<kMedium>& slope_to_sum, Doubles sign,
                           Limbs& y) const {
    if (step == 0) {
      y = lowered(
          limbwise([&](std::size_t i) { return (slope_to_sum.limb[i] - y_a.limb[i]) * sign; }));
    } else {
      carry_digit(y, step - 1);
    }
  }

 private:
  // Adding a form of 0 keeps the limbs within ±2 U, and those in compute_x() within ±7.9 U.
  ZKP_LANES void set_x_sum(const Limbs& of_a, const Limbs& of_b) {
    const auto zero = [](std::size_t i) { return (i < kTop ? kRadix : 0) - (i > 0 ? 1 : 0); };
    x_a = of_a;
    minus_x_sum =
        limbwise([&](std::size_t i) { return all(zero(i)) - of_a.limb[i] - of_b.limb[i]; });
  }
};

}  // namespace
}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE
