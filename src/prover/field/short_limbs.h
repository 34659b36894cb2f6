#pragma once

#include "prover/field/limbs.h"

// Montgomery multiplication with nine limbs of 29 bits, for WebAssembly, which has neither products of
// 128 bits nor carries. 18 products of such limbs fit into one word.
namespace zkp::prover::field::short_limbs {

inline constexpr std::size_t kCount = 9, kBits = 29;
inline constexpr std::uint64_t kMask = (std::uint64_t{1} << kBits) - 1;
using Short = std::array<std::uint64_t, kCount>;

// value * 2^Shift
template <std::size_t Shift = 0>
[[gnu::always_inline]] constexpr Short split(const Uint256& value) {
  Short limbs = {value[0] << Shift & kMask};
#pragma GCC unroll 8
  for (std::size_t i = 1; i < kCount; ++i) {
    const std::size_t word = (i * kBits - Shift) / 64, bit = (i * kBits - Shift) % 64;
    limbs[i] = value[word] >> bit;
    if (bit + kBits > 64 && word < 3) limbs[i] |= value[word + 1] << (64 - bit);
    limbs[i] &= kMask;
  }
  return limbs;
}

// REQUIRES: the number is less than 2^256.
[[gnu::always_inline]] constexpr Uint256 join(const Short& limbs) {
  Uint256 value{};
#pragma GCC unroll 9
  for (std::size_t i = 0; i < kCount; ++i) {
    const std::size_t word = i * kBits / 64, bit = i * kBits % 64;
    value[word] |= limbs[i] << bit;
    if (bit + kBits > 64 && word < 3) value[word + 1] |= limbs[i] >> (64 - bit);
  }
  return value;
}

// As PrimeField::montgomery_multiply(): a * (32 b) / 2^261. The empty assembly statements keep the
// order of the sums. The compiler's own needs more registers than there are, and 1.5 times as long.
template <class Params>
[[gnu::noinline]] Uint256 montgomery_multiply(const Uint256& a, const Uint256& b) {
  constexpr Short kModulus = split(Params::kModulus);
  constexpr std::uint64_t kInverse = negated_inverse(Params::kModulus[0]) & kMask;
  const Short x = split(a);
  Short t{};
#pragma GCC unroll 1
  for (const std::uint64_t y : split<kCount * kBits - 256>(b)) {
    const std::uint64_t low = t[0] + x[0] * y;
    const std::uint64_t quotient = low * kInverse & kMask;
#pragma GCC unroll 8
    for (std::size_t i = 1; i < kCount; ++i) {
      std::uint64_t sum = t[i] + x[i] * y;
      __asm__ volatile("" : "+r"(sum));
      sum += quotient * kModulus[i];
      __asm__ volatile("" : "+r"(sum));
      t[i - 1] = sum;
    }
    t[0] += (low + quotient * kModulus[0]) >> kBits;
  }
#pragma GCC unroll 8
  for (std::size_t i = 1; i < kCount; ++i) {
    t[i] += t[i - 1] >> kBits;
    t[i - 1] &= kMask;
  }
  return reduce_once(join(t), Params::kModulus);
}

}  // namespace zkp::prover::field::short_limbs
