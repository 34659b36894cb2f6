#pragma once

#include "prover/field/field.h"

// These functions give tests factors that cause extreme intermediate values in a multiplication
// with 52-bit limbs (lanes.h) or with signed limbs (signed_limbs.h).
namespace zkp::prover::backend {

// Bit i of `pattern` says whether limb i of the element times 2^shift has only ones or only zeros.
// The upper bits are cleared if the element would not be reduced.
template <class Field>
Field with_extreme_limbs(unsigned pattern, std::size_t shift) {
  Field element{};
  for (std::size_t bit = 0; bit < Field::kBits; ++bit) {
    const std::uint64_t value = pattern >> ((bit + shift) / 52) & 1;
    element.limb[bit / 64] |= value << (bit % 64);
  }
  if (!field::less_than(element.limb, Field::kModulus)) element.limb[3] &= 0x2fffffffffffffff;
  return element;
}

// Each pair of bits in `pattern` chooses a digit of 51 bits: 0, 2^50 - 1, 2^50 or 2^51 - 1. The two
// in the middle become the largest signed limbs. The top digit is 0, or 1 less than that of p.
template <class Field>
Field with_extreme_digits(unsigned pattern) {
  constexpr std::size_t kTopDigit = 4 * 51;
  Field element{};
  if ((pattern >> 8 & 1) != 0) element.limb[3] = ((Field::kModulus[3] >> 12) - 1) << 12;
  for (std::size_t bit = 0; bit < kTopDigit; ++bit) {
    const std::uint64_t value = pattern >> (bit / 51 * 2 + (bit % 51 == 50 ? 1 : 0)) & 1;
    element.limb[bit / 64] |= value << (bit % 64);
  }
  return element;
}

// Returns a * b mod 2^256.
inline field::Uint256 lower_half(const field::Uint256& a, const field::Uint256& b) {
  field::Uint256 product{};
  for (std::size_t i = 0; i < 4; ++i) {
    std::uint64_t carry = 0;
    for (std::size_t j = 0; i + j < 4; ++j) {
      product[i + j] = field::multiply_add(product[i + j], a[i], b[j], carry);
    }
  }
  return product;
}

// Returns an element b such that the integers a * b and `product` agree in their lower 252 bits,
// which are the bits that a reduction starts with. REQUIRES: a is odd.
template <class Field>
Field other_factor(const Field& a, const field::Uint256& product) {
  field::Uint256 inverse = {1, 0, 0, 0};  // Newton's iteration finds a^-1 mod 2^256.
  for (int i = 0; i < 8; ++i) {
    field::Uint256 two_minus_product = {2, 0, 0, 0};
    const field::Uint256 identity = lower_half(a.limb, inverse);
    std::uint64_t borrow = 0;
    for (std::size_t j = 0; j < 4; ++j) {
      two_minus_product[j] = field::subtract_borrow(two_minus_product[j], identity[j], borrow);
    }
    inverse = lower_half(inverse, two_minus_product);
  }
  Field b{lower_half(product, inverse)};
  b.limb[3] &= 0x0fffffffffffffff;
  return b;
}

// Returns `element` if it is odd, and another odd element otherwise.
template <class Field>
Field make_odd(const Field& element) {
  if (element.limb[0] % 2 != 0) return element;
  return element.is_zero() ? Field{{1, 0, 0, 0}} : -element;
}

}  // namespace zkp::prover::backend
