#pragma once

#include "prover/backend/signed_constants.h"

// This header holds elements of Fq in five signed limbs of 51 bits, as doubles, and converts them
// from and to words. It is for AVX2 and FMA. Callers must hold an ArithmeticMode(kToNearest).
//
// Bounds are in units of U = 2^50. A double holds every integer up to 8 U, and each operation is
// exact unless a comment says that it rounds. test/bounds proves this for reduced coordinates.
// Others give wrong results, but no address depends on a double, and the inversion always ends.
namespace zkp::prover::backend::inline ZKP_CURVE {
namespace {

constexpr unsigned kToNearest = _MM_ROUND_NEAREST;

struct Doubles {
  __m256d lanes;
};
ZKP_LANES Doubles all(double value) { return {_mm256_set1_pd(value)}; }
ZKP_LANES Doubles operator+(Doubles a, Doubles b) { return {_mm256_add_pd(a.lanes, b.lanes)}; }
ZKP_LANES Doubles operator-(Doubles a, Doubles b) { return {_mm256_sub_pd(a.lanes, b.lanes)}; }
ZKP_LANES Doubles operator-(Doubles a) { return {_mm256_mul_pd(a.lanes, all(-1).lanes)}; }
ZKP_LANES Doubles operator*(Doubles a, Doubles b) { return {_mm256_mul_pd(a.lanes, b.lanes)}; }
// Returns a * b + c.
ZKP_LANES Doubles fused(Doubles a, Doubles b, Doubles c) {
  return {_mm256_fmadd_pd(a.lanes, b.lanes, c.lanes)};
}
ZKP_LANES Doubles floor_of(Doubles a) { return {_mm256_floor_pd(a.lanes)}; }
ZKP_LANES Doubles selected(Mask mask, Doubles where_set, Doubles elsewhere) {
  return {_mm256_blendv_pd(elsewhere.lanes, where_set.lanes, _mm256_castsi256_pd(mask.lanes))};
}

// All doubles within 4 U^2 of this one are multiples of 2^51, so sums with it round to those.
constexpr double kRounder = 0x1.8p103;
// Rounds to the nearest multiple of 2^51.
ZKP_LANES Doubles whole_part(Doubles a) { return a + all(kRounder) - all(kRounder); }
// Returns limb + whole / 2^51.
ZKP_LANES Doubles with_carry(Doubles limb, Doubles whole) {
  return fused(whole, all(1 / kRadix), limb);
}

// The integer that is the sum of limb[i] * 2^(51 i). Limbs from 0 to 2^51 - 1 are called digits.
struct Limbs {
  Doubles limb[kLimbs];
};
// A factor of a product. Invariant: the top limb is within ±Bound % of that of p, and the others
// are within ±(U + 16).
template <unsigned Bound>
struct Balanced : Limbs {};
// A coordinate is small, and so is the difference of two.
constexpr unsigned kSmall = 101;
using Small = Balanced<kSmall>;

ZKP_LANES Small small_constant(double value) { return {{{all(value)}}}; }

// Returns the limbs limb(0) to limb(4).
template <class Limb>
ZKP_LANES Limbs limbwise(const Limb& limb) {
  return {{limb(0), limb(1), limb(2), limb(3), limb(4)}};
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

// Subtracts the multiple of p that leaves a value in (0, p + p / 2^39), judging by the top limb.
// REQUIRES: the value is within ±7 p, and its lower limbs within ±4.1 U.
ZKP_LANES Limbs lowered(const Limbs& value) {
  const Doubles times =
      floor_of(fused(value.limb[kTop], all(1 / kSignedP.limb[kTop]), all(-0x1p-40)));
  return limbwise(
      [&](std::size_t i) { return fused(times, all(-kSignedP.limb[i]), value.limb[i]); });
}

// test/bounds proves multiple() for results up to this bound before their reduction.
constexpr unsigned kMaxMultiple = 540;

// Returns Times * value mod p.
template <unsigned Times, unsigned Bound>
ZKP_LANES Small multiple(const Balanced<Bound>& value) {
  static_assert((Times == 1 || Times == 3 || Times == 4) && Times * Bound <= kMaxMultiple);
  return balanced(lowered(limbwise([&](std::size_t i) { return value.limb[i] * all(Times); })));
}

// Makes limb i a digit. The steps 0 to 3, in this order, make all limbs of a lowered value digits.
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
  const Vector mask = broadcast(kDigitMask);
  const Vector digit[kLimbs] = {word[0] & mask, shifted_right<51>(word[0], word[1]) & mask,
                                shifted_right<38>(word[1], word[2]) & mask,
                                shifted_right<25>(word[2], word[3]) & mask,
                                shifted_right<12>(word[3])};
  return limbwise([&](std::size_t i) {
    return Doubles{_mm256_castsi256_pd((digit[i] | broadcast(kLowBias)).lanes)} - all(kLowUnit);
  });
}
ZKP_LANES void to_words(const Limbs& digits, Vector (&word)[kWords]) {
  const auto biased = [&](std::size_t i) {
    return Vector{_mm256_castpd_si256((digits.limb[i] + all(kLowUnit)).lanes)};
  };
  const auto digit = [&](std::size_t i) { return biased(i) - broadcast(kLowBias); };
  // The shifts to the left drop the bias.
  word[0] = digit(0) | shifted_left<51>(biased(1));
  word[1] = shifted_right<13>(digit(1)) | shifted_left<38>(biased(2));
  word[2] = shifted_right<26>(digit(2)) | shifted_left<25>(biased(3));
  word[3] = shifted_right<39>(digit(3)) | shifted_left<12>(biased(4));
}

// Converts the digits of a lowered value, and subtracts p in the rare case that it is too large.
ZKP_LANES void to_canonical_words(const Limbs& digits, Vector (&word)[kWords]) {
  to_words(digits, word);
  constexpr std::uint64_t kTopWord = curve_constants::FqParams::kModulus[kWords - 1];
  if (is_negative(broadcast(kTopWord - 1) - word[kWords - 1]).any()) [[unlikely]] {
    to_words(canonical(FqLanes<2>(from_words<Fq>(word))), word);
  }
}

}  // namespace
}  // namespace zkp::prover::backend::inline ZKP_CURVE
