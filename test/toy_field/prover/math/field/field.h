#pragma once

#include "prover/math/field/limbs.h"

// Replaces the scalar field for the checker of circuits with one so small that a test can list all witnesses.
namespace zkp::prover::math::inline ZKP_CURVE {

struct Fr {
  static constexpr std::uint64_t kPrime = 13;
  static constexpr Uint256 kModulus{kPrime};
  std::uint64_t value = 0;

  static constexpr Fr one() { return {1}; }
  static constexpr Fr from_u64(std::uint64_t number) { return {number % kPrime}; }
  static constexpr Fr from_standard(const Uint256& number) { return {number[0]}; }
  [[nodiscard]] constexpr Uint256 to_standard() const { return {value}; }
  [[nodiscard]] constexpr bool is_zero() const { return value == 0; }
  [[nodiscard]] constexpr bool is_one() const { return value == 1; }

  friend constexpr bool operator==(Fr, Fr) = default;
  friend constexpr Fr operator+(Fr a, Fr b) { return from_u64(a.value + b.value); }
  friend constexpr Fr operator-(Fr a, Fr b) { return from_u64(a.value + kPrime - b.value); }
  friend constexpr Fr operator-(Fr a) { return Fr() - a; }
  friend constexpr Fr operator*(Fr a, Fr b) { return from_u64(a.value * b.value); }
  constexpr Fr& operator+=(Fr other) { return *this = *this + other; }
  constexpr Fr& operator-=(Fr other) { return *this = *this - other; }
  constexpr Fr& operator*=(Fr other) { return *this = *this * other; }

  [[nodiscard]] constexpr Fr doubled() const { return *this + *this; }
  [[nodiscard]] constexpr Fr squared() const { return *this * *this; }
  [[nodiscard]] constexpr Fr power(std::uint64_t exponent) const {
    return exponent == 0 ? one() : *this * power(exponent - 1);
  }
  [[nodiscard]] constexpr Fr power(const Uint256& exponent) const { return power(exponent[0]); }
  [[nodiscard]] constexpr Fr inverse() const { return power(kPrime - 2); }
};

}  // namespace zkp::prover::math::inline ZKP_CURVE
