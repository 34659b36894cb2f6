#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <type_traits>

// Arithmetic on unsigned integers of a fixed number of 64-bit words, which are called limbs.
namespace zkp::prover::math {

// The least significant limb comes first.
template <std::size_t N>
using Limbs = std::array<std::uint64_t, N>;

// The type of scalars and of the values of a witness, on every curve.
using Uint256 = Limbs<4>;

__extension__ using Wide = unsigned __int128;

// Returns the word, but hides its value from the optimizer, which could otherwise turn a selection
// by a mask into a branch.
[[gnu::always_inline]] constexpr std::uint64_t opaque(std::uint64_t word) {
#if !defined(__wasm__)
  if (!std::is_constant_evaluated()) __asm__("" : "+r"(word));
#endif
  return word;
}

// Returns `condition ? a : b` without a branch.
template <std::size_t N>
[[gnu::always_inline]] constexpr Limbs<N> select(bool condition, const Limbs<N>& a, Limbs<N> b) {
  const std::uint64_t mask = opaque(std::uint64_t{0} - static_cast<std::uint64_t>(condition));
#pragma GCC unroll 8
  for (std::size_t i = 0; i < N; ++i) b[i] ^= (a[i] ^ b[i]) & mask;
  return b;
}

// Returns a + b + carry. `carry` is 0 or 1, and becomes the carry out. Compilers turn this into
// one adc instruction.
[[gnu::always_inline]] constexpr std::uint64_t add_carry(std::uint64_t a, std::uint64_t b,
                                                         std::uint64_t& carry) {
  const std::uint64_t partial = a + b;
  const std::uint64_t sum = partial + carry;
  carry = static_cast<std::uint64_t>(partial < a) | static_cast<std::uint64_t>(sum < partial);
  return sum;
}

// Returns a - b - borrow. `borrow` is 0 or 1, and becomes the borrow out. Compilers turn this into
// one sbb instruction.
[[gnu::always_inline]] constexpr std::uint64_t subtract_borrow(std::uint64_t a, std::uint64_t b,
                                                               std::uint64_t& borrow) {
  const std::uint64_t partial = a - b;
  const std::uint64_t difference = partial - borrow;
  borrow = static_cast<std::uint64_t>(a < b) | static_cast<std::uint64_t>(partial < borrow);
  return difference;
}

// Returns the lower 64 bits of sum + a * b + carry. `carry` becomes the upper 64 bits.
constexpr std::uint64_t multiply_add(std::uint64_t sum, std::uint64_t a, std::uint64_t b,
                                     std::uint64_t& carry) {
  const Wide wide = Wide{a} * b + sum + carry;
  carry = static_cast<std::uint64_t>(wide >> 64);
  return static_cast<std::uint64_t>(wide);
}

// The product of an integer and one limb.
template <std::size_t N>
struct LimbProduct {
  Limbs<N> limb;
  std::uint64_t top;
};
template <std::size_t N>
[[gnu::always_inline]] constexpr LimbProduct<N> multiply_by_limb(const Limbs<N>& a,
                                                                 std::uint64_t factor) {
  LimbProduct<N> row{};
  std::uint64_t carry = 0;
  std::uint64_t high = 0;
  for (std::size_t i = 0; i < N; ++i) {
    const Wide wide = Wide{a[i]} * factor;
    row.limb[i] = add_carry(static_cast<std::uint64_t>(wide), high, carry);
    high = static_cast<std::uint64_t>(wide >> 64);
  }
  row.top = high + carry;
  return row;
}

// Returns the value mod 2^(64 M), in M limbs.
template <std::size_t M, std::size_t N>
constexpr Limbs<M> resized(const Limbs<N>& value) {
  Limbs<M> result{};
  std::copy_n(value.begin(), std::min(M, N), result.begin());
  return result;
}

// Returns value / divisor, rounded down.
template <std::size_t N>
constexpr Limbs<N> divided_by(Limbs<N> value, std::uint64_t divisor) {
  Wide remainder = 0;
  for (std::size_t i = N; i-- > 0;) {
    const Wide dividend = remainder << 64 | value[i];
    value[i] = static_cast<std::uint64_t>(dividend / divisor);
    remainder = dividend % divisor;
  }
  return value;
}

template <std::size_t N>
constexpr bool less_than(const Limbs<N>& a, const Limbs<N>& b) {
  std::uint64_t borrow = 0;
#pragma GCC unroll 8
  for (std::size_t i = 0; i < N; ++i) subtract_borrow(a[i], b[i], borrow);
  return borrow != 0;
}

// Returns value - modulus if that is not negative, and otherwise the value.
template <std::size_t N>
[[gnu::always_inline]] constexpr Limbs<N> reduce_once(const Limbs<N>& value,
                                                      const Limbs<N>& modulus) {
  Limbs<N> reduced = value;
  // Four limbs get assembly. Compilers turn the code at the end into branches, which are
  // mispredicted half of the time, or on ARM64 into twice as many instructions.
#if defined(__x86_64__)
  if constexpr (N == 4) {
    if (!std::is_constant_evaluated()) {
      __asm__(
          "subq %[m0], %[r0]\n\t"
          "sbbq %[m1], %[r1]\n\t"
          "sbbq %[m2], %[r2]\n\t"
          "sbbq %[m3], %[r3]\n\t"
          "cmovcq %[v0], %[r0]\n\t"
          "cmovcq %[v1], %[r1]\n\t"
          "cmovcq %[v2], %[r2]\n\t"
          "cmovcq %[v3], %[r3]\n\t"
          : [r0] "+&r"(reduced[0]), [r1] "+&r"(reduced[1]), [r2] "+&r"(reduced[2]),
            [r3] "+&r"(reduced[3])
          : [v0] "r"(value[0]), [v1] "r"(value[1]), [v2] "r"(value[2]), [v3] "r"(value[3]),
            [m0] "r"(modulus[0]), [m1] "r"(modulus[1]), [m2] "r"(modulus[2]), [m3] "r"(modulus[3])
          : "cc");
      return reduced;
    }
  }
#elif defined(__aarch64__)
  if constexpr (N == 4) {
    if (!std::is_constant_evaluated()) {
      __asm__(
          "subs %[r0], %[v0], %[m0]\n\t"
          "sbcs %[r1], %[v1], %[m1]\n\t"
          "sbcs %[r2], %[v2], %[m2]\n\t"
          "sbcs %[r3], %[v3], %[m3]\n\t"
          "csel %[r0], %[v0], %[r0], cc\n\t"
          "csel %[r1], %[v1], %[r1], cc\n\t"
          "csel %[r2], %[v2], %[r2], cc\n\t"
          "csel %[r3], %[v3], %[r3], cc\n\t"
          : [r0] "=&r"(reduced[0]), [r1] "=&r"(reduced[1]), [r2] "=&r"(reduced[2]),
            [r3] "=&r"(reduced[3])
          : [v0] "r"(value[0]), [v1] "r"(value[1]), [v2] "r"(value[2]), [v3] "r"(value[3]),
            [m0] "r"(modulus[0]), [m1] "r"(modulus[1]), [m2] "r"(modulus[2]), [m3] "r"(modulus[3])
          : "cc");
      return reduced;
    }
  }
#endif
  std::uint64_t borrow = 0;
#pragma GCC unroll 8
  for (std::size_t i = 0; i < N; ++i) reduced[i] = subtract_borrow(value[i], modulus[i], borrow);
  const std::uint64_t keep = opaque(std::uint64_t{0} - borrow);
#pragma GCC unroll 8
  for (std::size_t i = 0; i < N; ++i) reduced[i] ^= (reduced[i] ^ value[i]) & keep;
  return reduced;
}

// Returns -1 / odd mod 2^64. Each step of Newton's iteration doubles the number of correct bits.
constexpr std::uint64_t negated_inverse(std::uint64_t odd) {
  std::uint64_t inverse = 1;
  for (int i = 0; i < 6; ++i) inverse *= 2 - odd * inverse;
  return ~inverse + 1;
}

template <std::size_t N>
constexpr std::size_t bit_length(const Limbs<N>& value) {
  for (std::size_t i = N; i-- > 0;) {
    if (value[i] != 0) return 64 * i + static_cast<std::size_t>(std::bit_width(value[i]));
  }
  return 0;
}

// Returns the bit of weight 2^index. REQUIRES: index < 64 N.
template <std::size_t N>
constexpr bool bit_of(const Limbs<N>& value, std::size_t index) {
  return ((value[index / 64] >> (index % 64)) & 1) != 0;
}

// Returns a * b / 2^(64 N) mod modulus, fully reduced, by the CIOS method (Koc, Acar, Kaliski
// 1996). Since the top bit of the modulus is 0, the method's extra word is always 0 and is left out
// (Botrel, gnark 2020).
// REQUIRES: a < modulus, and inverse = negated_inverse(modulus[0]). b may be any integer.
template <std::size_t N>
[[gnu::always_inline]] constexpr Limbs<N> montgomery_product(const Limbs<N>& a, const Limbs<N>& b,
                                                             const Limbs<N>& modulus,
                                                             std::uint64_t inverse) {
  Limbs<N> t{};
#pragma GCC unroll 8
  for (std::size_t i = 0; i < N; ++i) {
    const auto [row, row_top] = multiply_by_limb(a, b[i]);
    std::uint64_t carry = 0;
    for (std::size_t j = 0; j < N; ++j) t[j] = add_carry(t[j], row[j], carry);
    const std::uint64_t top = row_top + carry;

    const auto [exact, exact_top] = multiply_by_limb(modulus, t[0] * inverse);
    carry = 0;
    add_carry(t[0], exact[0], carry);  // This limb is 0 by construction.
    for (std::size_t j = 1; j < N; ++j) t[j - 1] = add_carry(t[j], exact[j], carry);
    t[N - 1] = top + exact_top + carry;
  }
  return reduce_once(t, modulus);
}

// Returns 2^exponent mod modulus. REQUIRES: the modulus is odd, and its top bit is 0.
template <std::size_t N>
constexpr Limbs<N> power_of_two(std::size_t exponent, const Limbs<N>& modulus) {
  // The compiler evaluates this in each file, so a large power comes from a square, and the
  // doubling starts at the largest power that needs no reduction.
  if (exponent > 65 * N && exponent % 2 == 0) {
    const Limbs<N> root = power_of_two(exponent / 2 + 32 * N, modulus);
    return montgomery_product(root, root, modulus, negated_inverse(modulus[0]));
  }
  const std::size_t start = std::min(exponent, bit_length(modulus) - 1);
  Limbs<N> value{};
  value[start / 64] = std::uint64_t{1} << start % 64;
  for (std::size_t i = start; i < exponent; ++i) {
    std::uint64_t carry = 0;
    for (std::uint64_t& word : value) word = add_carry(word, word, carry);
    value = reduce_once(value, modulus);
  }
  return value;
}

}  // namespace zkp::prover::math
