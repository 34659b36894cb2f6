#pragma once

#include <span>
#include <string>
#include <string_view>

#include "base/bytes.h"
#include "base/random.h"
#include "prover/math/field/decimal.h"
#include "prover/math/field/inverse.h"
#include "prover/math/field/limbs.h"
#include "prover/math/field/short_limbs.h"

namespace zkp::prover::math {

// An element of the field of integers modulo the odd prime p = Params::kModulus, which may have any
// number N of limbs. Params::kName names the field in messages.
//
// Representation: Montgomery form, which is value * R mod p for R = 2^(64 N). "Standard form" means
// the value itself.
// Invariant: The stored integer is less than p, so equal elements have equal limbs.
//
// These functions work on one element and run on any CPU; kernels/tables.h has faster ones for
// arrays. Sums, differences, products and the conversions between the two forms run in constant
// time. Comparisons, inverse() and random() do not, and the time of power() shows its exponent.
template <class Params>
struct PrimeField {
  static constexpr std::size_t kWords = std::size(Params::kModulus);
  using Integer = Limbs<kWords>;

  Integer limb{};

  static constexpr Integer kModulus = std::to_array(Params::kModulus);
  static constexpr std::size_t kBytes = 8 * kWords;
  static constexpr std::size_t kBits = bit_length(kModulus);
  static_assert(kBits > 64 * (kWords - 1) && kBits < 64 * kWords, "sums need one spare bit");
  static constexpr std::uint64_t kInverse = negated_inverse(kModulus[0]);
  static constexpr Integer kR = power_of_two(64 * kWords, kModulus);
  static constexpr Integer kRSquared = power_of_two(128 * kWords, kModulus);

  static constexpr PrimeField zero() { return {}; }
  static constexpr PrimeField one() { return PrimeField{kR}; }
  static constexpr PrimeField from_u64(std::uint64_t value) {
    return PrimeField{montgomery_multiply(kRSquared, {value})};
  }

  // REQUIRES: value < p.
  static constexpr PrimeField from_standard(const Integer& value) {
    return PrimeField{montgomery_multiply(value, kRSquared)};
  }
  [[nodiscard, gnu::noinline]] constexpr Integer to_standard() const {
    return multiply_limbs(limb, {1});
  }

  // Parses the standard form in little-endian order. A number that is not less than p gives
  // invalid_argument.
  static base::Result<PrimeField> from_bytes(std::span<const std::uint8_t, kBytes> bytes) {
    return from_unchecked(base::load_le<Integer>(bytes.data()));
  }
  void to_bytes(std::span<std::uint8_t, kBytes> out) const {
    base::store_le(out.data(), to_standard());
  }

  // Returns invalid_argument unless the text is a number less than p, without leading zeros.
  static base::Result<PrimeField> from_decimal(std::string_view text) {
    Integer value{};
    ZKP_CHECK(parse_decimal(text, Params::kName, value));
    return from_unchecked(value);
  }
  [[nodiscard]] std::string to_decimal() const {
    Integer value = to_standard();
    return decimal_text(value);
  }

  // Returns a uniformly distributed element, by rejection sampling.
  static PrimeField random(base::Random& random) {
    while (true) {
      std::array<std::uint8_t, kBytes> bytes;
      random.fill(bytes);
      auto value = base::load_le<Integer>(bytes.data());
      value.back() &= ~std::uint64_t{0} >> (64 * kWords - kBits);
      if (less_than(value, kModulus)) return from_standard(value);
    }
  }

  [[nodiscard]] constexpr bool is_zero() const {
    std::uint64_t bits = 0;
#pragma GCC unroll 8
    for (std::size_t i = 0; i < kWords; ++i) bits |= limb[i];
    return bits == 0;
  }
  [[nodiscard]] constexpr bool is_one() const { return *this == one(); }

  friend constexpr bool operator==(const PrimeField&, const PrimeField&) = default;

  friend constexpr PrimeField operator+(const PrimeField& a, const PrimeField& b) {
    Integer sum{};
    std::uint64_t carry = 0;
#pragma GCC unroll 8
    for (std::size_t i = 0; i < kWords; ++i) sum[i] = add_carry(a.limb[i], b.limb[i], carry);
    return PrimeField{reduce_once(sum, kModulus)};
  }
  friend constexpr PrimeField operator-(const PrimeField& a, const PrimeField& b) {
    Integer difference{};
    std::uint64_t borrow = 0;
#pragma GCC unroll 8
    for (std::size_t i = 0; i < kWords; ++i) {
      difference[i] = subtract_borrow(a.limb[i], b.limb[i], borrow);
    }
    const std::uint64_t mask = opaque(std::uint64_t{0} - borrow);
    std::uint64_t carry = 0;
#pragma GCC unroll 8
    for (std::size_t i = 0; i < kWords; ++i) {
      difference[i] = add_carry(difference[i], kModulus[i] & mask, carry);
    }
    return PrimeField{difference};
  }
  friend constexpr PrimeField operator-(const PrimeField& a) { return zero() - a; }
  friend constexpr PrimeField operator*(const PrimeField& a, const PrimeField& b) {
    return PrimeField{montgomery_multiply(a.limb, b.limb)};
  }
  constexpr PrimeField& operator+=(const PrimeField& other) { return *this = *this + other; }
  constexpr PrimeField& operator-=(const PrimeField& other) { return *this = *this - other; }
  constexpr PrimeField& operator*=(const PrimeField& other) { return *this = *this * other; }

  [[nodiscard]] constexpr PrimeField doubled() const { return *this + *this; }
  [[nodiscard]] constexpr PrimeField squared() const { return *this * *this; }

  [[nodiscard, gnu::noinline]] constexpr PrimeField power(const Integer& exponent) const {
    PrimeField result = one();
    for (std::size_t i = bit_length(exponent); i-- > 0;) {
      result = inline_product(result, result);
      if (bit_of(exponent, i)) result *= *this;
    }
    return result;
  }
  [[nodiscard]] constexpr PrimeField power(std::uint64_t exponent) const {
    return power(Integer{exponent});
  }

  // Returns 1 / *this, or 0 if the element is 0.
  [[nodiscard, gnu::noinline]] constexpr PrimeField inverse() const {
    return PrimeField{divide_modulo(kRSquared, limb, kModulus, kInverse)};
  }

  // Returns a * b / R mod p, fully reduced. REQUIRES: a < p. b may be any integer.
  [[gnu::noinline]] static constexpr Integer montgomery_multiply(const Integer& a,
                                                                 const Integer& b) {
    return multiply_limbs(a, b);
  }

  // Returns a * b like the operator, but without a call, which returns its result through memory.
  // Each use compiles about 270 instructions, so it is only for the innermost loops. With more than
  // four limbs, the call does not matter.
  [[gnu::always_inline]] friend constexpr PrimeField inline_product(const PrimeField& a,
                                                                    const PrimeField& b) {
    if constexpr (kWords > 4) return a * b;
    return PrimeField{multiply_limbs(a.limb, b.limb)};
  }

 private:
  [[gnu::always_inline]] static constexpr Integer multiply_limbs(const Integer& a,
                                                                 const Integer& b) {
#if defined(__wasm__)
    if (!std::is_constant_evaluated()) return short_limbs::montgomery_multiply<Params>(a, b);
#endif
    return montgomery_product(a, b, kModulus, kInverse);
  }

  static base::Result<PrimeField> from_unchecked(const Integer& value) {
    if (!less_than(value, kModulus)) return not_below_modulus(Params::kName);
    return from_standard(value);
  }
};

// Replaces every element by its inverse, and leaves 0 as it is. Montgomery's trick needs one
// inversion, and three multiplications for each element. REQUIRES: scratch.size() >= values.size().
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

}  // namespace zkp::prover::math
