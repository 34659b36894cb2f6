#pragma once

#include "prover/math/kernels/addition_kernels.h"
#include "prover/math/kernels/lanes/signed_products.h"

// This header checks the curve's equation for kLanes points at once. Coordinates have the factor
// e S, where e is kExcess, and a product divides by S. So y^2 - x^3 = b becomes
//   e (y y) - (x x) x = e^2 b
namespace zkp::prover::math::kernels::inline ZKP_CURVE {
namespace {

template <std::size_t Degree>
class SignedCurveCheck {
 public:
  using Point = PointWords<Degree * kWords>;

  static bool holds(const Point* points, std::size_t count, const std::uint64_t* b) {
    const ArithmeticMode mode(kToNearest);
    Vector wanted[Degree][kWords];
    for (std::size_t c = 0; c < Degree; ++c) {
      for (std::size_t i = 0; i < kWords; ++i) wanted[c][i] = broadcast(b[c * kWords + i]);
      const Small scaled = multiple<kExcess * kExcess>(balanced(digits_of(wanted[c])));
      to_canonical_words(digits_of(scaled), wanted[c]);
    }
    Mask wrong;
    for (std::size_t first = 0; first < count; first += kLanes) {
      const Point* lanes[kLanes];
      for (std::size_t i = 0; i < kLanes; ++i)
        lanes[i] = &points[first + i < count ? first + i : first];
      wrong = wrong | check(lanes, wanted);
    }
    return !wrong.any();
  }

 private:
  using Element = Small[Degree];

  // Returns the lanes in which the top word does not show that the coordinate is reduced.
  ZKP_LANES static Mask load(const Point* const* points, std::size_t at, Element& out) {
    constexpr std::uint64_t kTopWord = curve_constants::FqParams::kModulus[kWords - 1];
    Mask doubtful;
    for (std::size_t c = 0; c < Degree; ++c) {
      Vector word[kWords];
      gather(points, at + c * kWords, word);
      const Vector top = word[kWords - 1];
      doubtful = doubtful | is_negative((broadcast(kTopWord - 1) - top) | top);
      out[c] = balanced(digits_of(word));
    }
    return doubtful;
  }

  // In Fq2, u^2 = -1.
  [[gnu::noinline]] static void square(const Element& a, Element& out) {
    if constexpr (Degree == 1) {
      out[0] = multiple<1>(computed(squared(a[0])));
    } else {
      out[0] = multiple<1>(computed(Sum{squared(a[0]), -1, squared(a[1])}));
      out[1] = multiple<1>(computed(Twice{a[0] * a[1]}));
    }
  }
  ZKP_LANES static Small product(const Element& a, const Element& b, std::size_t c) {
    if constexpr (Degree == 1) {
      return multiple<1>(computed(a[0] * b[0]));
    } else {
      return multiple<1>(computed(Sum{a[c] * b[0], c == 0 ? -1.0 : 1.0, a[1 - c] * b[1]}));
    }
  }

  ZKP_LANES static Mask check(const Point* const* points, const Vector (&wanted)[Degree][kWords]) {
    Element x, y, x_squared, y_squared;
    Mask wrong = load(points, 0, x) | load(points, Degree * kWords, y);
    square(x, x_squared);
    square(y, y_squared);
    ZKP_UNROLL
    for (std::size_t c = 0; c < Degree; ++c) {
      const Small cube = product(x_squared, x, c);
      Limbs digits = lowered(limbwise(
          [&](std::size_t i) { return fused(y_squared[c].limb[i], all(kExcess), -cube.limb[i]); }));
      for (std::size_t i = 0; i < kTop; ++i) carry_digit(digits, i);
      Vector word[kWords];
      to_canonical_words(digits, word);
      for (std::size_t i = 0; i < kWords; ++i) wrong = wrong | ~equal(word[i], wanted[c][i]);
    }
    return wrong;
  }
};

}  // namespace
}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE
