#pragma once

#include "prover/math/field/prime_field.h"

// Inversion without any branch or address that depends on the element, by the division steps of
// Bernstein and Yang, "Fast constant-time gcd computation and modular inversion" (ePrint 2019/266).
namespace zkp::prover::math {

// Takes 62 division steps on the low bits of an odd f and of g, and returns the combinations that
// give the new f and g times 2^62. A step makes (delta, f, g) into (1 - delta, g, (g - f) / 2) if g
// is odd and delta is positive, and otherwise into (1 + delta, f, (g + (g mod 2) f) / 2).
inline std::array<Combination, 2> divide_62_times(std::uint64_t& delta, std::uint64_t f,
                                                  std::uint64_t g) {
  // Each number is followed by the factors of the original f and g in it.
  Limbs<3> of_f = {f, 1, 0}, of_g = {g, 0, 1};
  for (int step = 0; step < 62; ++step) {
    const std::uint64_t is_odd = opaque(0 - (of_g[0] & 1));
    const std::uint64_t is_positive = opaque(0 - ((0 - delta) >> 63));
    const std::uint64_t swaps = is_odd & is_positive;
#pragma GCC unroll 3
    for (std::size_t i = 0; i < 3; ++i) {
      of_g[i] += ((of_f[i] ^ is_positive) - is_positive) & is_odd;
      of_f[i] += of_g[i] & swaps;
    }
    delta = (delta ^ swaps) - swaps + 1;
    of_g[0] >>= 1;
    of_f[1] <<= 1;
    of_f[2] <<= 1;
  }
  return {{{static_cast<std::int64_t>(of_f[1]), static_cast<std::int64_t>(of_f[2])},
           {static_cast<std::int64_t>(of_g[1]), static_cast<std::int64_t>(of_g[2])}}};
}

// Returns 1 / value, or 0 for 0.
// Loop invariant: f R^2 = u * value.limb and g R^2 = v * value.limb (mod p).
template <class Params>
[[gnu::noinline]] PrimeField<Params> constant_time_inverse(const PrimeField<Params>& value) {
  using Field = PrimeField<Params>;
  using Signed = SignedLimbs<Field::kWords>;
  // By the paper's theorem 11.2, g is 0 after this many steps, and f is then 1 or -1.
  constexpr std::size_t kSteps = (49 * Field::kBits + 57) / 17, kRounds = (kSteps + 61) / 62;
  constexpr std::int64_t kBound = 16;
  static_assert(1 + kRounds / 2 < kBound, "each round adds at most p / 2 to |u| and |v|");
  const Signed p = Signed::from(Field::kModulus);
  Signed f = p, g = Signed::from(value.limb), u, v = Signed::from(Field::kRSquared);
  std::uint64_t delta = 1;
  for (std::size_t round = 0; round < kRounds; ++round) {
    const auto [for_f, for_g] = divide_62_times(delta, static_cast<std::uint64_t>(f.limb[0]),
                                                static_cast<std::uint64_t>(g.limb[0]));
    const Signed next_f = combine(for_f, f, g, 0, p);
    g = combine(for_g, f, g, 0, p);
    f = next_f;
    const Signed next_u = combine_modulo(for_f, u, v, p, Field::kInverse);
    v = combine_modulo(for_g, u, v, p, Field::kInverse);
    u = next_u;
  }
  const auto sign_bit = [](const Signed& number) {
    return static_cast<std::int64_t>(opaque(static_cast<std::uint64_t>(number.limb.back()) >> 63));
  };
  u = Signed{}.plus(1 - 2 * sign_bit(f), u);
  // Each turn halves the bound on |u|.
  for (std::int64_t times = kBound / 2; times > 0; times /= 2) {
    u = u.plus((2 * sign_bit(u) - 1) * times, p);
  }
  return Field{u.plus(sign_bit(u), p).to_limbs()};
}

}  // namespace zkp::prover::math
