#include "prover/math/pairing/miller_loop.h"

#include <algorithm>
#include <array>
#include <bit>

#include "prover/math/kernels/miller_steps.h"
#include "prover/math/points/endomorphism.h"
#include "prover/math/points/signed_digits.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

using kernels::Addend;
using kernels::Fq12Words;
using kernels::kAddends;
using kernels::kMaxPairs;
using kernels::kPairingLanes;
using kernels::LanePair;
using kernels::MultipleOf;
using kernels::PointWords;

constexpr bool kIsBn = curve_constants::kFamily == curves::Family::bn;

// The signed digits of 6 x + 2 or of |x|, where x is the parameter of the curve. For BLS12-381, the
// non-adjacent form would only be longer than the binary one.
constexpr auto kLoopDigits = [] {
  if constexpr (kIsBn) {
    return non_adjacent_form<66>(Wide{6} * curve_constants::kParameter + 2);
  } else {
    return binary_digits(curve_constants::kParameter);
  }
}();
static_assert(kLoopDigits.back() == 1);

// Each step has one line function. The loop doubles for each digit but the last, and adds for each
// of those digits that is not 0. On a BN curve, it ends with two more additions.
constexpr std::size_t kLineCount =
    2 * (kLoopDigits.size() - 1) - std::ranges::count(kLoopDigits, 0) + (kIsBn ? 2 : 0);

// The loop of a BLS12 curve runs over -x. Conjugation corrects that, up to the final
// exponentiation.
Fq12 with_sign(const Fq12& value) { return kIsBn ? value : conjugate(value); }

template <class Value, class Steps>
Value run(Steps& steps) {
  return kernels::run_miller_loop<Value>(kLoopDigits.data(), kLoopDigits.size(), steps);
}

const Fq2& three_b() {
  static const Fq2 kThreeB = G2Params::b().doubled() + G2Params::b();
  return kThreeB;
}

using Addends = std::array<G2Affine, kAddends>;

Addends addends_of(const G2Affine& point) {
  const G2Affine once = frobenius(point);
  return {point, -point, once, -frobenius(once)};
}

// On a BN curve, Q is in G2 if and only if (6 x + 2) Q + psi(Q) - psi^2(Q) = -psi^3(Q). On a BLS12
// curve, the relation is -x Q = -psi(Q). The loop has computed the left side. On G2, psi is
// multiplication by q, and the relation holds (Vercauteren 2010). For other points of the twist the
// relation fails; see is_in_subgroup() in the curve's subgroup.cpp.
bool is_in_subgroup(const MultipleOf<Fq2>& multiple, const Addends& addends) {
  const Addend last = kIsBn ? Addend::opposite_frobenius_twice : Addend::opposite;
  const G2Affine want = frobenius(addends[static_cast<std::size_t>(last)]);
  return !multiple.z.is_zero() && multiple.x == want.x * multiple.z &&
         multiple.y == want.y * multiple.z;
}

// The state of a point of G2 in the loop.
struct G2Runner {
  Addends addends;
  MultipleOf<Fq2> multiple;

  explicit G2Runner(const G2Affine& g2)
      : addends(addends_of(g2)), multiple{g2.x, g2.y, Fq2::one()} {}
  Line double_step() { return multiple.double_step(three_b()); }
  Line add_step(Addend addend) {
    const G2Affine& point = addends[static_cast<std::size_t>(addend)];
    return multiple.add_step(point.x, point.y);
  }
};

// Stands in for the loop's value when the line functions are only collected.
struct NoValue {
  static NoValue one() { return {}; }
  friend NoValue squared(NoValue value) { return value; }
};
struct Recording {
  G2Runner runner;
  std::vector<Line> lines;

  void double_all(NoValue& /*value*/) { lines.push_back(runner.double_step()); }
  void add_all(NoValue& /*value*/, Addend addend) { lines.push_back(runner.add_step(addend)); }
};

// The state of a pair in the loop. FreshRunner computes its line functions as it goes.
struct FreshRunner {
  G1Affine g1;
  G2Runner runner;

  [[nodiscard]] Line at_g1(const Line& line) const {
    return {line.constant * g1.y, line.slope * g1.x, line.offset};
  }
};

struct PrecomputedRunner {
  Fq x_over_y, y_inverse;
  const MonicLine* line;

  MonicLine next_line() {
    const MonicLine& next = *line++;
    return {next.slope * x_over_y, next.offset * y_inverse};
  }
};

std::vector<PrecomputedRunner> runners_of(std::span<const PrecomputedPair> pairs) {
  std::vector<Fq> inverses, scratch(pairs.size());
  for (const PrecomputedPair& pair : pairs) inverses.push_back(pair.g1.y);
  invert_batch<Fq>(inverses, scratch);
  std::vector<PrecomputedRunner> result;
  for (const auto& [g1, g2] :
       pairs) {  // For infinity, both factors are 0, and the lines have no effect.
    const Fq z_over_y = g1.z * inverses[result.size()];
    result.push_back({g1.x * z_over_y, g1.z.squared() * z_over_y, g2->lines.data()});
  }
  return result;
}

struct LineProducts {
  std::vector<FreshRunner> fresh;
  std::vector<PrecomputedRunner> precomputed;
  std::vector<Line> lines = {};  // With NoValue, the lines are collected for a kernel to multiply.

  void double_all(auto& value) {
    for (auto& pair : fresh) multiply(value, pair.at_g1(pair.runner.double_step()));
    for (auto& pair : precomputed) multiply(value, pair.next_line());
  }
  void add_all(auto& value, Addend addend) {
    for (auto& pair : fresh) multiply(value, pair.at_g1(pair.runner.add_step(addend)));
    for (auto& pair : precomputed) multiply(value, pair.next_line());
  }

  static void multiply(Fq12& value, const auto& line) { value = value * line; }
  void multiply(NoValue /*value*/, const Line& line) { lines.push_back(line); }
  void multiply(NoValue /*value*/, const MonicLine& line) {
    lines.push_back({Fq2::one(), line.slope, line.offset});
  }
};

Fq12 value_of(LineProducts& steps, const kernels::PairingKernel* kernel) {
  if (kernel == nullptr) return run<Fq12>(steps);
  const std::size_t per_step = steps.fresh.size() + steps.precomputed.size();
  steps.lines.reserve(kLineCount * per_step);
  run<NoValue>(steps);
  static_assert(sizeof(Line) == sizeof(kernels::LineWords));
  Fq12Words value;
  kernel->multiply_lines(kLoopDigits.data(), kLoopDigits.size(),
                         reinterpret_cast<const kernels::LineWords*>(steps.lines.data()), per_step,
                         &value);
  return std::bit_cast<Fq12>(value);
}

LanePair lane_pair(const PointPair& pair) {
  LanePair result{};
  result.g1 = std::bit_cast<PointWords<kernels::kFqWords>>(pair.g1);
  const Addends addends = addends_of(pair.g2);
  for (std::size_t i = 0; i < addends.size(); ++i) {
    result.addends[i] = std::bit_cast<PointWords<kernels::kFq2Words>>(addends[i]);
  }
  return result;
}

// Drops the pairs with infinity, and pads to a multiple of kPairingLanes with pairs that give 1.
std::vector<LanePair> lane_pairs(std::span<const PointPair> pairs) {
  std::vector<LanePair> result;
  for (const PointPair& pair : pairs) {
    if (!pair.g1.is_infinity() && !pair.g2.is_infinity()) result.push_back(lane_pair(pair));
  }
  const LanePair filler = lane_pair({G1Affine::infinity(), g2_generator()});
  while (result.size() % kPairingLanes != 0) result.push_back(filler);
  return result;
}

bool is_in_subgroup(const LanePair& pair) {
  const auto fq2 = [](const std::uint64_t(&words)[kernels::kFq2Words]) {
    return std::bit_cast<Fq2>(words);
  };
  return is_in_subgroup({fq2(pair.x), fq2(pair.y), fq2(pair.z)},
                        std::bit_cast<Addends>(pair.addends));
}

}  // namespace

PrecomputedG2 precompute(const G2Affine& point) {
  if (point.is_infinity()) return {std::vector<MonicLine>(kLineCount)};  // They have no effect.
  Recording recording{G2Runner(point), {}};
  run<NoValue>(recording);
  ZKP_ASSERT(recording.lines.size() == kLineCount);
  std::vector<Fq2> inverses, scratch(kLineCount);
  for (const Line& line : recording.lines) inverses.push_back(line.constant);
  invert_batch<Fq2>(inverses, scratch);
  PrecomputedG2 precomputed;
  for (const Line& line : recording.lines) {
    const Fq2& inverse = inverses[precomputed.lines.size()];
    precomputed.lines.push_back({line.slope * inverse, line.offset * inverse});
  }
  return precomputed;
}

MillerLoop miller_loop(std::span<const PointPair> pairs,
                       std::span<const PrecomputedPair> precomputed, const Kernels& kernels) {
  LineProducts steps{{}, runners_of(precomputed)};
  for (const PointPair& pair : pairs) {
    if (pair.g1.is_infinity() || pair.g2.is_infinity()) continue;
    steps.fresh.push_back({pair.g1, G2Runner(pair.g2)});
  }
  const Fq12 value = with_sign(value_of(steps, tables_of(kernels).pairing));
  return {value, std::ranges::all_of(steps.fresh, [](const FreshRunner& pair) {
            return is_in_subgroup(pair.runner.multiple, pair.runner.addends);
          })};
}

MillerLoop miller_loop_of_many(std::span<const PointPair> pairs, const Kernels& kernels) {
  const kernels::PairingKernel* const kernel = tables_of(kernels).pairing;
  if (kernel == nullptr) return miller_loop(pairs, {}, kernels);
  MillerLoop loop{Fq12::one(), true};
  std::vector<LanePair> all = lane_pairs(pairs);
  const auto three_b_words =
      std::bit_cast<std::array<std::uint64_t, kernels::kFq2Words>>(three_b());
  for (std::size_t i = 0; i < all.size(); i += kMaxPairs) {
    const auto batch = std::span(all).subspan(i, std::min(kMaxPairs, all.size() - i));
    std::array<Fq12Words, kPairingLanes> values;
    kernel->miller_loop(kLoopDigits.data(), kLoopDigits.size(), three_b_words.data(), batch.data(),
                        batch.size(), values.data());
    for (const Fq12Words& value : values) loop.value = loop.value * std::bit_cast<Fq12>(value);
  }
  loop.value = with_sign(loop.value);
  loop.g2_in_subgroup =
      std::ranges::all_of(all, [](const LanePair& pair) { return is_in_subgroup(pair); });
  return loop;
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
