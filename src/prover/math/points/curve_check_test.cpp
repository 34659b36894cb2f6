#include "prover/math/points/curve_check.h"

#include <gtest/gtest.h>

#include "prover/math/kernels/testing_kernels.h"
#include "prover/math/points/testing_points.h"

namespace zkp::prover::math::curve_check_test {
namespace {

// Changes each number of a point at the places around the ends of vectors and batches.
template <class Params>
void check_group() {
  using Point = AffinePoint<Params>;
  using Numbers = std::array<Fq, sizeof(Point) / sizeof(Fq)>;
  std::vector<Point> choice = points_for_tests(Params{});
  std::erase_if(choice, [](const Point& point) {
    return std::ranges::any_of(std::bit_cast<Numbers>(point), [](const Fq& number) {
      return number.limb.back() == Fq::kModulus.back();
    });
  });
  for (const Kernels* kernels : kernels::tested_kernels()) {
    const auto passes = [&](const std::vector<Point>& points) {
      return are_surely_on_curve<Params>(std::span(points), *kernels);
    };
    EXPECT_TRUE(passes(choice));
    EXPECT_TRUE(passes({}));
    for (const std::size_t count : {1U, 2U, 3U, 4U, 5U, 8U, 9U, 127U, 128U, 129U, 150U}) {
      std::vector<Point> points;
      while (points.size() < count) points.push_back(choice[(1 + points.size()) % choice.size()]);
      EXPECT_TRUE(passes(points)) << count;
      for (const std::size_t place : {std::size_t{0}, count / 2, count - 1}) {
        const Point right = points[place];
        for (std::size_t i = 0; i < Numbers().size(); ++i) {
          auto off = std::bit_cast<Numbers>(right), unreduced = off;
          off[i] += Fq::one();
          std::uint64_t carry = 0;
          for (std::size_t k = 0; k < Fq::kModulus.size(); ++k)
            unreduced[i].limb[k] = add_carry(unreduced[i].limb[k], Fq::kModulus[k], carry);
          for (const Numbers& wrong : {off, unreduced}) {
            points[place] = std::bit_cast<Point>(wrong);
            EXPECT_FALSE(passes(points)) << "number " << i << " of " << place << " in " << count;
          }
        }
        points[place] = right;
      }
    }
  }
}

TEST(CurveCheck, FindsEachWrongPointInG1) { check_group<G1Params>(); }
TEST(CurveCheck, FindsEachWrongPointInG2) { check_group<G2Params>(); }

}  // namespace
}  // namespace zkp::prover::math::curve_check_test
