#include "prover/math/msm/eisenstein_digits.h"

#include <gtest/gtest.h>

#include "prover/math/kernels/testing_kernels.h"
#include "prover/math/msm/msm.h"
#include "prover/math/points/testing_points.h"

namespace zkp::prover::math::eisenstein_digits_test {
namespace {

// The scalars are random, or near the numbers whose halves are extreme: the multiples of r / 6 and
// the powers of 2. The points repeat, so that sums in buckets collide.
template <class Params>
void check_windows(const AffinePoint<Params>& generator, std::size_t windows) {
  base::SeededRandom random(windows);
  const auto choice = colliding_points(generator);
  const Fr sixth = Fr::from_u64(6).inverse();
  std::vector<AffinePoint<Params>> points;
  std::vector<Uint256> scalars;
  std::vector<Fr> by_point(choice.size());
  for (std::size_t i = 0; i < 300; ++i) {
    const Fr near = i % 3 == 0   ? Fr::random(random)
                    : i % 3 == 1 ? sixth * Fr::from_u64(random.next_u64() % 7)
                                 : Fr::from_u64(2).power(random.next_u64() % Fr::kBits);
    const Fr scalar = (i % 2 == 0 ? near : -near) + Fr::from_u64(random.next_u64() % 3) - Fr::one();
    points.push_back(choice[i % choice.size()]);
    scalars.push_back(scalar.to_standard());
    by_point[i % choice.size()] += scalar;
  }
  auto want = JacobianPoint<Params>::infinity();
  for (std::size_t i = 0; i < choice.size(); ++i)
    want = want + JacobianPoint<Params>::from_affine(choice[i]) * by_point[i];
  for (const Kernels* kernels : kernels::tested_kernels()) {
    EXPECT_EQ(msm(points, scalars, *kernels, {.digits = {.eisenstein_windows = windows}}).value(),
              want)
        << windows << " windows";
  }
}

TEST(EisensteinDigits, GiveTheSumForEachNumberOfWindows) {
  for (std::size_t n = EisensteinDigits::kMinWindows; n <= EisensteinDigits::kMaxWindows; ++n)
    check_windows(g1_generator(), n);
}

TEST(EisensteinDigits, GiveTheSumInG2) {
  for (const std::size_t windows : {19U, 32U}) check_windows(g2_generator(), windows);
}

TEST(EisensteinDigits, NeedASixthAsManyBucketsAsResidues) {
  const EisensteinDigits::Table table(8);
  EXPECT_NEAR(table.bucket_count, (1 << 16) / 6, 1 << 7);
  EXPECT_EQ(std::ranges::count(table.digits, 0), 1);
}

}  // namespace
}  // namespace zkp::prover::math::eisenstein_digits_test
