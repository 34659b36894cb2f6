#pragma once

#include <cstddef>
#include <cstdint>

#include "prover/curves/curve_constants.h"

// This header computes the constants for lanes.h. Everything in it has internal linkage.
namespace zkp::prover::backend::inline ZKP_CURVE {
namespace {

#define ZKP_LANES [[gnu::always_inline, maybe_unused]] inline
// Fully unrolls the following loop, whose count must be known at compile time.
#ifdef __clang__
#define ZKP_UNROLL _Pragma("clang loop unroll(full)")
#else
#define ZKP_UNROLL _Pragma("GCC unroll 16")
#endif

constexpr std::size_t kLimbs = 5;  // An element in registers has this many limbs of 52 bits.
constexpr std::size_t kWords = 4;  // An element in memory has this many words of 64 bits.
constexpr std::uint64_t kLimbMask = (std::uint64_t{1} << 52) - 1;

struct Constant {  // An integer in limbs of 52 bits, least significant first.
  std::uint64_t limb[kLimbs];
};

struct Table {  // A lookup table that a vector of 4-bit indices can read.
  alignas(64) std::uint64_t entry[16];
};
constexpr Constant split(const std::uint64_t (&words)[kWords]) {
  return {{words[0] & kLimbMask, (words[0] >> 52 | words[1] << 12) & kLimbMask,
           (words[1] >> 40 | words[2] << 24) & kLimbMask,
           (words[2] >> 28 | words[3] << 36) & kLimbMask, words[3] >> 16}};
}

// Returns factor * value. REQUIRES: the result is less than 2^260.
constexpr Constant times(const Constant& value, std::uint64_t factor) {
  Constant result{};
  unsigned __int128 carry = 0;
  for (std::size_t i = 0; i < kLimbs; ++i) {
    carry += static_cast<unsigned __int128>(value.limb[i]) * factor;
    result.limb[i] = static_cast<std::uint64_t>(carry) & kLimbMask;
    carry >>= 52;
  }
  return result;
}

constexpr bool less(const Constant& a, const Constant& b) {
  for (std::size_t i = kLimbs; i-- > 0;) {
    if (a.limb[i] != b.limb[i]) return a.limb[i] < b.limb[i];
  }
  return false;
}

constexpr Constant minus(const Constant& a, const Constant& b) {
  Constant result{};
  std::uint64_t borrow = 0;
  for (std::size_t i = 0; i < kLimbs; ++i) {
    const std::uint64_t difference = a.limb[i] - b.limb[i] - borrow;
    result.limb[i] = difference & kLimbMask;
    borrow = difference >> 63;
  }
  return result;
}

// These functions add and subtract limb by limb, without carries.
constexpr Constant limbwise_sum(const Constant& a, const Constant& b) {
  Constant result{};
  for (std::size_t i = 0; i < kLimbs; ++i) result.limb[i] = a.limb[i] + b.limb[i];
  return result;
}
constexpr Constant limbwise_difference(const Constant& a, const Constant& b) {
  Constant result{};
  for (std::size_t i = 0; i < kLimbs; ++i) result.limb[i] = a.limb[i] - b.limb[i];
  return result;
}

// The constants for arithmetic modulo a prime p < 2^254.
template <class Prime>
struct Modulus {
  static_assert(sizeof(Prime::kModulus) == 8 * kWords && Prime::kModulus[kWords - 1] >> 62 == 0);
  static constexpr Constant kValue = split(Prime::kModulus);
  // The value -p^-1 mod 2^52, computed by Newton's iteration.
  static constexpr std::uint64_t kInverse = [] {
    std::uint64_t inverse = 1;
    for (int i = 0; i < 6; ++i) inverse *= 2 - Prime::kModulus[0] * inverse;
    return (0 - inverse) & kLimbMask;
  }();
  // Returns value / 2^52 mod p for value < p, by adding the multiple of p that makes it divisible.
  static constexpr Constant divided_by_limb(const Constant& value) {
    const auto quotient = value.limb[0] * kInverse & kLimbMask;
    Constant result{};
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
  static constexpr Constant kFold = divided_by_limb({{1, 0, 0, 0, 0}});
  // Entry i is the greatest multiple of p that is at most i * 2^254, except that entry 15 is 0.
  // Each limb of the entries has its own table.
  struct Multiples {
    Table limb[kLimbs];
  };
  static constexpr Multiples kMultiples = [] {
    Multiples result{};
    Constant multiple{};
    for (std::uint64_t i = 1, factor = 0; i < 15; ++i) {
      const Constant max{{0, 0, 0, 0, i << 46}};
      while (!less(max, times(kValue, factor + 1))) multiple = times(kValue, ++factor);
      for (std::size_t j = 0; j < kLimbs; ++j) result.limb[j].entry[i] = multiple.limb[j];
    }
    return result;
  }();
  static constexpr Constant power_of_two(std::size_t exponent) {
    Constant value{{1, 0, 0, 0, 0}};
    for (std::size_t i = 0; i < exponent; ++i) {
      value = times(value, 2);
      if (!less(value, kValue)) value = minus(value, kValue);
    }
    return value;
  }
};

// The largest N with N * p <= 2^260. Factors a < A p and b < B p must also have A * B <= N, so that
// a * b / 2^260 is at most p.
constexpr unsigned kMaxBound = 84;

}  // namespace
}  // namespace zkp::prover::backend::inline ZKP_CURVE
