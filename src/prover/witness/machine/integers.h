#pragma once

#include "prover/field/field.h"

// circom's operators that treat field elements as integers from 0 to r - 1.
namespace zkp::prover::witness {

using field::Uint256;

inline constexpr unsigned kFieldBits = field::Fr::kBits;
static_assert(kFieldBits > 192 && kFieldBits <= 256, "circom stores an element in four limbs");

// a < b, where numbers above r / 2 stand for negative ones: r - 1 is -1.
bool less_signed(const Uint256& a, const Uint256& b);
// Whether a number stands for a negative one.
bool is_negative(const Uint256& a);

struct Division {
  Uint256 quotient{}, remainder{};
};
// REQUIRES: b != 0. Any 256-bit numbers.
Division divide(const Uint256& a, const Uint256& b);

// The lower 254 bits of the result, modulo r.
Uint256 bit_or(const Uint256& a, const Uint256& b);
Uint256 bit_xor(const Uint256& a, const Uint256& b);
Uint256 bit_not(const Uint256& a);
Uint256 bit_and(const Uint256& a, const Uint256& b);
// REQUIRES: count < 254.
Uint256 shift_left(const Uint256& a, unsigned count);
Uint256 shift_right(const Uint256& a, unsigned count);
// Shifts to the left by a signed number of bits: 254 bits or more give 0.
Uint256 shift(const Uint256& a, const Uint256& count);
// r - a, and 0 for 0.
Uint256 negative_of(const Uint256& a);
// Returns the field element that a signed integer stands for, in standard form.
inline Uint256 from_signed(std::int64_t value) {
  const auto bits = static_cast<std::uint64_t>(value);
  return value >= 0 ? Uint256{bits} : negative_of({0 - bits});
}

}  // namespace zkp::prover::witness
