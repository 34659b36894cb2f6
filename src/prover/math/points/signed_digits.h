#pragma once

#include <array>

#include "prover/math/field/limbs.h"

namespace zkp::prover::math {

// Returns the width-w non-adjacent form (NAF) of `value`, least significant digit first (Solinas
// 2000, algorithm 1). Digits are 0 or odd, between -2^(w-1) and 2^(w-1), and at most one of w
// consecutive digits is not 0. REQUIRES: the form has at most `Size` digits.
template <std::size_t Size, int Width = 2>
constexpr std::array<signed char, Size> non_adjacent_form(Wide value) {
  constexpr int kPeriod = 1 << Width;
  std::array<signed char, Size> digits{};
  for (std::size_t i = 0; value != 0; ++i, value >>= 1) {
    if ((value & 1) == 0) continue;
    const int residue = static_cast<int>(value % kPeriod);
    const int digit = residue < kPeriod / 2 ? residue : residue - kPeriod;
    digits.at(i) = static_cast<signed char>(digit);
    value -= static_cast<Wide>(digit);
  }
  return digits;
}

// Returns the bits of `value`, least significant first.
constexpr std::array<signed char, 64> binary_digits(std::uint64_t value) {
  std::array<signed char, 64> bits{};
  for (std::size_t i = 0; i < bits.size(); ++i) bits[i] = static_cast<signed char>(value >> i & 1);
  return bits;
}

}  // namespace zkp::prover::math
