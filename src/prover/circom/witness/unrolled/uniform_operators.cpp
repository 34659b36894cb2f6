#include "prover/circom/witness/unrolled/uniform_operators.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {

// This is long division in base 2. The bits of the quotient enter `bits` as those of a leave it.
Division uniform_divide(const Uint256& a, const Uint256& b) {
  Uint256 bits = a, rest{};
  for (int step = 0; step < 256; ++step) {
    std::uint64_t carry = 0, borrow = 0;
    for (std::uint64_t& limb : bits) limb = math::add_carry(limb, limb, carry);
    for (std::uint64_t& limb : rest) limb = math::add_carry(limb, limb, carry);
    Uint256 less{};
    for (std::size_t i = 0; i < 4; ++i) less[i] = math::subtract_borrow(rest[i], b[i], borrow);
    rest = math::select(borrow != 0, rest, less);
    bits[0] |= 1 - borrow;
  }
  const bool is_by_zero = math::Fr{b}.is_zero();
  return {math::select(is_by_zero, {}, bits), math::select(is_by_zero, {}, rest)};
}

math::Fr uniform_power(const math::Fr& base, const Uint256& exponent) {
  math::Fr result = math::Fr::one();
  for (std::size_t i = kFieldBits; i-- > 0;) {
    result = result.squared();
    result.limb = math::select(math::bit_of(exponent, i), (result * base).limb, result.limb);
  }
  return result;
}

// Shifts both ways by each power of two, and keeps the results that the count asks for.
Uint256 uniform_shift(const Uint256& a, const Uint256& count) {
  const bool to_right = is_negative(count);
  const Uint256 distance = math::select(to_right, negative_of(count), count);
  Uint256 left = a, right = a;
  for (unsigned bit = 0; bit < 8; ++bit) {
    const bool is_set = math::bit_of(distance, bit);
    left = math::select(is_set, shift_left_unreduced(left, 1U << bit), left);
    right = math::select(is_set, shift_right(right, 1U << bit), right);
  }
  return math::select(math::less_than(distance, {kFieldBits}),
                      math::select(to_right, right, shift_left(left, 0)), {});
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
