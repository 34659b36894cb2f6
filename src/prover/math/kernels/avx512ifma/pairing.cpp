// This file implements PairingKernel with AVX-512 IFMA. Each lane has its own pair or point.

#if defined(__x86_64__)

#include "prover/math/kernels/avx512ifma/vectors.h"
#include "prover/math/kernels/miller_steps.h"
#include "prover/math/kernels/pairing_kernels.h"
#include "prover/math/kernels/lanes/fq2_lanes.h"

namespace zkp::prover::math::kernels::inline ZKP_CURVE {
namespace {

static_assert(kLanes == kPairingLanes);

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

using Fq12 = math::Fq12Of<LaneFq2>;
using Line = math::LineOf<LaneFq2, curve_constants::kTwist>;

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

// Eight pairs, one in each lane.
struct Pairs {
  Element x, y;
  LaneFq2 addend_x[kAddends], addend_y[kAddends];
  MultipleOf<LaneFq2> multiple;

  [[nodiscard]] Line at_g1(const Line& line) const {
    return {line.constant * y, line.slope * x, line.offset};
  }
};

struct LaneSteps {
  Pairs* pairs;
  std::size_t count;
  LaneFq2 three_b;

  void double_all(Fq12& value) {
    for (std::size_t i = 0; i < count; ++i) {
      value = value * pairs[i].at_g1(pairs[i].multiple.double_step(three_b));
    }
  }
  void add_all(Fq12& value, Addend addend) {
    const auto which = static_cast<std::size_t>(addend);
    for (std::size_t i = 0; i < count; ++i) {
      Pairs& eight = pairs[i];
      value = value *
              eight.at_g1(eight.multiple.add_step(eight.addend_x[which], eight.addend_y[which]));
    }
  }
};

void load_pairs(const LanePair* from, Pairs& to) {
  constexpr long long kStride = sizeof(LanePair);
  to.x = load<kStride>(from->g1.word);
  to.y = load<kStride>(from->g1.word + kFqWords);
  for (std::size_t i = 0; i < kAddends; ++i) {
    to.addend_x[i] = load_fq2<kStride>(from->addends[i].word);
    to.addend_y[i] = load_fq2<kStride>(from->addends[i].word + 2 * kFqWords);
  }
  to.multiple = {to.addend_x[0], to.addend_y[0], LaneFq2::one()};
}

void store_multiples(const Pairs& from, LanePair* to) {
  constexpr long long kStride = sizeof(LanePair);
  store<kStride>(from.multiple.x, to->x);
  store<kStride>(from.multiple.y, to->y);
  store<kStride>(from.multiple.z, to->z);
}

void miller_loop(const signed char* digits, std::size_t digit_count, const std::uint64_t* three_b,
                 LanePair* pairs, std::size_t count, Fq12Words* values) {
  Pairs loaded[kMaxPairs / kLanes];
  for (std::size_t i = 0; i < count; i += kLanes) load_pairs(pairs + i, loaded[i / kLanes]);
  LaneSteps steps{loaded, count / kLanes, load_fq2<0>(three_b)};
  const Fq12 value = run_miller_loop<Fq12>(digits, digit_count, steps);
  const LaneFq2* coefficients[] = {&value.c0.c0, &value.c0.c1, &value.c0.c2,
                                   &value.c1.c0, &value.c1.c1, &value.c1.c2};
  for (std::size_t i = 0; i < 6; ++i) {
    store<sizeof(Fq12Words)>(*coefficients[i], values->coefficient[i]);
  }
  for (std::size_t i = 0; i < count; i += kLanes) store_multiples(loaded[i / kLanes], pairs + i);
}

// Eight points of G1 in Jacobian coordinates, one in each lane. z = 0 is infinity. The formulas are
// from Bernstein and Lange's Explicit-Formulas Database (short Weierstrass, a = 0).
struct Points {
  Element x, y, z;
};

Points doubled(const Points& p) {  // The formula is dbl-2009-l.
  const Element a = squared(p.x);
  const Element b = squared(p.y);
  const Element c = squared(b);
  const Element xb = p.x * b;
  const Element d = lowered(four_times(xb));
  const Element c4 = lowered(four_times(c));
  const Element e = lowered(sum(sum(a, a), a));
  const Element x = lowered(difference(squared(e), sum(d, d)));
  const Element yz = p.y * p.z;
  return {x, lowered(difference(e * (d - x), sum(c4, c4))), yz + yz};
}

// Adds by the formula madd-2004-hmv. REQUIRES: p is not infinity, q or -q.
Points plus(const Points& p, const Element& qx, const Element& qy) {
  const Element zz = squared(p.z);
  const Element h = qx * zz - p.x;
  const Element r = qy * (p.z * zz) - p.y;
  const Element hh = squared(h);
  const Element hhh = h * hh;
  const Element v = p.x * hh;
  const Element x = lowered(difference(squared(r), sum(hhh, sum(v, v))));
  return {x, r * (v - x) - p.y * hhh, p.z * h};
}

Points selected(Mask mask, const Points& where_set, const Points& elsewhere) {
  return {selected(mask, where_set.x, elsewhere.x), selected(mask, where_set.y, elsewhere.y),
          selected(mask, where_set.z, elsewhere.z)};
}

// Runs double-and-add on both halves of the scalar at once. Each step adds nothing, P, lambda P, or
// P + lambda P = -lambda^2 P. The multiple before an addition is even, so it never equals the added
// point or its negative.
void multiply(const std::uint64_t* beta, LaneMultiplication* multiplications) {
  constexpr long long kStride = sizeof(LaneMultiplication);
  const Element x = load<kStride>(multiplications->point.word);
  const Element y = load<kStride>(multiplications->point.word + kFqWords);
  const Element factor = load<0>(beta);
  const Element beta_x = x * factor;
  const Element beta_squared_x = beta_x * factor;
  const Element opposite_y = nothing() - y;
  Vector first = gathered<kStride>(&multiplications->first);
  Vector second = gathered<kStride>(&multiplications->second);
  Points total = {one(), one(), nothing()};
  Mask started;
  for (int bit = 0; bit < 64; ++bit) {
    total = doubled(total);
    const Mask take_first = is_negative(first);
    const Mask take_second = is_negative(second);
    const Mask both = take_first & take_second;
    const Element qx = selected(both, beta_squared_x, selected(take_second, beta_x, x));
    const Element qy = selected(both, opposite_y, y);
    const Mask any = take_first | take_second;
    total = selected(any & started, plus(total, qx, qy),
                     selected(any & ~started, Points{qx, qy, one()}, total));
    started = started | any;
    first = first + first;
    second = second + second;
  }
  store<kStride>(total.x, multiplications->x);
  store<kStride>(total.y, multiplications->y);
  store<kStride>(total.z, multiplications->z);
}

}  // namespace

const PairingKernel kAvx512IfmaPairing = {miller_loop, multiply};

}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE

#endif
