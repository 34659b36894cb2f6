#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>

#if defined(__AVX512IFMA__)
#include "prover/backend/vectors_avx512ifma.h"
#elif defined(__wasm__) && !defined(__wasm_relaxed_simd__)
#include "prover/backend/products_simd128.h"
#else
#include "prover/backend/products_fma.h"
#endif

// This header computes with several field elements at once, one in each 64-bit lane of a vector.
// Only files that are compiled for one vector instruction set may include it, and everything in it
// has internal linkage. Callers must hold an ArithmeticMode, which sets the CPU's rounding mode.
//
// An element has five limbs of 52 bits, in Montgomery form with the factor 2^260. Elements in
// memory have the factor 2^256 (prime_field.h), so a freshly loaded vector represents 1/16 of the
// element. Homogeneous formulas give the right result anyway; others multiply by a power of two.
//
// Every value in a Lanes<Modulus, N> is less than N * p. The bound is part of the type, so a
// formula that could overflow does not compile. test/bounds proves that the functions here keep
// these bounds, and states how many bits the limbs of their arguments and results can have.
namespace zkp::prover::backend::inline ZKP_CURVE {
namespace {

template <class Modulus, unsigned Bound>
struct Lanes {
  static_assert(Bound >= 1 && Bound <= kMaxBound);
  Vector limb[kLimbs];  // Each limb is less than 2^52.

  // Converts to a type with a larger bound.
  template <unsigned Larger>
    requires(Larger > Bound)
  ZKP_LANES operator Lanes<Modulus, Larger>() const {
    Lanes<Modulus, Larger> same;
    for (std::size_t i = 0; i < kLimbs; ++i) same.limb[i] = limb[i];
    return same;
  }
};

// A value whose carries are not yet propagated: its limbs may be longer than 52 bits. With
// IFMA they may be negative.
template <class Modulus, unsigned Bound>
struct Uncarried {
  Vector limb[kLimbs];

  template <unsigned Larger>
    requires(Larger > Bound)
  ZKP_LANES operator Uncarried<Modulus, Larger>() const {
    Uncarried<Modulus, Larger> same;
    for (std::size_t i = 0; i < kLimbs; ++i) same.limb[i] = limb[i];
    return same;
  }
};

// A value in the form that multiplications need.
template <class Modulus, unsigned Bound>
struct Factor {
  FactorLimb limb[kLimbs];

  Factor() = default;
  template <unsigned Smaller>
    requires(Smaller <= Bound)
  ZKP_LANES Factor(const Lanes<Modulus, Smaller>& lanes) {
    for (std::size_t i = 0; i < kLimbs; ++i) limb[i] = factor_limb(lanes.limb[i]);
  }
  template <unsigned Smaller>
    requires(Smaller < Bound)
  ZKP_LANES Factor(const Factor<Modulus, Smaller>& other) {
    for (std::size_t i = 0; i < kLimbs; ++i) limb[i] = other.limb[i];
  }
};

template <class Modulus, unsigned Bound>
ZKP_LANES Lanes<Modulus, Bound> broadcast(const Constant& value) {
  Lanes<Modulus, Bound> lanes;
  for (std::size_t i = 0; i < kLimbs; ++i) lanes.limb[i] = broadcast(value.limb[i]);
  return lanes;
}

// carried() and factor_of() propagate the carries. REQUIRES: the value is not negative.
template <class Modulus, unsigned Bound>
ZKP_LANES Lanes<Modulus, Bound> carried(const Uncarried<Modulus, Bound>& value) {
  Lanes<Modulus, Bound> result;
  Vector running = value.limb[0];
  for (std::size_t i = 0; i + 1 < kLimbs; ++i) {
    result.limb[i] = running & broadcast(kLimbMask);
    running = value.limb[i + 1] + carry_of(running);
  }
  result.limb[kLimbs - 1] = running;
  return result;
}
template <class Modulus, unsigned Bound>
ZKP_LANES Factor<Modulus, Bound> factor_of(const Uncarried<Modulus, Bound>& value) {
  Factor<Modulus, Bound> result;
  Vector running = value.limb[0];
  for (std::size_t i = 0; i + 1 < kLimbs; ++i) {
    result.limb[i] = factor_limb(running);
    running = value.limb[i + 1] + carry_of(running);
  }
  result.limb[kLimbs - 1] = factor_limb(running);
  return result;
}

template <class Modulus, unsigned A, unsigned B, template <class, unsigned> class FormA,
          template <class, unsigned> class FormB>
ZKP_LANES Uncarried<Modulus, A + B> sum(const FormA<Modulus, A>& a, const FormB<Modulus, B>& b) {
  Uncarried<Modulus, A + B> result;
  for (std::size_t i = 0; i < kLimbs; ++i) result.limb[i] = a.limb[i] + b.limb[i];
  return result;
}

// Returns (a - b + B p) * 2^Shift. No unsigned limb underflows, because kLoan, a form of 0 with
// large limbs, is added too. REQUIRES: neither a nor b is itself such a difference, whose limbs
// could exceed kLoan's. If Shift > 2, the carries of both have been propagated.
template <unsigned Shift = 0, class Modulus, unsigned A, unsigned B,
          template <class, unsigned> class FormA, template <class, unsigned> class FormB>
ZKP_LANES Uncarried<Modulus, (A + B) << Shift> difference(const FormA<Modulus, A>& a,
                                                          const FormB<Modulus, B>& b) {
  constexpr Constant kMultiple =
      limbwise_sum(times(Modulus::kValue, B), limbwise_sum(kLoan, kLoan));
  Uncarried<Modulus, (A + B) << Shift> result;
  for (std::size_t i = 0; i < kLimbs; ++i) {
    result.limb[i] = shifted_left<Shift>(a.limb[i] + broadcast(kMultiple.limb[i]) - b.limb[i]);
  }
  return result;
}

// Returns p - value in the lanes of the mask, and `value` in the others. Negating 0 gives p, which
// is not less than the type's bound, so callers must not rely on that result being canonical.
template <class Modulus>
ZKP_LANES Uncarried<Modulus, 1> negated_where(Mask mask, const Lanes<Modulus, 1>& value) {
  constexpr Constant kValue = limbwise_sum(Modulus::kValue, kLoan);
  Uncarried<Modulus, 1> result;
  for (std::size_t i = 0; i < kLimbs; ++i) {
    result.limb[i] = selected(mask, broadcast(kValue.limb[i]) - value.limb[i], value.limb[i]);
  }
  return result;
}

template <class Modulus, unsigned Bound, template <class, unsigned> class Form>
ZKP_LANES Form<Modulus, Bound> selected(Mask mask, const Form<Modulus, Bound>& where_set,
                                        const Form<Modulus, Bound>& elsewhere) {
  Form<Modulus, Bound> result;
  for (std::size_t i = 0; i < kLimbs; ++i) {
    result.limb[i] = selected(mask, where_set.limb[i], elsewhere.limb[i]);
  }
  return result;
}

template <class Modulus>
ZKP_LANES Mask is_zero(const Lanes<Modulus, 1>& a) {
  Vector all = a.limb[0];
  for (std::size_t i = 1; i < kLimbs; ++i) all = all | a.limb[i];
  return equal(all, zero());
}
template <class Modulus>
ZKP_LANES Mask equal(const Lanes<Modulus, 1>& a, const Lanes<Modulus, 1>& b) {
  Mask mask = equal(a.limb[0], b.limb[0]);
  for (std::size_t i = 1; i < kLimbs; ++i) mask = mask & equal(a.limb[i], b.limb[i]);
  return mask;
}

// test/bounds proves canonical() for each bound up to this limit.
inline constexpr unsigned kMaxCanonicalBound = 16;

// Returns the value mod p. It subtracts Bound / 2 * p in the lanes that stay non-negative, then
// Bound / 4 * p, and so on.
template <class Modulus, unsigned Bound>
ZKP_LANES Lanes<Modulus, 1> canonical(const Lanes<Modulus, Bound>& value) {
  static_assert(Bound <= kMaxCanonicalBound && (kSignedCarries || std::has_single_bit(Bound)));
  if constexpr (Bound == 1) {
    return value;
  } else {
    constexpr unsigned kHalf = (Bound + 1) / 2;
    constexpr Constant kMultiple = limbwise_difference(times(Modulus::kValue, kHalf), kLoan);
    Uncarried<Modulus, kHalf> lower;
    for (std::size_t i = 0; i < kLimbs; ++i) {
      lower.limb[i] = value.limb[i] - broadcast(kMultiple.limb[i]);
    }
    const Lanes<Modulus, kHalf> reduced = carried(lower);
    const Mask negative = is_negative(reduced.limb[kLimbs - 1]);
    Lanes<Modulus, kHalf> result;
    for (std::size_t i = 0; i < kLimbs; ++i) {
      result.limb[i] = selected(negative, value.limb[i], reduced.limb[i]);
    }
    return canonical(result);
  }
}

// Computes canonical() faster for backends with unsigned carries, by comparing only the top limbs
// and propagating the carries once. Pending carries make `top` differ from the true top limb by at
// most 1, plus 1 for each earlier step. So a multiple of p is subtracted only if the result is
// positive, and the last result is less than p + 2^211. That result is compared with p exactly if
// its top limb reaches the top limb of p.
template <class Modulus, unsigned Bound, unsigned Step = 1>
ZKP_LANES Lanes<Modulus, 1> canonical_by_top(const Uncarried<Modulus, Bound>& value, Vector top) {
  if constexpr (Bound == 1) {
    const Lanes<Modulus, 2> result = carried(value);
    constexpr std::uint64_t kTop = Modulus::kValue.limb[kLimbs - 1];
    if (is_negative(broadcast(kTop - 1) - result.limb[kLimbs - 1]).any()) [[unlikely]] {
      return canonical(result);
    }
    return {{result.limb[0], result.limb[1], result.limb[2], result.limb[3], result.limb[4]}};
  } else {
    constexpr unsigned kHalf = Bound / 2;
    constexpr Constant kMultiple = times(Modulus::kValue, kHalf);
    constexpr Constant kDifference = limbwise_difference(kLoan, kMultiple);
    constexpr std::uint64_t kTop = kMultiple.limb[kLimbs - 1];
    const Mask larger = is_negative(broadcast(kTop + Step) - top);
    Uncarried<Modulus, Bound - kHalf> lower;
    for (std::size_t i = 0; i < kLimbs; ++i) {
      lower.limb[i] = value.limb[i] + where(larger, broadcast(kDifference.limb[i]));
    }
    return canonical_by_top<Modulus, Bound - kHalf, Step + 1>(lower,
                                                              top - where(larger, broadcast(kTop)));
  }
}

template <class Modulus, unsigned Bound>
ZKP_LANES Lanes<Modulus, 1> canonical(const Uncarried<Modulus, Bound>& value) {
  static_assert(Bound <= kMaxCanonicalBound);
  if constexpr (kSignedCarries) {
    return canonical(carried(value));
  } else {
    return canonical_by_top(value, value.limb[kLimbs - 1] + carry_of(value.limb[kLimbs - 2]));
  }
}

// wide_product() and wide_square() return the full product, before its Montgomery reduction.
template <class Modulus, unsigned A, unsigned B, template <class, unsigned> class FormA,
          template <class, unsigned> class FormB>
ZKP_LANES Columns wide_product(const FormA<Modulus, A>& a, const FormB<Modulus, B>& b) {
  const Factor<Modulus, A> a_factor(a);
  const Factor<Modulus, B> b_factor(b);
  return column_product(a_factor.limb, b_factor.limb);
}
template <class Modulus, unsigned A, template <class, unsigned> class Form>
ZKP_LANES Columns wide_square(const Form<Modulus, A>& a) {
  const Factor<Modulus, A> factor(a);
  return column_square(factor.limb);
}

ZKP_LANES Columns add(const Columns& a, const Columns& b) {
  Columns result;
  for (std::size_t i = 0; i < 2 * kLimbs; ++i) {
    result.column[i] = a.column[i] + b.column[i];
  }
  return result;
}

ZKP_LANES Columns subtract(const Columns& a, const Columns& b) {
  Columns result;
  for (std::size_t i = 0; i < 2 * kLimbs; ++i) {
    const std::size_t loan = i == 0 ? 0 : i + 1 < 2 * kLimbs ? 1 : kLimbs - 1;
    result.column[i] = a.column[i] + broadcast(kLoan.limb[loan]) - b.column[i];
  }
  return result;
}

template <class Modulus, unsigned Bound>
ZKP_LANES Uncarried<Modulus, Bound> upper_half(const Columns& t) {
  Uncarried<Modulus, Bound> result;
  for (std::size_t i = 0; i < kLimbs; ++i) result.limb[i] = t.column[kLimbs + i];
  return result;
}

// Returns t / 2^260 + Raise * p. REQUIRES: the result is in [0, Bound * p).
template <class Modulus, unsigned Bound, unsigned Raise = 0>
ZKP_LANES Uncarried<Modulus, Bound> reduced(Columns t) {
  constexpr Constant kRaise = times(Modulus::kValue, Raise);
  reduce<Modulus>(t);
  Uncarried<Modulus, Bound> result = upper_half<Modulus, Bound>(t);
  if constexpr (Raise > 0) {
    for (std::size_t i = 0; i < kLimbs; ++i) {
      result.limb[i] = result.limb[i] + broadcast(kRaise.limb[i]);
    }
  }
  return result;
}

// Returns the Montgomery product a * b / 2^260.
template <class Modulus, unsigned A, unsigned B, template <class, unsigned> class FormA,
          template <class, unsigned> class FormB>
ZKP_LANES Uncarried<Modulus, kReduced<A * B>> product(const FormA<Modulus, A>& a,
                                                      const FormB<Modulus, B>& b) {
  const Factor<Modulus, A> a_factor(a);
  const Factor<Modulus, B> b_factor(b);
  return upper_half<Modulus, kReduced<A * B>>(
      reduced_product<Modulus>(a_factor.limb, b_factor.limb));
}

template <class Modulus, unsigned A, template <class, unsigned> class Form>
ZKP_LANES Uncarried<Modulus, kReduced<A * A>> square(const Form<Modulus, A>& a) {
  return reduced<Modulus, kReduced<A * A>>(wide_square<Modulus, A>(a));
}

// Converts 64-bit words to limbs, and multiplies the value by 2^Shift.
template <class Modulus, unsigned Shift = 0>
ZKP_LANES Lanes<Modulus, 1 << Shift> from_words(const Vector (&word)[kWords]) {
  const Vector mask = broadcast(kLimbMask);
  Lanes<Modulus, 1 << Shift> lanes;
  lanes.limb[0] = shifted_left<Shift>(word[0]) & mask;
  lanes.limb[1] = shifted_right<52 - Shift>(word[0], word[1]) & mask;
  lanes.limb[2] = shifted_right<40 - Shift>(word[1], word[2]) & mask;
  lanes.limb[3] = shifted_right<28 - Shift>(word[2], word[3]) & mask;
  lanes.limb[4] = shifted_right<16 - Shift>(word[3]);
  return lanes;
}

// Converts limbs to 64-bit words. The value fits, because 5 p is less than 2^256.
template <class Modulus, unsigned Bound>
  requires(Bound <= 5)
ZKP_LANES void to_words(const Lanes<Modulus, Bound>& lanes, Vector (&word)[kWords]) {
  word[0] = lanes.limb[0] | shifted_left<52>(lanes.limb[1]);
  word[1] = shifted_right<12>(lanes.limb[1]) | shifted_left<40>(lanes.limb[2]);
  word[2] = shifted_right<24>(lanes.limb[2]) | shifted_left<28>(lanes.limb[3]);
  word[3] = shifted_right<36>(lanes.limb[3]) | shifted_left<16>(lanes.limb[4]);
}

template <class Modulus>
ZKP_LANES Lanes<Modulus, 1> broadcast_words(const std::uint64_t (&words)[kWords]) {
  Vector word[kWords];
  for (std::size_t i = 0; i < kWords; ++i) word[i] = broadcast(words[i]);
  return from_words<Modulus>(word);
}
template <class Modulus>
ZKP_LANES void first_lane(const Lanes<Modulus, 1>& lanes, std::uint64_t (&words)[kWords]) {
  Vector word[kWords];
  to_words(lanes, word);
  for (std::size_t i = 0; i < kWords; ++i) words[i] = first_lane(word[i]);
}

// Lane i gets the value of lane (i + Places) % kLanes.
template <int Places, class Modulus, unsigned Bound>
ZKP_LANES Factor<Modulus, Bound> rotated(const Factor<Modulus, Bound>& lanes) {
  Factor<Modulus, Bound> result;
  for (std::size_t i = 0; i < kLimbs; ++i) {
    result.limb[i] = rotated<Places>(lanes.limb[i]);
  }
  return result;
}

}  // namespace
}  // namespace zkp::prover::backend::inline ZKP_CURVE
