#pragma once

#include <cstddef>
#include <cstdint>

#include "prover/math/curves/curve_constants.h"

// This header computes the constants for lanes.h. Everything in it has internal linkage.
namespace zkp::prover::math::kernels::inline ZKP_CURVE {
namespace {

#define ZKP_LANES [[gnu::always_inline, maybe_unused]] inline
#define ZKP_INLINED __attribute__((always_inline))  // This is ZKP_LANES for lambdas.
// Fully unrolls the following loop, whose count must be known at compile time.
#ifdef __clang__
#define ZKP_UNROLL _Pragma("clang loop unroll(full)")
#else
#define ZKP_UNROLL _Pragma("GCC unroll 16")
#endif

constexpr std::uint64_t kLimbMask = (std::uint64_t{1} << 52) - 1;

template <std::size_t N>
struct Constant {  // An integer in N limbs of 52 bits, least significant first.
  std::uint64_t limb[N];
};

struct LookupTable {  // A lookup table that a vector of 4-bit indices can read.
  alignas(64) std::uint64_t entry[16];
};

// Returns `count` bits of a number in words of WordBits bits, from bit `first` on.
template <std::size_t WordBits, std::size_t Words>
constexpr std::uint64_t bits_at(const std::uint64_t (&words)[Words], std::size_t first,
                                std::size_t count) {
  std::uint64_t bits = 0;
  for (std::size_t i = 0; i < count && first + i < WordBits * Words; ++i) {
    bits |= (words[(first + i) / WordBits] >> (first + i) % WordBits & 1) << i;
  }
  return bits;
}

// Returns factor * value. REQUIRES: the result fits into N limbs.
template <std::size_t N>
constexpr Constant<N> times(const Constant<N>& value, std::uint64_t factor) {
  Constant<N> result{};
  unsigned __int128 carry = 0;
  for (std::size_t i = 0; i < N; ++i) {
    carry += static_cast<unsigned __int128>(value.limb[i]) * factor;
    result.limb[i] = static_cast<std::uint64_t>(carry) & kLimbMask;
    carry >>= 52;
  }
  return result;
}

template <std::size_t N>
constexpr bool less(const Constant<N>& a, const Constant<N>& b) {
  for (std::size_t i = N; i-- > 0;) {
    if (a.limb[i] != b.limb[i]) return a.limb[i] < b.limb[i];
  }
  return false;
}

template <std::size_t N>
constexpr Constant<N> minus(const Constant<N>& a, const Constant<N>& b) {
  Constant<N> result{};
  std::uint64_t borrow = 0;
  for (std::size_t i = 0; i < N; ++i) {
    const std::uint64_t difference = a.limb[i] - b.limb[i] - borrow;
    result.limb[i] = difference & kLimbMask;
    borrow = difference >> 63;
  }
  return result;
}

// These functions add and subtract limb by limb, without carries.
template <std::size_t N>
constexpr Constant<N> limbwise_sum(Constant<N> a, const Constant<N>& b) {
  for (std::size_t i = 0; i < N; ++i) a.limb[i] += b.limb[i];
  return a;
}
template <std::size_t N>
constexpr Constant<N> limbwise_difference(Constant<N> a, const Constant<N>& b) {
  for (std::size_t i = 0; i < N; ++i) a.limb[i] -= b.limb[i];
  return a;
}

// Returns approximately value / 2^(52 N).
template <std::size_t N>
constexpr double fraction_of(const Constant<N>& value) {
  double fraction = 0;
  for (const std::uint64_t limb : value.limb) {
    fraction = (fraction + static_cast<double>(limb)) * 0x1p-52;
  }
  return fraction;
}

// The constants for arithmetic modulo a prime p. An element has kWords words of 64 bits in memory,
// and kLimbs limbs of 52 bits in registers: five for four words, and eight for six.
template <class Prime>
struct Modulus {
  static constexpr std::size_t kWords = sizeof(Prime::kModulus) / 8;
  static constexpr std::size_t kLimbs = 64 * kWords / 52 + 1;
  using Number = Constant<kLimbs>;
  // The radix of Montgomery's multiplication is R = 2^kRadixBits, which is 2^kSlack times the radix
  // in memory.
  static constexpr unsigned kRadixBits = 52 * kLimbs, kSlack = kRadixBits - 64 * kWords;

  static constexpr Number kValue = [] {
    Number value{};
    for (std::size_t i = 0; i < kLimbs; ++i)
      value.limb[i] = bits_at<64>(Prime::kModulus, 52 * i, 52);
    return value;
  }();
  // The largest N with N * p <= R. Factors a < A p and b < B p must also have A * B <= N, so that
  // a * b / R is at most p.
  static constexpr auto kMaxBound = static_cast<std::uint64_t>(1 / fraction_of(kValue));
  // The value -p^-1 mod 2^52, computed by Newton's iteration.
  static constexpr std::uint64_t kInverse = [] {
    std::uint64_t inverse = 1;
    for (int i = 0; i < 6; ++i) inverse *= 2 - Prime::kModulus[0] * inverse;
    return (0 - inverse) & kLimbMask;
  }();
  // Returns value / 2^52 mod p for value < p, by adding the multiple of p that makes it divisible.
  static constexpr Number divided_by_limb(const Number& value) {
    const auto quotient = value.limb[0] * kInverse & kLimbMask;
    Number result{};
    unsigned __int128 carry = 0;
    for (std::size_t i = 0; i < kLimbs; ++i) {
      carry += static_cast<unsigned __int128>(kValue.limb[i]) * quotient + value.limb[i];
      if (i > 0) result.limb[i - 1] = static_cast<std::uint64_t>(carry) & kLimbMask;
      carry >>= 52;
    }
    result.limb[kLimbs - 1] = static_cast<std::uint64_t>(carry);
    return result;
  }
  // The value 2^-52 mod p. A reduction drops the lowest limb, and adds it times kFold to the rest.
  static constexpr Number kFold = divided_by_limb({{1}});
  static constexpr Number power_of_two(std::size_t exponent) {
    Number value{{1}};
    for (std::size_t i = 0; i < exponent; ++i) {
      value = times(value, 2);
      if (!less(value, kValue)) value = minus(value, kValue);
    }
    return value;
  }
};

}  // namespace
}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE
