#pragma once

#include "prover/math/kernels/avx512ifma/lane_fq2.h"
#include "prover/math/kernels/pairing_kernels.h"

// One element of Fq12 = Fq2[w] / (w^6 - xi), spread over the lanes, so that a single pairing gains
// from vectors too. Only pairing.cpp includes this header.
namespace zkp::prover::math::kernels::inline ZKP_CURVE {
namespace {

constexpr int kDegree = 6;
constexpr Mask kEvenLanes{0b010101};

// Lane i gets lane number Lane[i] of `first`, or of `second` if the number is kSecond + that lane.
constexpr int kSecond = kLanes;
template <int... Lane>
  requires(sizeof...(Lane) == kDegree)
ZKP_LANES LaneFq2 picked(const LaneFq2& first, const LaneFq2& second) {
  alignas(64) static constexpr std::uint64_t kIndex[kLanes] = {Lane...};
  const __m512i index = load(kIndex).lanes;
  LaneFq2 result;
  for (std::size_t i = 0; i < Fq::kLimbs; ++i) {
    result.c0.limb[i] = {
        _mm512_permutex2var_epi64(first.c0.limb[i].lanes, index, second.c0.limb[i].lanes)};
    result.c1.limb[i] = {
        _mm512_permutex2var_epi64(first.c1.limb[i].lanes, index, second.c1.limb[i].lanes)};
  }
  return result;
}

template <unsigned Bound>
ZKP_LANES LaneFq2 lowered(const Fq2Uncarried<Bound>& a) {
  return {lowered(a.c0), lowered(a.c1)};
}

struct SpreadFq12 {
  LaneFq2 lanes;  // Lane i has the coefficient of w^i. The last two have elements without meaning.

  static SpreadFq12 one() {
    return {picked<kSecond, 0, 0, 0, 0, 0>(LaneFq2::zero(), LaneFq2::one())};
  }

  // In memory, the even powers of w come first.
  static SpreadFq12 load(const Fq12Words& words) {
    Padded padded{words, {}};
    const LaneFq2 stored = load_fq2<kStride>(padded.words.coefficient[0]);
    return {picked<0, 3, 1, 4, 2, 5>(stored, stored)};
  }
  void store(Fq12Words& words) const {
    Padded padded;
    kernels::store<kStride>(picked<0, 2, 4, 1, 3, 5>(lanes, lanes), padded.words.coefficient[0]);
    words = padded.words;
  }

 private:
  static constexpr long long kStride = 8 * kFq2Words;
  struct Padded {
    Fq12Words words;
    std::uint64_t unused[kLanes - kDegree][kFq2Words];
  };
};

// Computes the terms of an element's product with a polynomial in w.
class ProductTerms {
 public:
  explicit ProductTerms(const SpreadFq12& a) : a_(a.lanes), wrapped_(a.lanes.times_non_residue()) {}

  // Returns the element times coefficient * w^Power. All lanes have the same coefficient.
  template <int Power>
  [[nodiscard]] LaneFq2 of(const LaneFq2& coefficient) const {
    constexpr auto kFrom = [](int lane) {
      return lane - Power + (lane < Power ? kSecond + kDegree : 0);
    };
    return picked<kFrom(0), kFrom(1), kFrom(2), kFrom(3), kFrom(4), kFrom(5)>(a_, wrapped_) *
           coefficient;
  }
  template <int Power>
  [[nodiscard]] LaneFq2 of(const SpreadFq12& b) const {
    return of<Power>(picked<Power, Power, Power, Power, Power, Power>(b.lanes, b.lanes));
  }

 private:
  LaneFq2 a_, wrapped_;
};

[[gnu::noinline]] SpreadFq12 operator*(const SpreadFq12& a, const SpreadFq12& b) {
  const ProductTerms terms(a);
  const auto low = sum(sum(terms.of<0>(b), terms.of<1>(b)), terms.of<2>(b));
  const auto high = sum(sum(terms.of<3>(b), terms.of<4>(b)), terms.of<5>(b));
  return {lowered(sum(low, high))};
}

SpreadFq12 squared(const SpreadFq12& a) { return a * a; }

// The line keeps the Montgomery factor that it has in memory, so the product is divided by 2^kSlack.
[[gnu::noinline]] SpreadFq12 operator*(const SpreadFq12& a, const LineWords& line) {
  const auto in_all_lanes = [](const std::uint64_t(&words)[2][kFqWords]) {
    return LaneFq2(broadcast_words<Fq>(words[0]), broadcast_words<Fq>(words[1]));
  };
  constexpr bool kIsD = curve_constants::kTwist == curves::Twist::d_type;  // See LineOf.
  const ProductTerms terms(a);
  return {lowered(sum(sum(terms.of<(kIsD ? 0 : 3)>(in_all_lanes(line.constant)),
                          terms.of<(kIsD ? 1 : 2)>(in_all_lanes(line.slope))),
                      terms.of<(kIsD ? 3 : 0)>(in_all_lanes(line.offset))))};
}

SpreadFq12 conjugate(const SpreadFq12& a) { return {selected(kEvenLanes, a.lanes, -a.lanes)}; }

// The formula is that of math::cyclotomic_squared(). Its three elements l + h s of Fq4 have l in the
// lanes 0 to 2, and h three lanes higher. With m = l h, the square of each is
//   ((l + h) (l + xi h) - m - xi m) + 2 m s,
// so one product of vectors serves all three.
[[gnu::noinline]] SpreadFq12 cyclotomic_squared(const SpreadFq12& element) {
  constexpr int kZero = kSecond, kXi = kSecond;
  const LaneFq2& a = element.lanes;
  const auto moved_down = [](const LaneFq2& x) {
    return picked<3, 4, 5, kZero, kZero, kZero>(x, LaneFq2::zero());
  };
  const LaneFq2 p =
      (a + moved_down(a)) * (picked<0, 1, 2, 0, 1, 2>(a, a) + moved_down(a.times_non_residue()));
  const LaneFq2 xi_p = p.times_non_residue();
  // The even lanes get m + xi m. The odd ones get 2 m, or 2 xi m where the formula has a factor s.
  const auto rest = sum(picked<3, kXi + 5, 4, 3, 5, 4>(p, xi_p),
                        picked<kXi + 3, kXi + 5, kXi + 4, 3, kXi + 5, 4>(p, xi_p));
  const LaneFq2 square = lowered(selected(
      kEvenLanes, difference(picked<0, 0, 1, 1, 2, 2>(p, p), rest), Fq2Uncarried<9>(rest)));
  const auto once = selected(kEvenLanes, difference(square, a), sum(square, a));
  return {lowered(sum(sum(once, once), square))};
}

}  // namespace
}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE
