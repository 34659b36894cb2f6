// Tests the users of BatchAdder::accumulate() with each backend.
#include <gtest/gtest.h>

#include "prover/math/kernels/testing_kernels.h"
#include "prover/math/msm/bucket_adder.h"
#include "prover/math/msm/uniform/bit_sums.h"
#include "prover/math/points/testing_points.h"

namespace zkp::prover::math::running_sums_test {
namespace {

class RunningSumsOfEveryBackend : public testing::TestWithParam<KernelsChoice> {
 protected:
  void SetUp() override {
    if (!GetParam().runs) {
      GTEST_SKIP() << "this CPU lacks what " << GetParam().kernels->name << " needs";
    }
  }

  template <class Params>
  std::vector<AffinePoint<Params>> random_points(std::size_t count) {
    std::vector<Fr> logarithms(count);
    for (Fr& logarithm : logarithms) logarithm = Fr::random(random_);
    return multiply_fixed_base(points_for_tests(Params{}).back(), logarithms, *GetParam().kernels)
        .value();
  }

  // Lists of any length, whose points have special cases never, rarely or often. The first 17
  // points for tests are infinity and small multiples.
  template <class Params>
  void check_buckets() {
    auto points = random_points<Params>(500);
    std::ranges::copy_n(points_for_tests(Params{}).begin(), 17, points.begin());
    BucketAdder<Params> adder(*GetParam().kernels);
    for (std::uint32_t round = 0; round < 24; ++round) {
      const auto any_index = [&] {
        const bool is_special = random_.next_u64() % 100 < std::array{0U, 1U, 90U}[round % 3];
        return static_cast<Entry>(is_special ? random_.next_u64() % 17
                                             : 17 + random_.next_u64() % 483);
      };
      const bool empty = round % 2 == 0;
      std::vector<std::uint32_t> start = {0};
      std::vector<Entry> entries;
      std::vector<AffinePoint<Params>> buckets, expected;
      for (std::uint32_t i = 0; i < 1 + round * round * 2; ++i) {
        buckets.push_back(empty ? AffinePoint<Params>::infinity() : points[any_index()]);
        auto sum = JacobianPoint<Params>::from_affine(buckets.back());
        for (std::uint64_t left = random_.next_u64() % (i % 50 == 0 ? 300 : 12); left > 0; --left) {
          const Entry index = any_index();
          const bool is_negative = random_.next_u64() % 2 != 0;
          entries.push_back(index | (is_negative ? kNegative : 0));
          sum = sum + (is_negative ? -points[index] : points[index]);
        }
        start.push_back(static_cast<std::uint32_t>(entries.size()));
        expected.push_back(sum.to_affine());
      }
      adder.add_entries(start, entries, points, buckets, empty);
      EXPECT_EQ(buckets, expected) << "round " << round;
    }
  }

  template <class Params>
  void check_skips() {
    const auto points = random_points<Params>(700);
    for (const std::size_t count : {1U, 9U, 130U, 700U}) {
      std::vector<std::uint32_t> indices;
      std::vector<std::uint16_t> bits;
      auto sum = JacobianPoint<Params>::infinity(), expected = sum;
      for (std::uint32_t i = 0; i < count; ++i) {
        indices.push_back(i);
        bits.push_back(static_cast<std::uint16_t>(random_.next_u64() % 2));
        if (bits.back() != 0) expected = expected + points[i];
      }
      ASSERT_TRUE(add_bit_by_bit<Params>(sum, points, {indices, bits, {&count, 1}},
                                         random_.next_u64(), {*GetParam().kernels, random_})
                      .ok());
      EXPECT_TRUE(sum == expected) << count;
    }
  }

  base::SeededRandom random_{1};
};

TEST_P(RunningSumsOfEveryBackend, FillBuckets) {
  check_buckets<G1Params>();
  check_buckets<G2Params>();
}

TEST_P(RunningSumsOfEveryBackend, SkipTheBitsThatAreZero) {
  check_skips<G1Params>();
  check_skips<G2Params>();
}

INSTANTIATE_TEST_SUITE_P(Kernels, RunningSumsOfEveryBackend, testing::ValuesIn(all_kernels()),
                         [](const auto& choice) { return choice.param.kernels->name; });

}  // namespace
}  // namespace zkp::prover::math::running_sums_test
