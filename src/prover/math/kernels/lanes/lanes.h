#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>

// IFMA and WebAssembly's plain SIMD have multiplications of their own.
#if !defined(__AVX512IFMA__) && (!defined(__wasm__) || defined(__wasm_relaxed_simd__))
#include "prover/math/kernels/lanes/products_fma.h"
#endif

// This header computes with several field elements at once, one in each 64-bit lane of a vector.
// The formulas in this folder serve all instruction sets: a source file in the folder of one of
// them includes its own vectors first, and is compiled with its flags. So everything here has
// internal linkage. Callers must hold an ArithmeticMode, which sets the CPU's rounding mode.
//
// An element has limbs of 52 bits, in Montgomery form with the factor R (lane_constants.h).
// Elements in memory have a smaller factor, so a freshly loaded vector represents the element
// divided by 2^Modulus::kSlack. Homogeneous formulas give the right result anyway; others multiply
// by a power of two.
//
// Every value in a Lanes<Modulus, N> is less than N * p. The bound is part of the type, so a
// formula that could overflow does not compile. test/bounds proves that the functions here keep
// these bounds, and states how many bits the limbs of their arguments and results can have.
namespace zkp::prover::math::kernels::inline ZKP_CURVE {
namespace {

// A form of 0 in which each limb borrows kLoanOfLimb from the next one. Subtractions add it, so
// that no limb but the last becomes negative. The limbs that are subtracted must be below
// kLoanOfLimb in subtract(), and below twice that in difference(), which adds kLoan twice.
template <std::size_t N>
constexpr Constant<N> kLoan = [] {
  Constant<N> loan{};
  for (std::size_t i = 0; i + 1 < N; ++i) {
    loan.limb[i] += kLoanOfLimb;
    loan.limb[i + 1] -= kLoanOfLimb >> 52;
  }
  return loan;
}();

// Reducing a value below Times * p^2 gives less than this many p.
template <class Modulus, std::uint64_t Times>
  requires(Times <= Modulus::kMaxBound)
constexpr unsigned kReduced = bound_of_reduction<Modulus>(Times);
// The bound of the product of factors with the bounds A and B.
template <class Modulus, std::uint64_t A, std::uint64_t B>
constexpr unsigned kProductOf = kReduced<Modulus, A * B>;

template <class Modulus, unsigned Bound>
struct Lanes {
  static_assert(Bound >= 1 && Bound <= Modulus::kMaxBound);
  Vector limb[Modulus::kLimbs];  // Each limb is less than 2^52.

  // Converts to a type with a larger bound.
  template <unsigned Larger>
    requires(Larger > Bound)
  ZKP_LANES operator Lanes<Modulus, Larger>() const {
    Lanes<Modulus, Larger> same;
    for (std::size_t i = 0; i < Modulus::kLimbs; ++i) same.limb[i] = limb[i];
    return same;
  }
};

// A value whose carries are not yet propagated: its limbs may be longer than 52 bits. With
// IFMA they may be negative.
template <class Modulus, unsigned Bound>
struct Uncarried {
  Vector limb[Modulus::kLimbs];

  template <unsigned Larger>
    requires(Larger > Bound)
  ZKP_LANES operator Uncarried<Modulus, Larger>() const {
    Uncarried<Modulus, Larger> same;
    for (std::size_t i = 0; i < Modulus::kLimbs; ++i) same.limb[i] = limb[i];
    return same;
  }
};

// A value in the form that multiplications need.
template <class Modulus, unsigned Bound>
struct Factor {
  FactorLimb limb[Modulus::kLimbs];

  Factor() = default;
  template <unsigned Smaller>
    requires(Smaller <= Bound)
  ZKP_LANES Factor(const Lanes<Modulus, Smaller>& lanes) {
    for (std::size_t i = 0; i < Modulus::kLimbs; ++i) limb[i] = factor_limb(lanes.limb[i]);
  }
  template <unsigned Smaller>
    requires(Smaller < Bound)
  ZKP_LANES Factor(const Factor<Modulus, Smaller>& other) {
    for (std::size_t i = 0; i < Modulus::kLimbs; ++i) limb[i] = other.limb[i];
  }
};

template <class Modulus, unsigned Bound>
ZKP_LANES Lanes<Modulus, Bound> broadcast(const typename Modulus::Number& value) {
  Lanes<Modulus, Bound> lanes;
  for (std::size_t i = 0; i < Modulus::kLimbs; ++i) lanes.limb[i] = broadcast(value.limb[i]);
  return lanes;
}

// carried() and factor_of() propagate the carries. REQUIRES: the value is not negative.
template <class Modulus, unsigned Bound>
ZKP_LANES Lanes<Modulus, Bound> carried(const Uncarried<Modulus, Bound>& value) {
  Lanes<Modulus, Bound> result;
  Vector running = value.limb[0];
  for (std::size_t i = 0; i + 1 < Modulus::kLimbs; ++i) {
    result.limb[i] = running & broadcast(kLimbMask);
    running = value.limb[i + 1] + carry_of(running);
  }
  result.limb[Modulus::kLimbs - 1] = running;
  return result;
}
template <class Modulus, unsigned Bound>
ZKP_LANES Factor<Modulus, Bound> factor_of(const Uncarried<Modulus, Bound>& value) {
  Factor<Modulus, Bound> result;
  Vector running = value.limb[0];
  for (std::size_t i = 0; i + 1 < Modulus::kLimbs; ++i) {
    result.limb[i] = factor_limb(running);
    running = value.limb[i + 1] + carry_of(running);
  }
  result.limb[Modulus::kLimbs - 1] = factor_limb(running);
  return result;
}

template <class Modulus, unsigned A, unsigned B, template <class, unsigned> class FormA,
          template <class, unsigned> class FormB>
ZKP_LANES Uncarried<Modulus, A + B> sum(const FormA<Modulus, A>& a, const FormB<Modulus, B>& b) {
  Uncarried<Modulus, A + B> result;
  for (std::size_t i = 0; i < Modulus::kLimbs; ++i) result.limb[i] = a.limb[i] + b.limb[i];
  return result;
}

// Returns value * 2^Shift. The limbs have room for a shift by 2, but not for a longer one.
template <unsigned Shift, class Modulus, unsigned Bound, template <class, unsigned> class Form>
ZKP_LANES Uncarried<Modulus, Bound << Shift> shifted(const Form<Modulus, Bound>& value) {
  Uncarried<Modulus, Bound << Shift> result;
  for (std::size_t i = 0; i < Modulus::kLimbs; ++i) {
    const bool is_whole = Shift <= 2 || i + 1 == Modulus::kLimbs;
    const Vector limb = value.limb[i];
    result.limb[i] = shifted_left<Shift>(is_whole ? limb : limb & broadcast(kLimbMask >> Shift));
    if (Shift > 2 && i > 0)
      result.limb[i] = result.limb[i] + carry_of<52 - Shift>(value.limb[i - 1]);
  }
  return result;
}

// Returns a - b + B p. REQUIRES: neither a nor b is itself such a difference, whose limbs could
// exceed those of kLoan.
template <class Modulus, unsigned A, unsigned B, template <class, unsigned> class FormA,
          template <class, unsigned> class FormB>
ZKP_LANES Uncarried<Modulus, A + B> difference(const FormA<Modulus, A>& a,
                                               const FormB<Modulus, B>& b) {
  constexpr auto kOnce = kLoan<Modulus::kLimbs>;
  constexpr auto kMultiple = limbwise_sum(times(Modulus::kValue, B), limbwise_sum(kOnce, kOnce));
  Uncarried<Modulus, A + B> result;
  for (std::size_t i = 0; i < Modulus::kLimbs; ++i) {
    result.limb[i] = a.limb[i] + broadcast(kMultiple.limb[i]) - b.limb[i];
  }
  return result;
}

// Returns p - value in the lanes of the mask, and `value` in the others. Negating 0 gives p, which
// is not less than the type's bound, so callers must not rely on that result being canonical.
template <class Modulus>
ZKP_LANES Uncarried<Modulus, 1> negated_where(Mask mask, const Lanes<Modulus, 1>& value) {
  constexpr auto kValue = limbwise_sum(Modulus::kValue, kLoan<Modulus::kLimbs>);
  Uncarried<Modulus, 1> result;
  for (std::size_t i = 0; i < Modulus::kLimbs; ++i) {
    result.limb[i] = selected(mask, broadcast(kValue.limb[i]) - value.limb[i], value.limb[i]);
  }
  return result;
}

template <class Modulus, unsigned Bound, template <class, unsigned> class Form>
ZKP_LANES Form<Modulus, Bound> selected(Mask mask, const Form<Modulus, Bound>& where_set,
                                        const Form<Modulus, Bound>& elsewhere) {
  Form<Modulus, Bound> result;
  for (std::size_t i = 0; i < Modulus::kLimbs; ++i) {
    result.limb[i] = selected(mask, where_set.limb[i], elsewhere.limb[i]);
  }
  return result;
}

template <class Modulus>
ZKP_LANES Mask is_zero(const Lanes<Modulus, 1>& a) {
  Vector all = a.limb[0];
  for (std::size_t i = 1; i < Modulus::kLimbs; ++i) all = all | a.limb[i];
  return equal(all, zero());
}
template <class Modulus>
ZKP_LANES Mask equal(const Lanes<Modulus, 1>& a, const Lanes<Modulus, 1>& b) {
  Mask mask = equal(a.limb[0], b.limb[0]);
  for (std::size_t i = 1; i < Modulus::kLimbs; ++i) mask = mask & equal(a.limb[i], b.limb[i]);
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
    constexpr auto kMultiple =
        limbwise_difference(times(Modulus::kValue, kHalf), kLoan<Modulus::kLimbs>);
    Uncarried<Modulus, kHalf> lower;
    for (std::size_t i = 0; i < Modulus::kLimbs; ++i) {
      lower.limb[i] = value.limb[i] - broadcast(kMultiple.limb[i]);
    }
    const Lanes<Modulus, kHalf> reduced = carried(lower);
    const Mask negative = is_negative(reduced.limb[Modulus::kLimbs - 1]);
    Lanes<Modulus, kHalf> result;
    for (std::size_t i = 0; i < Modulus::kLimbs; ++i) {
      result.limb[i] = selected(negative, value.limb[i], reduced.limb[i]);
    }
    return canonical(result);
  }
}

// Computes canonical() faster for backends with unsigned carries, by comparing only the top limbs
// and propagating the carries once. Pending carries make `top` differ from the true top limb by at
// most 1, plus 1 for each earlier step. So a multiple of p is subtracted only if the result is
// positive, and the last result exceeds p by a few units of the top limb at most. That result is
// compared with p exactly if its top limb reaches the top limb of p, or if `secret` has a lane.
template <class Modulus, unsigned Bound, unsigned Step = 1>
ZKP_LANES Lanes<Modulus, 1> canonical_by_top(const Uncarried<Modulus, Bound>& value, Vector top,
                                             Mask secret) {
  if constexpr (Bound == 1) {
    const Lanes<Modulus, 2> result = carried(value);
    constexpr std::uint64_t kTop = Modulus::kValue.limb[Modulus::kLimbs - 1];
    const Mask doubtful = is_negative(broadcast(kTop - 1) - result.limb[Modulus::kLimbs - 1]);
    if ((doubtful | secret).any()) [[unlikely]] {
      return canonical(result);
    }
    Lanes<Modulus, 1> same;
    for (std::size_t i = 0; i < Modulus::kLimbs; ++i) same.limb[i] = result.limb[i];
    return same;
  } else {
    constexpr unsigned kHalf = Bound / 2;
    constexpr auto kMultiple = times(Modulus::kValue, kHalf);
    constexpr auto kDifference = limbwise_difference(kLoan<Modulus::kLimbs>, kMultiple);
    constexpr std::uint64_t kTop = kMultiple.limb[Modulus::kLimbs - 1];
    const Mask larger = is_negative(broadcast(kTop + Step) - top);
    Uncarried<Modulus, Bound - kHalf> lower;
    for (std::size_t i = 0; i < Modulus::kLimbs; ++i) {
      lower.limb[i] = value.limb[i] + where(larger, broadcast(kDifference.limb[i]));
    }
    return canonical_by_top<Modulus, Bound - kHalf, Step + 1>(
        lower, top - where(larger, broadcast(kTop)), secret);
  }
}

template <class Modulus, unsigned Bound>
ZKP_LANES Lanes<Modulus, 1> canonical(const Uncarried<Modulus, Bound>& value, Mask secret = {}) {
  static_assert(Bound <= kMaxCanonicalBound);
  if constexpr (kSignedCarries) {
    return canonical(carried(value));
  } else {
    return canonical_by_top(
        value, value.limb[Modulus::kLimbs - 1] + carry_of(value.limb[Modulus::kLimbs - 2]), secret);
  }
}

// wide_product() and wide_square() return the full product, before its Montgomery reduction.
template <class Modulus, unsigned A, unsigned B, template <class, unsigned> class FormA,
          template <class, unsigned> class FormB>
ZKP_LANES Columns<Modulus::kLimbs> wide_product(const FormA<Modulus, A>& a,
                                                const FormB<Modulus, B>& b) {
  const Factor<Modulus, A> a_factor(a);
  const Factor<Modulus, B> b_factor(b);
  return column_product(a_factor.limb, b_factor.limb);
}
template <class Modulus, unsigned A, template <class, unsigned> class Form>
ZKP_LANES Columns<Modulus::kLimbs> wide_square(const Form<Modulus, A>& a) {
  const Factor<Modulus, A> factor(a);
  return column_square(factor.limb);
}

template <std::size_t N>
ZKP_LANES Columns<N> add(const Columns<N>& a, const Columns<N>& b) {
  Columns<N> result;
  for (std::size_t i = 0; i < 2 * N; ++i) result.column[i] = a.column[i] + b.column[i];
  return result;
}

template <std::size_t N>
ZKP_LANES Columns<N> subtract(const Columns<N>& a, const Columns<N>& b) {
  Columns<N> result;
  for (std::size_t i = 0; i < 2 * N; ++i) {
    result.column[i] = a.column[i] + broadcast(kLoan<2 * N>.limb[i]) - b.column[i];
  }
  return result;
}

template <class Modulus, unsigned Bound>
ZKP_LANES Uncarried<Modulus, Bound> upper_half(const Columns<Modulus::kLimbs>& t) {
  Uncarried<Modulus, Bound> result;
  for (std::size_t i = 0; i < Modulus::kLimbs; ++i) result.limb[i] = t.column[Modulus::kLimbs + i];
  return result;
}

// Returns t / R + Raise * p. REQUIRES: the result is in [0, Bound * p).
template <class Modulus, unsigned Bound, unsigned Raise = 0>
ZKP_LANES Uncarried<Modulus, Bound> reduced(Columns<Modulus::kLimbs> t) {
  constexpr auto kRaise = times(Modulus::kValue, Raise);
  reduce<Modulus>(t);
  Uncarried<Modulus, Bound> result = upper_half<Modulus, Bound>(t);
  if constexpr (Raise > 0) {
    for (std::size_t i = 0; i < Modulus::kLimbs; ++i) {
      result.limb[i] = result.limb[i] + broadcast(kRaise.limb[i]);
    }
  }
  return result;
}

// Returns the Montgomery product a * b / R.
template <class Modulus, unsigned A, unsigned B, template <class, unsigned> class FormA,
          template <class, unsigned> class FormB>
ZKP_LANES Uncarried<Modulus, kProductOf<Modulus, A, B>> product(const FormA<Modulus, A>& a,
                                                                const FormB<Modulus, B>& b) {
  const Factor<Modulus, A> a_factor(a);
  const Factor<Modulus, B> b_factor(b);
  return upper_half<Modulus, kProductOf<Modulus, A, B>>(
      reduced_product<Modulus>(a_factor.limb, b_factor.limb));
}

template <class Modulus, unsigned A, template <class, unsigned> class Form>
ZKP_LANES Uncarried<Modulus, kProductOf<Modulus, A, A>> square(const Form<Modulus, A>& a) {
  return reduced<Modulus, kProductOf<Modulus, A, A>>(wide_square<Modulus, A>(a));
}

template <class Modulus, std::size_t Exponent>
ZKP_LANES Lanes<Modulus, 1> power_of_two() {
  constexpr auto kPower = Modulus::power_of_two(Exponent);
  return broadcast<Modulus, 1>(kPower);
}

// Returns the bits of a number in words from bit First on. Only the lowest Bits of them are valid.
template <int First, unsigned Bits, std::size_t Words>
ZKP_LANES Vector bits_from(const Vector (&word)[Words]) {
  if constexpr (First <= 0) {
    return shifted_left<unsigned{-First}>(word[0]);
  } else if constexpr (First % 64 + Bits <= 64 || First / 64 + 1 == Words) {
    return shifted_right<First % 64>(word[First / 64]);
  } else {
    return shifted_right<First % 64>(word[First / 64], word[First / 64 + 1]);
  }
}

// Splits a number in words, times 2^Shift, into limbs of Bits bits. The top limb gets all the rest.
template <unsigned Bits, int Shift = 0, std::size_t I = 0, std::size_t Words, std::size_t Limbs>
ZKP_LANES void split_words(const Vector (&word)[Words], Vector (&limb)[Limbs]) {
  limb[I] = bits_from<int{I * Bits} - Shift, Bits>(word);
  if constexpr (I + 1 < Limbs) {
    limb[I] = limb[I] & broadcast((std::uint64_t{1} << Bits) - 1);
    split_words<Bits, Shift, I + 1>(word, limb);
  }
}

// Reverses split_words(). REQUIRES: the number fits into the words.
template <unsigned Bits, std::size_t I = 0, std::size_t Words, std::size_t Limbs>
ZKP_LANES void join_limbs(const Vector (&limb)[Limbs], Vector (&word)[Words]) {
  constexpr std::size_t kLimb = 64 * I / Bits;
  constexpr unsigned kNext = Bits - 64 * I % Bits;  // The next limb begins at this bit of the word.
  word[I] = shifted_right<Bits - kNext>(limb[kLimb]) | shifted_left<kNext>(limb[kLimb + 1]);
  if constexpr (kNext + Bits < 64 && kLimb + 2 < Limbs)
    word[I] = word[I] | shifted_left<kNext + Bits>(limb[kLimb + 2]);
  if constexpr (I + 1 < Words) join_limbs<Bits, I + 1>(limb, word);
}

// Converts 64-bit words to limbs, and multiplies the value by 2^Shift.
template <class Modulus, unsigned Shift = 0>
ZKP_LANES Lanes<Modulus, 1 << Shift> from_words(const Vector (&word)[Modulus::kWords]) {
  Lanes<Modulus, 1 << Shift> lanes;
  split_words<52, Shift>(word, lanes.limb);
  return lanes;
}

// Converts limbs to 64-bit words.
template <class Modulus, unsigned Bound>
  requires(Bound <= Modulus::kMaxBound >> Modulus::kSlack)
ZKP_LANES void to_words(const Lanes<Modulus, Bound>& lanes, Vector (&word)[Modulus::kWords]) {
  join_limbs<52>(lanes.limb, word);
}

// These functions load and store kLanes consecutive elements. word[i] holds word i of each element.
// A backend may have faster ones for a number of words, with another order of the lanes.
template <std::size_t Words>
ZKP_LANES void load_words(const void* elements, Vector (&word)[Words]) {
  const auto* const from = static_cast<const std::uint64_t*>(elements);
  load_rows([from](std::size_t i) { return from + i * Words; }, word);
}
template <std::size_t Words>
ZKP_LANES void store_words(const Vector (&word)[Words], void* elements) {
  auto* const to = static_cast<std::uint64_t*>(elements);
  store_rows(word, [to](std::size_t i) { return to + i * Words; });
}

// These functions load and store Count words of each point, starting at word `offset`.
template <class Point, std::size_t Count>
ZKP_LANES void gather(const Point* const* points, std::size_t offset, Vector (&word)[Count]) {
  load_rows([=](std::size_t i) { return points[i]->word + offset; }, word);
}
template <class Point, std::size_t Count>
ZKP_LANES void scatter(const Vector (&word)[Count], std::size_t offset, Point* const* points) {
  store_rows(word, [=](std::size_t i) { return points[i]->word + offset; });
}

template <class Modulus>
ZKP_LANES Lanes<Modulus, 1> broadcast_words(const std::uint64_t (&words)[Modulus::kWords]) {
  Vector word[Modulus::kWords];
  for (std::size_t i = 0; i < Modulus::kWords; ++i) word[i] = broadcast(words[i]);
  return from_words<Modulus>(word);
}
template <class Modulus>
ZKP_LANES void first_lane(const Lanes<Modulus, 1>& lanes, std::uint64_t (&words)[Modulus::kWords]) {
  Vector word[Modulus::kWords];
  to_words(lanes, word);
  for (std::size_t i = 0; i < Modulus::kWords; ++i) words[i] = first_lane(word[i]);
}

// Lane i gets the value of lane (i + Places) % kLanes.
template <int Places, class Modulus, unsigned Bound>
ZKP_LANES Factor<Modulus, Bound> rotated(const Factor<Modulus, Bound>& lanes) {
  Factor<Modulus, Bound> result;
  for (std::size_t i = 0; i < Modulus::kLimbs; ++i) {
    result.limb[i] = rotated<Places>(lanes.limb[i]);
  }
  return result;
}

}  // namespace
}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE
