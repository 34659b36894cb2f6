#pragma once

#include "prover/math/kernels/lanes/signed_constants.h"

// This header holds elements of Fq in signed limbs, as doubles, and converts them from and to
// words. It is for the FMA of x86. Callers must hold an ArithmeticMode(kToNearest).
//
// Bounds are in the unit U of signed_constants.h. Each operation is exact unless a comment says
// that it rounds. That depends on the limbs of p, and test/bounds proves it for each curve and
// reduced coordinates. Others give wrong results, but no address depends on a double, and the
// inversion always ends.
namespace zkp::prover::math::kernels::inline ZKP_CURVE {
namespace {

constexpr unsigned kToNearest = _MM_ROUND_NEAREST;

ZKP_LANES Doubles operator-(Doubles a) { return a * all(-1); }

// All doubles within kRoom / 2 * U^2 of this one are multiples of kRadix, so sums with it round to those.
constexpr double kRounder = 0x1.8p52 * kRadix;
// Rounds to the nearest multiple of kRadix.
ZKP_LANES Doubles whole_part(Doubles a) { return a + all(kRounder) - all(kRounder); }
// Returns limb + whole / kRadix.
ZKP_LANES Doubles with_carry(Doubles limb, Doubles whole) {
  return fused(whole, all(1 / kRadix), limb);
}

// The integer that is the sum of limb[i] * kRadix^i. Limbs from 0 to kRadix - 1 are called digits.
struct Limbs {
  Doubles limb[kLimbs];
};
// A factor of a product. Invariant: the top limb is within ±Bound % of that of p, and the others
// are within ±(U + 16).
template <unsigned Bound>
struct Balanced : Limbs {
  template <unsigned Larger>
    requires(Larger > Bound)
  ZKP_LANES operator Balanced<Larger>() const {
    return {static_cast<const Limbs&>(*this)};
  }
};
// A coordinate is small, and so is the difference of two. If p is small enough compared with S, so
// is a sum of two products of small values.
constexpr unsigned kSmall = stable_bound(101, [](unsigned x) { return reduced_bound(2 * x * x); });
using Small = Balanced<kSmall>;

ZKP_LANES Small small_constant(double value) { return {{{all(value)}}}; }

// Returns the limbs limb(0) to limb(kTop).
template <class Limb>
ZKP_LANES Limbs limbwise(const Limb& limb) {
  Limbs result;
  ZKP_UNROLL
  for (std::size_t i = 0; i < kLimbs; ++i) result.limb[i] = limb(i);
  return result;
}

template <unsigned Bound>
ZKP_LANES Balanced<Bound> selected(Mask mask, const Balanced<Bound>& where_set,
                                   const Balanced<Bound>& elsewhere) {
  return {limbwise(
      [&](std::size_t i) { return selected(mask, where_set.limb[i], elsewhere.limb[i]); })};
}

// Moves each limb's whole part into the next one. No carry waits for another, because limbs may
// slightly exceed U. REQUIRES: the value is within ±1.001 p.
ZKP_LANES Small balanced(const Limbs& value) {
  Small result;
  Doubles below{};
  ZKP_UNROLL
  for (std::size_t i = 0; i < kTop; ++i) {
    const Doubles whole = whole_part(value.limb[i]);
    result.limb[i] = i == 0 ? value.limb[i] - whole : with_carry(value.limb[i] - whole, below);
    below = whole;
  }
  result.limb[kTop] = with_carry(value.limb[kTop], below);
  return result;
}

// Subtracts the multiple of p that leaves a value in (0, p + p / 2^37), judging by the top limb.
// REQUIRES: the value is within ±7 p, and its lower limbs within ±4.1 U.
ZKP_LANES Limbs lowered(const Limbs& value) {
  const Doubles times =
      floor_of(fused(value.limb[kTop], all(1 / kSignedP.limb[kTop]), all(-0x1p-38)));
  return limbwise(
      [&](std::size_t i) { return fused(times, all(-kSignedP.limb[i]), value.limb[i]); });
}

// test/bounds proves multiple() for results up to this bound before their reduction.
constexpr unsigned kMaxMultiple = 540;

// Returns Times * value mod p.
template <unsigned Times, unsigned Bound>
ZKP_LANES Small multiple(const Balanced<Bound>& value) {
  static_assert(Times <= 4 && Times * Bound <= kMaxMultiple);
  if constexpr (Times == 1 && Bound <= kSmall) return value;
  return balanced(lowered(limbwise([&](std::size_t i) { return value.limb[i] * all(Times); })));
}

// Makes limb i a digit. The steps 0 to kTop - 1, in this order, make all limbs of a lowered value digits.
ZKP_LANES void carry_digit(Limbs& value, std::size_t i) {
  const Doubles carry = floor_of(value.limb[i] * all(1 / kRadix));
  value.limb[i] = fused(carry, all(-kRadix), value.limb[i]);
  value.limb[i + 1] = value.limb[i + 1] + carry;
}

// Returns the digits of a lowered form of the value.
ZKP_LANES Limbs digits_of(const Small& value) {
  Limbs digits = lowered(value);
  for (std::size_t i = 0; i < kTop; ++i) carry_digit(digits, i);
  return digits;
}

// An integer below 2^52 is the fraction of the double that is greater by 2^52.
ZKP_LANES Limbs digits_of(const Vector (&word)[kWords]) {
  Vector digit[kLimbs];
  split_words<kDigitBits>(word, digit);
  return limbwise(
      [&](std::size_t i) { return as_doubles(digit[i] | broadcast(kLowBias)) - all(kLowUnit); });
}
ZKP_LANES void to_words(const Limbs& digits, Vector (&word)[kWords]) {
  Vector digit[kLimbs];
  for (std::size_t i = 0; i < kLimbs; ++i) {
    digit[i] = as_integers(digits.limb[i] + all(kLowUnit)) - broadcast(kLowBias);
  }
  join_limbs<kDigitBits>(digit, word);
}

// Converts the digits of a lowered value, and subtracts p in the rare case that it is too large.
// If `secret` has a lane, it always takes the time of that case.
ZKP_LANES void to_canonical_words(const Limbs& digits, Vector (&word)[kWords], Mask secret = {}) {
  to_words(digits, word);
  constexpr std::uint64_t kTopWord = curve_constants::FqParams::kModulus[kWords - 1];
  if ((is_negative(broadcast(kTopWord - 1) - word[kWords - 1]) | secret).any()) [[unlikely]] {
    to_words(canonical(FqLanes<2>(from_words<Fq>(word))), word);
  }
}

}  // namespace
}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE
