// This file implements PairingKernel with AVX-512 IFMA.

#if defined(__x86_64__)

#include "prover/math/kernels/avx512ifma/spread_fq12.h"
#include "prover/math/kernels/miller_steps.h"

namespace zkp::prover::math::kernels::inline ZKP_CURVE {
namespace {

static_assert(kLanes == kPairingLanes);

using Fq12 = math::Fq12Of<LaneFq2>;
using Line = math::LineOf<LaneFq2, curve_constants::kTwist>;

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

struct GivenLines {
  const LineWords* next;
  std::size_t per_step;

  void double_all(SpreadFq12& value) {
    for (std::size_t i = 0; i < per_step; ++i) value = value * *next++;
  }
  void add_all(SpreadFq12& value, Addend /*addend*/) { double_all(value); }
};

void multiply_lines(const signed char* digits, std::size_t digit_count, const LineWords* lines,
                    std::size_t per_step, Fq12Words* value) {
  GivenLines steps{lines, per_step};
  run_miller_loop<SpreadFq12>(digits, digit_count, steps).store(*value);
}

void cyclotomic_power(const signed char* digits, std::size_t digit_count, Fq12Words* value) {
  math::power_by_digits(SpreadFq12::load(*value), digits, digit_count).store(*value);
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

const PairingKernel kAvx512IfmaPairing = {miller_loop, multiply, multiply_lines, cyclotomic_power};

}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE

#endif
