#pragma once

#include "prover/math/kernels/addition_kernels.h"
#include "prover/math/kernels/avx512ifma/vectors.h"
#include "prover/math/kernels/lanes/fq2_lanes.h"

// Fq and Fq2 in lanes with the operators of ordinary fields, for the formulas of the pairing.
// Only pairing.cpp includes this header.
namespace zkp::prover::math::kernels::inline ZKP_CURVE {
namespace {

// p is less than 2^kTopBits times the weight of its top limb. Call that power of two P.
constexpr unsigned kTopBits = 64 - __builtin_clzll(Fq::kValue.limb[Fq::kLimbs - 1]);

// Entry i is the greatest multiple of p that is at most i * P, except that entry 15 is 0. Each limb
// of the entries has its own table.
struct Multiples {
  LookupTable limb[Fq::kLimbs];
};
constexpr Multiples kMultiples = [] {
  Multiples result{};
  Fq::Number multiple{};
  for (std::uint64_t i = 1, factor = 0; i < 15; ++i) {
    Fq::Number max{};
    max.limb[Fq::kLimbs - 1] = i << kTopBits;
    while (!less(max, times(Fq::kValue, factor + 1))) multiple = times(Fq::kValue, ++factor);
    for (std::size_t j = 0; j < Fq::kLimbs; ++j) result.limb[j].entry[i] = multiple.limb[j];
  }
  return result;
}();

// test/bounds proves lowered() for values below this many p, which is less than 15 P.
constexpr auto kMaxLoweredBound =
    static_cast<unsigned>((std::uint64_t{15} << kTopBits) / (Fq::kValue.limb[Fq::kLimbs - 1] + 1));

// Subtracts a multiple of p that depends only on the bits of weight P and above. The result is less
// than 3 p. This costs less than canonical(), and the cost does not depend on the bound. The
// carries that are not yet propagated change these bits by at most 1. That is harmless: apart from
// entry 0, no entry of kMultiples is close to i * P, and entry 15 stands for -1.
// REQUIRES: the value is not negative.
template <unsigned Bound, template <class, unsigned> class Form>
ZKP_LANES FqLanes<3> lowered(const Form<Fq, Bound>& value) {
  static_assert(Bound <= kMaxLoweredBound);
  const Vector index = shifted_right<kTopBits>(value.limb[Fq::kLimbs - 1]);
  FqUncarried<3> result;
  for (std::size_t i = 0; i < Fq::kLimbs; ++i) {
    result.limb[i] = value.limb[i] - looked_up(kMultiples.limb[i], index);
  }
  return carried(result);
}

// The templates of extension.h need one type for all elements, so every result is lowered to the
// same bound. Multiplications are not inlined, because there are too many of them.
using Element = FqLanes<3>;

Element operator+(const Element& a, const Element& b) { return lowered(sum(a, b)); }
Element operator-(const Element& a, const Element& b) { return lowered(difference(a, b)); }
[[gnu::noinline]] Element operator*(const Element& a, const Element& b) {
  return carried(product(a, b));
}
[[gnu::noinline]] Element squared(const Element& a) { return carried(square(a)); }
FqUncarried<12> four_times(const Element& a) { return sum(sum(a, a), sum(a, a)); }

struct LaneFq2 : Fq2Lanes<3> {
  using Fq2Lanes<3>::Fq2Lanes;
  LaneFq2() = default;
  LaneFq2(const Fq2Lanes<3>& lanes) : Fq2Lanes<3>(lanes) {}

  static LaneFq2 zero() { return {nothing(), nothing()}; }
  static LaneFq2 one() { return {kernels::one(), nothing()}; }
  friend LaneFq2 operator+(const LaneFq2& a, const LaneFq2& b) {
    return {a.c0 + b.c0, a.c1 + b.c1};
  }
  friend LaneFq2 operator-(const LaneFq2& a, const LaneFq2& b) {
    return {a.c0 - b.c0, a.c1 - b.c1};
  }
  friend LaneFq2 operator-(const LaneFq2& a) { return zero() - a; }
  friend LaneFq2 operator*(const LaneFq2& a, const LaneFq2& b);
  friend LaneFq2 operator*(const LaneFq2& a, const Element& b) { return {a.c0 * b, a.c1 * b}; }
  [[nodiscard]] LaneFq2 doubled() const { return *this + *this; }
  [[nodiscard]] LaneFq2 squared() const;
  [[nodiscard]] LaneFq2 times_non_residue() const {
    constexpr std::uint64_t kRealPart = curve_constants::kNonResidueRealPart;
    static_assert(kRealPart == 1 || kRealPart == 9);
    if constexpr (kRealPart == 1) return {c0 - c1, c1 + c0};
    const Element four0 = lowered(four_times(c0));
    const Element four1 = lowered(four_times(c1));
    return {lowered(difference(sum(sum(four0, four0), c0), c1)),
            lowered(sum(sum(sum(four1, four1), c1), c0))};
  }
};
[[gnu::noinline]] LaneFq2 operator*(const LaneFq2& a, const LaneFq2& b) {
  return carried(product(a, b));
}
[[gnu::noinline]] LaneFq2 LaneFq2::squared() const { return carried(square(*this)); }

// Returns the offsets for gathering the same word from eight structs that are Stride bytes apart.
template <long long Stride>
__m512i offsets() {
  return _mm512_setr_epi64(0, Stride, 2 * Stride, 3 * Stride, 4 * Stride, 5 * Stride, 6 * Stride,
                           7 * Stride);
}
template <long long Stride>
Vector gathered(const std::uint64_t* first) {
  return {_mm512_i64gather_epi64(offsets<Stride>(), first, 1)};
}

// load() and store() convert between the Montgomery factors in memory and in lanes.
template <long long Stride>
Element load(const std::uint64_t* first) {
  Vector word[kFqWords];
  for (std::size_t i = 0; i < kFqWords; ++i) word[i] = gathered<Stride>(first + i);
  return from_words<Fq>(word) * power_of_two<Fq, Fq::kRadixBits + Fq::kSlack>();
}
template <long long Stride>
void store(const Element& a, std::uint64_t* first) {
  Vector word[kFqWords];
  to_words(canonical(product(a, power_of_two<Fq, 64 * kFqWords>())), word);
  for (std::size_t i = 0; i < kFqWords; ++i) {
    _mm512_i64scatter_epi64(first + i, offsets<Stride>(), word[i].lanes, 1);
  }
}
template <long long Stride>
LaneFq2 load_fq2(const std::uint64_t* first) {
  return {load<Stride>(first), load<Stride>(first + kFqWords)};
}
template <long long Stride>
void store(const LaneFq2& a, std::uint64_t* first) {
  store<Stride>(a.c0, first);
  store<Stride>(a.c1, first + kFqWords);
}

}  // namespace
}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE
