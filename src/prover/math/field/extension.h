#pragma once

#include <cstddef>

#include "prover/math/curves/family.h"

// The tower of extension fields for the pairing, as templates over an implementation of Fq2:
//   Fq6  = Fq2[v] / (v^3 - xi), where Fq2::times_non_residue() multiplies by xi
//   Fq12 = Fq6[w] / (w^2 - v)
// fq12.h instantiates it for one element, and a SIMD backend for one element in each lane of a
// vector. It includes no header with inline functions, because that backend must not contain them.
namespace zkp::prover::math {

template <class Fq2>
struct Fq6Of {
  Fq2 c0, c1, c2;
  friend constexpr bool operator==(const Fq6Of&, const Fq6Of&) = default;
};

template <class Fq2>
struct Fq12Of {
  Fq6Of<Fq2> c0, c1;

  static Fq12Of one() { return {{Fq2::one(), Fq2::zero(), Fq2::zero()}, {}}; }
  [[nodiscard]] bool is_one() const { return *this == one(); }
  friend constexpr bool operator==(const Fq12Of&, const Fq12Of&) = default;
};

template <class Fq2>
Fq6Of<Fq2> operator+(const Fq6Of<Fq2>& a, const Fq6Of<Fq2>& b) {
  return {a.c0 + b.c0, a.c1 + b.c1, a.c2 + b.c2};
}
template <class Fq2>
Fq6Of<Fq2> operator-(const Fq6Of<Fq2>& a, const Fq6Of<Fq2>& b) {
  return {a.c0 - b.c0, a.c1 - b.c1, a.c2 - b.c2};
}
template <class Fq2>
Fq6Of<Fq2> operator-(const Fq6Of<Fq2>& a) {
  return {-a.c0, -a.c1, -a.c2};
}

// Karatsuba's method takes six multiplications in Fq2.
template <class Fq2>
Fq6Of<Fq2> operator*(const Fq6Of<Fq2>& a, const Fq6Of<Fq2>& b) {
  const Fq2 t0 = a.c0 * b.c0;
  const Fq2 t1 = a.c1 * b.c1;
  const Fq2 t2 = a.c2 * b.c2;
  return {((a.c1 + a.c2) * (b.c1 + b.c2) - t1 - t2).times_non_residue() + t0,
          (a.c0 + a.c1) * (b.c0 + b.c1) - t0 - t1 + t2.times_non_residue(),
          (a.c0 + a.c2) * (b.c0 + b.c2) - t0 + t1 - t2};
}

template <class Fq2>
Fq6Of<Fq2> times_v(const Fq6Of<Fq2>& a) {
  return {a.c2.times_non_residue(), a.c0, a.c1};
}

template <class Fq2>
Fq6Of<Fq2> scaled(const Fq6Of<Fq2>& a, const Fq2& factor) {
  return {a.c0 * factor, a.c1 * factor, a.c2 * factor};
}

// Returns a * (b0 + b1 v), with five multiplications in Fq2.
template <class Fq2>
Fq6Of<Fq2> times_sparse(const Fq6Of<Fq2>& a, const Fq2& b0, const Fq2& b1) {
  const Fq2 low = a.c0 * b0;
  const Fq2 middle = a.c1 * b1;
  return {(a.c2 * b1).times_non_residue() + low, (a.c0 + a.c1) * (b0 + b1) - low - middle,
          a.c2 * b0 + middle};
}

template <class Fq2>
Fq12Of<Fq2> operator*(const Fq12Of<Fq2>& a, const Fq12Of<Fq2>& b) {
  const Fq6Of<Fq2> low = a.c0 * b.c0;
  const Fq6Of<Fq2> high = a.c1 * b.c1;
  return {low + times_v(high), (a.c0 + a.c1) * (b.c0 + b.c1) - low - high};
}

template <class Fq2>
Fq12Of<Fq2> squared(const Fq12Of<Fq2>& a) {
  const Fq6Of<Fq2> product = a.c0 * a.c1;
  return {(a.c0 + a.c1) * (a.c0 + times_v(a.c1)) - product - times_v(product), product + product};
}

// Raises `base` to the power with these binary digits, lowest first. Each is 0, or odd from -7 to 7.
// REQUIRES: the last digit is 1. `base` is in the cyclotomic subgroup, where conjugation inverts.
template <class Fq12>
Fq12 power_by_digits(const Fq12& base, const signed char* digits, std::size_t digit_count) {
  const Fq12 square = cyclotomic_squared(base);
  Fq12 odd_powers[4] = {base};
  int known = 1;
  Fq12 result = base;
  for (std::size_t i = digit_count - 1; i-- > 0;) {
    result = cyclotomic_squared(result);
    if (digits[i] == 0) continue;
    const int index = (digits[i] < 0 ? -digits[i] : digits[i]) / 2;
    for (; known <= index; ++known) odd_powers[known] = odd_powers[known - 1] * square;
    result = result * (digits[i] < 0 ? conjugate(odd_powers[index]) : odd_powers[index]);
  }
  return result;
}

// A line function of the Miller loop: constant + slope * w + offset * w^3 for a twist of type D,
// and offset + slope * w^2 + constant * w^3 for type M.
template <class Fq2, curves::Twist Type>
struct LineOf {
  Fq2 constant, slope, offset;
};
template <class Fq2>
Fq12Of<Fq2> operator*(const Fq12Of<Fq2>& a, const LineOf<Fq2, curves::Twist::d_type>& line) {
  const Fq6Of<Fq2> low = scaled(a.c0, line.constant);
  const Fq6Of<Fq2> high = times_sparse(a.c1, line.slope, line.offset);
  const Fq6Of<Fq2> cross = times_sparse(a.c0 + a.c1, line.constant + line.slope, line.offset);
  return {low + times_v(high), cross - low - high};
}
template <class Fq2>
Fq12Of<Fq2> operator*(const Fq12Of<Fq2>& a, const LineOf<Fq2, curves::Twist::m_type>& line) {
  const Fq6Of<Fq2> low = times_sparse(a.c0, line.offset, line.slope);
  const Fq6Of<Fq2> high = times_v(scaled(a.c1, line.constant));
  const Fq6Of<Fq2> cross = times_sparse(a.c0 + a.c1, line.offset, line.slope + line.constant);
  return {low + times_v(high), cross - low - high};
}

// A line function whose constant is 1.
template <class Fq2, curves::Twist Type>
struct MonicLineOf {
  Fq2 slope, offset;
};
template <class Fq2>
Fq12Of<Fq2> operator*(const Fq12Of<Fq2>& a, const MonicLineOf<Fq2, curves::Twist::d_type>& line) {
  return {a.c0 + times_v(times_sparse(a.c1, line.slope, line.offset)),
          a.c1 + times_sparse(a.c0, line.slope, line.offset)};
}
template <class Fq2>
Fq12Of<Fq2> operator*(const Fq12Of<Fq2>& a, const MonicLineOf<Fq2, curves::Twist::m_type>& line) {
  return {times_sparse(a.c0, line.offset, line.slope) + times_v(times_v(a.c1)),
          times_sparse(a.c1, line.offset, line.slope) + times_v(a.c0)};
}

}  // namespace zkp::prover::math
