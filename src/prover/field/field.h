#pragma once

#include <compare>
#include <span>
#include <string>
#include <string_view>

#include "base/bytes.h"
#include "base/random.h"
#include "base/result.h"
#include "prover/field/inverse.h"
#include "prover/field/limbs.h"
#include "prover/field/short_limbs.h"

// The two prime fields of BN254 (also called bn128 and alt_bn128):
//   Fr, the scalar field
//     r = 21888242871839275222246405745257275088548364400416034343698204186575808495617
//   Fq, the base field, of the curve's coordinates
//     q = 21888242871839275222246405745257275088696311157297823662689037894645226208583
// These functions take one element and run on any CPU. backend/kernels.h has functions for arrays.
// Not constant-time.
namespace zkp::prover::field {

struct FrParams {
  static constexpr const char* kName = "Fr";
  static constexpr Uint256 kModulus = {0x43e1f593f0000001, 0x2833e84879b97091, 0xb85045b68181585d,
                                       0x30644e72e131a029};
  static constexpr std::uint64_t kGenerator = 5;  // of the multiplicative group
  static constexpr std::size_t kTwoAdicity = 28;  // 2^28 divides r - 1
};

struct FqParams {
  static constexpr const char* kName = "Fq";
  static constexpr Uint256 kModulus = {0x3c208c16d87cfd47, 0x97816a916871ca8d, 0xb85045b68181585d,
                                       0x30644e72e131a029};
  static constexpr std::uint64_t kGenerator = 3;
  static constexpr std::size_t kTwoAdicity = 1;
};

// An element of the field with the modulus p = Params::kModulus.
// Representation: Montgomery form (value * 2^256 mod p), four 64-bit limbs, least significant
// first.
// Invariant: the stored integer is less than p, so equal elements have equal limbs.
template <class Params>
struct PrimeField {
  Uint256 limb{};

  static constexpr std::size_t kBytes = 32;
  static constexpr Uint256 kModulus = Params::kModulus;
  // The number of bits of p.
  static constexpr std::size_t kBits = [] {
    std::size_t bits = 256;
    while (!bit_of(Params::kModulus, bits - 1)) --bits;
    return bits;
  }();
  static constexpr std::uint64_t kInverse = negated_inverse(kModulus[0]);

  static constexpr Uint256 kR = power_of_two(256, kModulus);
  static constexpr Uint256 kRSquared = power_of_two(512, kModulus);

  static constexpr PrimeField zero() { return {}; }
  static constexpr PrimeField one() { return PrimeField{kR}; }
  static constexpr PrimeField from_u64(std::uint64_t value) {
    return from_standard({value, 0, 0, 0});
  }

  // From standard form, that is the integer itself. REQUIRES: value < p.
  static constexpr PrimeField from_standard(const Uint256& value) {
    return PrimeField{montgomery_multiply(value, kRSquared)};
  }
  // The integer itself, less than p.
  [[nodiscard]] constexpr Uint256 to_standard() const {
    return montgomery_multiply(limb, {1, 0, 0, 0});
  }

  // 32 bytes, little-endian, standard form. Error: invalid_argument if the number is not less than
  // p.
  static base::Result<PrimeField> from_bytes(std::span<const std::uint8_t, kBytes> bytes);
  void to_bytes(std::span<std::uint8_t, kBytes> out) const;

  // 1 to 78 decimal digits without leading zeros. Error: invalid_argument, also if the number is
  // not less than p.
  static base::Result<PrimeField> from_decimal(std::string_view text);
  [[nodiscard]] std::string to_decimal() const;

  // Uniformly distributed, by rejection sampling.
  static PrimeField random(base::Random& random);

  [[nodiscard]] constexpr bool is_zero() const {
    return (limb[0] | limb[1] | limb[2] | limb[3]) == 0;
  }
  [[nodiscard]] constexpr bool is_one() const { return *this == one(); }

  friend constexpr bool operator==(const PrimeField&, const PrimeField&) = default;

  friend constexpr PrimeField operator+(const PrimeField& a, const PrimeField& b) {
    Uint256 sum{};
    std::uint64_t carry = 0;
#pragma GCC unroll 4
    for (std::size_t i = 0; i < 4; ++i) sum[i] = add_carry(a.limb[i], b.limb[i], carry);
    return PrimeField{reduce_once(sum, kModulus)};  // p < 2^254: no carry leaves limb 3
  }
  friend constexpr PrimeField operator-(const PrimeField& a, const PrimeField& b) {
    Uint256 difference{};
    std::uint64_t borrow = 0;
#pragma GCC unroll 4
    for (std::size_t i = 0; i < 4; ++i) {
      difference[i] = subtract_borrow(a.limb[i], b.limb[i], borrow);
    }
    const std::uint64_t mask = std::uint64_t{0} - borrow;
    std::uint64_t carry = 0;
#pragma GCC unroll 4
    for (std::size_t i = 0; i < 4; ++i) {
      difference[i] = add_carry(difference[i], kModulus[i] & mask, carry);
    }
    return PrimeField{difference};
  }
  friend constexpr PrimeField operator-(const PrimeField& a) { return zero() - a; }
  // Always inlined, because a call would return the result through memory.
  [[gnu::always_inline]] friend constexpr PrimeField operator*(const PrimeField& a,
                                                               const PrimeField& b) {
    return PrimeField{montgomery_multiply(a.limb, b.limb)};
  }
  constexpr PrimeField& operator+=(const PrimeField& other) { return *this = *this + other; }
  constexpr PrimeField& operator-=(const PrimeField& other) { return *this = *this - other; }
  [[gnu::always_inline]] constexpr PrimeField& operator*=(const PrimeField& other) {
    return *this = *this * other;
  }

  [[nodiscard]] constexpr PrimeField doubled() const { return *this + *this; }
  [[nodiscard, gnu::always_inline]] constexpr PrimeField squared() const { return *this * *this; }

  // Square and multiply, from the top bit. Variable time.
  [[nodiscard]] constexpr PrimeField power(const Uint256& exponent) const {
    std::size_t bits = 256;
    while (bits > 0 && !bit_of(exponent, bits - 1)) --bits;
    PrimeField result = one();
    for (std::size_t i = bits; i-- > 0;) {
      result = result.squared();
      if (bit_of(exponent, i)) result *= *this;
    }
    return result;
  }
  [[nodiscard]] constexpr PrimeField power(std::uint64_t exponent) const {
    return power(Uint256{exponent, 0, 0, 0});
  }

  // 1 / *this, and 0 for 0.
  [[nodiscard]] constexpr PrimeField inverse() const {
    return PrimeField{divide_modulo(kRSquared, limb, kModulus, kInverse)};
  }

  // a * b / 2^256 mod p, by the CIOS method (Koc, Acar, Kaliski 1996, section 5). The top limb of p
  // is less than 2^62, so the extra word of CIOS is always zero and left out (Botrel, gnark 2020).
  // The result is less than p.
  // REQUIRES: a < p. b is any 256-bit number.
  [[gnu::always_inline]] static constexpr Uint256 montgomery_multiply(const Uint256& a,
                                                                      const Uint256& b) {
#if defined(__wasm__)
    if (!std::is_constant_evaluated()) return short_limbs::montgomery_multiply<Params>(a, b);
#endif
    Uint256 t{};
#pragma GCC unroll 4
    for (std::size_t i = 0; i < 4; ++i) {
      const auto [row, row_top] = multiply_by_limb(a, b[i]);
      std::uint64_t carry = 0;
      for (std::size_t j = 0; j < 4; ++j) t[j] = add_carry(t[j], row[j], carry);
      const std::uint64_t top = row_top + carry;

      const auto [exact, exact_top] = multiply_by_limb(kModulus, t[0] * kInverse);
      carry = 0;
      add_carry(t[0], exact[0], carry);  // zero by construction
      for (std::size_t j = 1; j < 4; ++j) t[j - 1] = add_carry(t[j], exact[j], carry);
      t[3] = top + exact_top + carry;
    }
    return reduce_once(t, kModulus);
  }
};

using Fr = PrimeField<FrParams>;
using Fq = PrimeField<FqParams>;

// Replaces every element by its inverse, and leaves 0 as it is (Montgomery's trick: one inversion,
// and three multiplications per element). REQUIRES: scratch.size() >= values.size().
template <class Field>
void invert_batch(std::span<Field> values, std::span<Field> scratch) {
  ZKP_ASSERT(scratch.size() >= values.size());
  Field product = Field::one();
  for (std::size_t i = 0; i < values.size(); ++i) {
    scratch[i] = product;
    if (!values[i].is_zero()) product = product * values[i];
  }
  Field inverse = product.inverse();
  for (std::size_t i = values.size(); i-- > 0;) {
    if (values[i].is_zero()) continue;
    const Field value = values[i];
    values[i] = inverse * scratch[i];
    inverse = inverse * value;
  }
}

extern template struct PrimeField<FrParams>;
extern template struct PrimeField<FqParams>;

}  // namespace zkp::prover::field
