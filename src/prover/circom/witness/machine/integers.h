#pragma once

#include "prover/math/field/field.h"

// circom's operators that treat field elements as integers from 0 to r - 1, where r is the modulus.
namespace zkp::prover::circom::witness::inline ZKP_CURVE {

using math::Uint256;

inline constexpr unsigned kFieldBits = math::Fr::kBits;
static_assert(kFieldBits > 192 && kFieldBits <= 256, "circom stores an element in four limbs");

// Returns whether a < b, where numbers above r / 2 are negative: r - 1 stands for -1.
bool less_signed(const Uint256& a, const Uint256& b);
bool is_negative(const Uint256& a);

struct Division {
  Uint256 quotient{}, remainder{};
};
// Divides any two 256-bit numbers. REQUIRES: `b` is not 0.
Division divide(const Uint256& a, const Uint256& b);

// The bitwise operators and shifts keep the lower kFieldBits bits and reduce them modulo r.
Uint256 bit_or(const Uint256& a, const Uint256& b);
Uint256 bit_xor(const Uint256& a, const Uint256& b);
Uint256 bit_not(const Uint256& a);
Uint256 bit_and(const Uint256& a, const Uint256& b);
// REQUIRES: `count` is less than kFieldBits.
Uint256 shift_left(const Uint256& a, unsigned count);
Uint256 shift_right(const Uint256& a, unsigned count);
// Keeps the lower 256 bits.
Uint256 shift_left_unreduced(const Uint256& a, unsigned count);
// Shifts to the left, or to the right if is_negative(count). A shift by kFieldBits or more gives 0.
Uint256 shift(const Uint256& a, const Uint256& count);
// Returns -a modulo r.
Uint256 negative_of(const Uint256& a);
// Returns the field element that a signed integer stands for, in standard form.
inline Uint256 from_signed(std::int64_t value) {
  const auto bits = static_cast<std::uint64_t>(value);
  return value >= 0 ? Uint256{bits} : negative_of({0 - bits});
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
