#include "prover/math/kernels/pairing_kernels.h"

#include <array>
#include <bit>
#include <rapidcheck.h>
#include <vector>

#include <gtest/gtest.h>

#include "prover/math/field/fq12.h"
#include "prover/math/kernels/miller_steps.h"
#include "prover/math/kernels/tables.h"
#include "prover/math/kernels/testing_limbs.h"
#include "prover/math/pairing/final_exponentiation.h"
#include "prover/math/pairing/miller_loop.h"
#include "prover/math/points/point.h"

namespace zkp::prover::math {
namespace {

using kernels::Addend;
using kernels::Fq12Words;
using kernels::kPairingLanes;
using kernels::LanePair;
using kernels::MultipleOf;
using kernels::PointWords;

constexpr std::array<signed char, 6> kDigits = {1, 0, -1, 1, 0, 1};

Fq any_fq() {
  Fq ones, top;
  ones.limb.fill(~std::uint64_t{0});
  top.limb.back() = std::bit_floor(Fq::kModulus.back());
  const std::array<Fq, 6> edges = {
      Fq::zero(), Fq{{1}}, -Fq{{1}}, kernels::reduced_by_masking<Fq>(ones.limb), top, -top};
  const auto index = *rc::gen::inRange<std::size_t>(0, edges.size() + 2);
  if (index < edges.size()) return edges.at(index);
  base::SeededRandom random(*rc::gen::arbitrary<std::uint64_t>());
  return Fq::random(random);
}
Fq2 any_fq2() {
  const Fq c0 = any_fq();
  return {c0, any_fq()};
}
// The reference implementation, which handles one pair without lanes.
struct OnePair {
  LanePair pair;
  Fq2 three_b;
  MultipleOf<Fq2> multiple;

  OnePair(const LanePair& lane_pair, const Fq2& b) : pair(lane_pair), three_b(b) {
    const auto [x, y] = std::bit_cast<G2Affine>(lane_pair.addends[0]);
    multiple = {x, y, Fq2::one()};
  }
  [[nodiscard]] Line at_g1(const Line& line) const {
    const auto g1 = std::bit_cast<G1Affine>(pair.g1);
    return {line.constant * g1.y, line.slope * g1.x, line.offset};
  }
  void double_all(Fq12& value) { value = value * at_g1(multiple.double_step(three_b)); }
  void add_all(Fq12& value, Addend addend) {
    const auto point = std::bit_cast<G2Affine>(pair.addends[static_cast<int>(addend)]);
    value = value * at_g1(multiple.add_step(point.x, point.y));
  }
};

Fq2 fq2_of(const std::uint64_t (&words)[2 * Fq::kWords]) { return std::bit_cast<Fq2>(words); }

class EveryPairingKernel : public ::testing::TestWithParam<KernelsChoice> {
 protected:
  void SetUp() override {
    if (!GetParam().runs) GTEST_SKIP() << "this CPU lacks what it needs";
    if (kernel == nullptr) GTEST_SKIP() << "this backend has no PairingKernel";
  }
  const kernels::PairingKernel* kernel = tables_of(*GetParam().kernels).pairing;
};
INSTANTIATE_TEST_SUITE_P(Kernels, EveryPairingKernel, testing::ValuesIn(all_kernels()),
                         [](const auto& choice) { return choice.param.kernels->name; });

// The steps are arithmetic in Fq2 and do not need points of the curve. So the test can use the
// extreme values that would overflow a lane.
TEST_P(EveryPairingKernel, EachLaneMatchesASingleLoop) {
  EXPECT_TRUE(rc::check([this](const std::array<std::uint8_t, 4>& /*more cases*/) {
    const Fq2 three_b = any_fq2();
    std::vector<LanePair> pairs(kPairingLanes);
    std::array<Fq12, kPairingLanes> want;
    std::vector<MultipleOf<Fq2>> ends;
    for (std::size_t i = 0; i < pairs.size(); ++i) {
      pairs[i].g1 = std::bit_cast<PointWords<Fq::kWords>>(any_fq2());
      for (PointWords<2 * Fq::kWords>& addend : pairs[i].addends) {
        addend = std::bit_cast<PointWords<2 * Fq::kWords>>(std::array{any_fq2(), any_fq2()});
      }
      OnePair steps(pairs[i], three_b);
      want.at(i) = kernels::run_miller_loop<Fq12>(kDigits.data(), kDigits.size(), steps);
      ends.push_back(steps.multiple);
    }
    const auto three_b_words = std::bit_cast<std::array<std::uint64_t, 2 * Fq::kWords>>(three_b);
    std::array<Fq12Words, kPairingLanes> values;
    kernel->miller_loop(kDigits.data(), kDigits.size(), three_b_words.data(), pairs.data(),
                        pairs.size(), values.data());
    for (std::size_t i = 0; i < pairs.size(); ++i) {
      RC_ASSERT(std::bit_cast<Fq12>(values.at(i)) == want.at(i));
      RC_ASSERT(fq2_of(pairs[i].x) == ends[i].x);
      RC_ASSERT(fq2_of(pairs[i].y) == ends[i].y);
      RC_ASSERT(fq2_of(pairs[i].z) == ends[i].z);
    }
  }));
}

Fq12 any_fq12() { return {{any_fq2(), any_fq2(), any_fq2()}, {any_fq2(), any_fq2(), any_fq2()}}; }

TEST_P(EveryPairingKernel, LinesGiveTheLoopsValueUpToAPowerOfTwo) {
  struct Lines {
    std::vector<Line> all;
    void double_all(Fq12& value) {
      for (int i = 0; i < 2; ++i) {
        value = value * all.emplace_back(Line{any_fq2(), any_fq2(), any_fq2()});
      }
    }
    void add_all(Fq12& value, Addend /*addend*/) { double_all(value); }
  };
  const auto value_of = [this](const std::vector<Line>& lines) {
    Fq12Words value;
    kernel->multiply_lines(kDigits.data(), kDigits.size(),
                           reinterpret_cast<const kernels::LineWords*>(lines.data()), 2, &value);
    return std::bit_cast<Fq12>(value);
  };
  EXPECT_TRUE(rc::check([&](const std::array<std::uint8_t, 4>& /*more cases*/) {
    Lines lines;
    const auto want = kernels::run_miller_loop<Fq12>(kDigits.data(), kDigits.size(), lines);
    const bool is_d = curve_constants::kTwist == curves::Twist::d_type;
    const Line one = is_d ? Line{Fq2::one(), {}, {}} : Line{{}, {}, Fq2::one()};
    const Fq12 factor = value_of(std::vector(lines.all.size(), one));
    RC_ASSERT(!factor.c0.c0.c0.is_zero());
    RC_ASSERT(factor == (Fq12{{{factor.c0.c0.c0, {}}, {}, {}}, {}}));
    RC_ASSERT(value_of(lines.all) == want * factor);
  }));
}

// Outside of the cyclotomic subgroup, the formulas give no power, but still the same result.
TEST_P(EveryPairingKernel, CyclotomicPowerMatchesThePortableOne) {
  static constexpr std::array<signed char, 9> kExponent = {-7, 0, 3, -1, 5, 0, 7, -3, 1};
  EXPECT_TRUE(rc::check([](const std::array<std::uint8_t, 4>& /*more cases*/) {
    const Fq12 base = any_fq12();
    RC_ASSERT(cyclotomic_power(base, kExponent, *GetParam().kernels) ==
              cyclotomic_power(base, kExponent, portable_kernels()));
  }));
}

TEST_P(EveryPairingKernel, WholePairingMatchesThePortableOne) {
  const G1 p = G1::from_affine(g1_generator()) * Fr::from_u64(5);
  const G2Affine q = (G2::from_affine(g2_generator()) * Fr::from_u64(7)).to_affine();
  const PrecomputedG2 lines = precompute(q), no_lines = precompute(G2Affine::infinity());
  const PointPair pairs[] = {{p.to_affine(), q}, {G1Affine::infinity(), q}};
  const PrecomputedPair precomputed[] = {
      {p.doubled(), &lines}, {G1::infinity(), &lines}, {p, &no_lines}};
  const auto pairing = [&](const Kernels& kernels) {
    return final_exponentiation(miller_loop(pairs, precomputed, kernels).value, kernels);
  };
  const Fq12 want = pairing(portable_kernels());
  EXPECT_FALSE(want.is_one());
  EXPECT_TRUE(pairing(*GetParam().kernels) == want);
}

}  // namespace
}  // namespace zkp::prover::math
