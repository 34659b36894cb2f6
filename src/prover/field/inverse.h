#pragma once

#include <bit>

#include "prover/field/limbs.h"

// Division modulo an odd prime, by the binary GCD algorithm of Pornin, "Optimized Binary GCD for
// Modular Inversion" (ePrint 2020/972), algorithm 2. It decides 62 halving steps on one-word
// approximations of the numbers, and then applies them to the whole numbers at once. Pornin packs
// the low and the high end of a number into one word, which is enough for 31 steps; here each end
// has its own word. Variable time.
namespace zkp::prover::field {

__extension__ using SignedWide = __int128;

// The integer sum of limb[i] * 2^(62 i). Limbs 0 to 3 are in [0, 2^62); the last one has the sign.
struct SignedLimbs {
  std::array<std::int64_t, 5> limb{};

  static constexpr std::int64_t kMask = (std::int64_t{1} << 62) - 1;

  static constexpr SignedLimbs from(const Uint256& value) {
    SignedLimbs result;
    std::uint64_t below = 0;
    for (std::size_t i = 0; i < 4; ++i) {
      result.limb[i] = static_cast<std::int64_t>(value[i] << (2 * i) | below) & kMask;
      below = value[i] >> (62 - 2 * i);
    }
    result.limb[4] = static_cast<std::int64_t>(below);
    return result;
  }
  // REQUIRES: 0 <= *this < 2^256.
  [[nodiscard]] constexpr Uint256 to_limbs() const {
    Uint256 result{};
    for (std::size_t i = 0; i < 4; ++i) {
      result[i] = static_cast<std::uint64_t>(limb[i]) >> (2 * i) |
                  static_cast<std::uint64_t>(limb[i + 1]) << (62 - 2 * i);
    }
    return result;
  }

  [[nodiscard]] constexpr bool is_zero() const {
    return (limb[0] | limb[1] | limb[2] | limb[3] | limb[4]) == 0;
  }
  [[nodiscard]] constexpr bool is_negative() const { return limb[4] < 0; }

  // *this + factor * other
  [[nodiscard]] constexpr SignedLimbs plus(std::int64_t factor, const SignedLimbs& other) const {
    SignedLimbs result;
    SignedWide sum = 0;
    for (std::size_t i = 0; i < 5; ++i) {
      sum += limb[i] + SignedWide{factor} * other.limb[i];
      result.limb[i] = static_cast<std::int64_t>(sum) & kMask;
      if (i < 4) sum >>= 62;
    }
    result.limb[4] = static_cast<std::int64_t>(sum);
    return result;
  }
};

// The linear combination a * of_a + b * of_b, the effect of 62 steps on one number of a pair (a,
// b).
// Invariant: |of_a| + |of_b| <= 2^62.
struct Combination {
  std::int64_t of_a, of_b;
};

// (a * c.of_a + b * c.of_b + modulus * factor) / 2^62. REQUIRES: the division is exact.
[[gnu::always_inline]] constexpr SignedLimbs combine(const Combination& c, const SignedLimbs& a,
                                                     const SignedLimbs& b, std::int64_t factor,
                                                     const SignedLimbs& modulus) {
  SignedLimbs result;
  SignedWide sum = 0;
  for (std::size_t i = 0; i < 5; ++i) {
    sum += SignedWide{c.of_a} * a.limb[i] + SignedWide{c.of_b} * b.limb[i] +
           SignedWide{factor} * modulus.limb[i];
    if (i > 0) result.limb[i - 1] = static_cast<std::int64_t>(sum) & SignedLimbs::kMask;
    sum >>= 62;
  }
  result.limb[4] = static_cast<std::int64_t>(sum);
  return result;
}

// combine() with the factor in [-2^61, 2^61) that makes the division exact. It adds at most half of
// the modulus.
constexpr SignedLimbs combine_modulo(const Combination& c, const SignedLimbs& a,
                                     const SignedLimbs& b, const SignedLimbs& modulus,
                                     std::uint64_t negated_inverse) {
  const std::uint64_t lowest =
      static_cast<std::uint64_t>(c.of_a * SignedWide{a.limb[0]} + c.of_b * SignedWide{b.limb[0]});
  const auto factor = static_cast<std::int64_t>(lowest * negated_inverse << 2) >> 2;
  return combine(c, a, b, factor, modulus);
}

// Approximations of a pair of numbers: the lowest 62 bits of each, and the 62 bits from the top bit
// of the larger one down.
struct Ends {
  std::uint64_t a_low, a_high, b_low, b_high;

  // REQUIRES: a >= 0, b > 0.
  static constexpr Ends of(const SignedLimbs& a, const SignedLimbs& b) {
    std::size_t top = 4;
    while (top > 0 && (a.limb[top] | b.limb[top]) == 0) --top;
    Ends ends{};
    ends.a_low = static_cast<std::uint64_t>(a.limb[0]);
    ends.b_low = static_cast<std::uint64_t>(b.limb[0]);
    ends.a_high = static_cast<std::uint64_t>(a.limb[top]);
    ends.b_high = static_cast<std::uint64_t>(b.limb[top]);
    if (top == 0) return ends;
    const auto bits = static_cast<int>(std::bit_width(ends.a_high | ends.b_high));
    ends.a_high = ends.a_high << (62 - bits) | static_cast<std::uint64_t>(a.limb[top - 1]) >> bits;
    ends.b_high = ends.b_high << (62 - bits) | static_cast<std::uint64_t>(b.limb[top - 1]) >> bits;
    return ends;
  }
};

// 62 halving steps: a <- a / 2 if a is even, else (a, b) <- (|a - b|, min(a, b)).
// `for_a` and `for_b` become the combinations that give the new pair times 2^62. REQUIRES: b is
// odd.
// Only the high ends are compared. If these are equal, the wrong number may count as the smaller
// one, and the new a can be small and negative.
constexpr void halve_62_times(Ends ends, Combination& for_a, Combination& for_b) {
  auto [a_low, a_high, b_low, b_high] = ends;
  std::int64_t a_of_a = 1, a_of_b = 0, b_of_a = 0, b_of_b = 1;
  int left = 62;
  for (int zeros = std::countr_zero(a_low); zeros < left;) {
    left -= zeros;
    a_low >>= zeros;
    a_high >>= zeros;
    b_of_a <<= zeros;
    b_of_b <<= zeros;

    const bool less = a_high < b_high;
    const std::uint64_t difference = a_low - b_low;
    zeros = std::countr_zero(difference);  // also of b - a
    b_low = less ? a_low : b_low;
    a_low = less ? 0 - difference : difference;
    const std::uint64_t larger = less ? b_high : a_high;
    b_high = less ? a_high : b_high;
    a_high = larger - b_high;
    const std::int64_t larger_of_a = less ? b_of_a : a_of_a;
    const std::int64_t larger_of_b = less ? b_of_b : a_of_b;
    b_of_a = less ? a_of_a : b_of_a;
    b_of_b = less ? a_of_b : b_of_b;
    a_of_a = larger_of_a - b_of_a;
    a_of_b = larger_of_b - b_of_b;
  }
  for_a = {a_of_a, a_of_b};
  for_b = {b_of_a << left, b_of_b << left};
}

// dividend / divisor mod modulus, and 0 if the divisor is 0. `negated_inverse` is -modulus^-1 mod
// 2^64.
// REQUIRES: dividend, divisor < modulus < 2^255, and the modulus is an odd prime.
//
// Loop invariant: a * dividend = u * divisor and b * dividend = v * divisor (mod modulus),
// gcd(a, b) = 1, and b is odd.
// Each round shortens a and b by 62 bits in total, or by about 56 after a wrong comparison, since
// both numbers have then lost almost all bits of their high ends. So ten rounds are enough, and |u|
// and |v| stay below 6 * modulus.
constexpr Uint256 divide_modulo(const Uint256& dividend, const Uint256& divisor,
                                const Uint256& modulus, std::uint64_t negated_inverse) {
  const SignedLimbs p = SignedLimbs::from(modulus);
  SignedLimbs a = SignedLimbs::from(divisor);
  SignedLimbs b = p;
  SignedLimbs u = SignedLimbs::from(dividend);
  SignedLimbs v;
  while (!a.is_zero()) {
    Combination for_a{};
    Combination for_b{};
    halve_62_times(Ends::of(a, b), for_a, for_b);
    const auto positive = [&](Combination& c) {
      const SignedLimbs next = combine(c, a, b, 0, p);
      if (!next.is_negative()) return next;
      c = {-c.of_a, -c.of_b};
      return SignedLimbs{}.plus(-1, next);
    };
    const SignedLimbs next_a = positive(for_a);
    b = positive(for_b);
    a = next_a;
    const SignedLimbs next_u = combine_modulo(for_a, u, v, p, negated_inverse);
    v = combine_modulo(for_b, u, v, p, negated_inverse);
    u = next_u;
  }
  while (v.is_negative()) v = v.plus(1, p);
  for (SignedLimbs less = v.plus(-1, p); !less.is_negative(); less = v.plus(-1, p)) v = less;
  return v.to_limbs();
}

}  // namespace zkp::prover::field
