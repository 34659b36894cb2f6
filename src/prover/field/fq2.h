#pragma once

#include "prover/field/field.h"

namespace zkp::prover::field::inline ZKP_CURVE {

// An element c0 + c1 u of Fq2 = Fq[u] / (u^2 + 1), with the member functions of PrimeField.
struct Fq2 {
  Fq c0, c1;

  static constexpr Fq2 zero() { return {}; }
  static constexpr Fq2 one() { return {Fq::one(), Fq::zero()}; }
  [[nodiscard]] constexpr bool is_zero() const { return c0.is_zero() && c1.is_zero(); }
  friend constexpr bool operator==(const Fq2&, const Fq2&) = default;
  friend constexpr Fq2 operator+(const Fq2& a, const Fq2& b) { return {a.c0 + b.c0, a.c1 + b.c1}; }
  friend constexpr Fq2 operator-(const Fq2& a, const Fq2& b) { return {a.c0 - b.c0, a.c1 - b.c1}; }
  friend constexpr Fq2 operator-(const Fq2& a) { return {-a.c0, -a.c1}; }
  // Karatsuba's method takes three multiplications in Fq.
  friend constexpr Fq2 operator*(const Fq2& a, const Fq2& b) {
    const Fq low = a.c0 * b.c0;
    const Fq high = a.c1 * b.c1;
    return {low - high, (a.c0 + a.c1) * (b.c0 + b.c1) - low - high};
  }
  friend constexpr Fq2 operator*(const Fq2& a, const Fq& b) { return {a.c0 * b, a.c1 * b}; }
  constexpr Fq2& operator+=(const Fq2& other) { return *this = *this + other; }
  constexpr Fq2& operator-=(const Fq2& other) { return *this = *this - other; }
  constexpr Fq2& operator*=(const Fq2& other) { return *this = *this * other; }
  [[nodiscard]] constexpr Fq2 doubled() const { return *this + *this; }
  [[nodiscard]] constexpr Fq2 squared() const {
    const Fq product = c0 * c1;
    return {(c0 + c1) * (c0 - c1), product + product};
  }
  [[nodiscard]] constexpr Fq2 conjugate() const { return {c0, -c1}; }
  [[nodiscard]] constexpr Fq2 inverse() const {
    const Fq norm_inverse = (c0.squared() + c1.squared()).inverse();
    return {c0 * norm_inverse, -(c1 * norm_inverse)};
  }
  template <std::uint64_t Factor>
  [[nodiscard]] constexpr Fq2 times() const {
    if constexpr (Factor == 1) {
      return *this;
    } else {
      const Fq2 even_multiple = times<Factor / 2>().doubled();
      return Factor % 2 == 0 ? even_multiple : even_multiple + *this;
    }
  }
  // Multiplies by xi = k + u, the non-residue that defines Fq6. k is a small number.
  [[nodiscard]] constexpr Fq2 times_non_residue() const {
    const Fq2 multiple = times<curve_constants::kNonResidueRealPart>();
    return {multiple.c0 - c1, multiple.c1 + c0};
  }
};

}  // namespace zkp::prover::field::inline ZKP_CURVE
