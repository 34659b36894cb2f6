#include "prover/math/ntt/point_ntt.h"

#include <atomic>

#include <gtest/gtest.h>

#include "prover/math/kernels/testing_kernels.h"
#include "prover/math/msm/msm.h"
#include "prover/math/ntt/domain.h"
#include "prover/math/points/testing_points.h"

namespace zkp::prover::math {
namespace {

// The transform of multiples of the generator is the transform of their factors.
template <class Params>
void expect_transforms(const AffinePoint<Params>& generator, std::vector<Fr> values,
                       const Kernels& kernels) {
  const auto log = static_cast<std::size_t>(std::countr_zero(values.size()));
  const auto given = multiply_fixed_base(generator, values, kernels).value();
  ASSERT_TRUE(Domain(log, portable_kernels()).forward(values).ok());
  auto points = given;
  std::atomic<std::size_t> reported = 0;
  const auto count = [&](std::size_t more) { reported += more; };
  ASSERT_TRUE(forward_points<Params>(points, {kernels, {}, count}).ok());
  EXPECT_TRUE(points == multiply_fixed_base(generator, values, kernels).value())
      << kernels.name << ", 2^" << log << " points of " << Params::kName;
  EXPECT_EQ(reported, values.size() / 2 * log);
  if (log > 5) return;
  ASSERT_TRUE(inverse_points<Params>(points, {kernels}).ok());
  EXPECT_TRUE(points == given) << kernels.name << ", 2^" << log << " points of " << Params::kName;
}

TEST(PointNtt, IsTheNttOfTheFactorsInBothGroups) {
  for (const Kernels* kernels : kernels::tested_kernels()) {
    for (const std::size_t log : {0U, 1U, 2U, 4U}) {
      expect_transforms(g1_generator(), seeded_scalars(std::size_t{1} << log, log), *kernels);
      expect_transforms(g2_generator(), seeded_scalars(std::size_t{1} << log, log), *kernels);
    }
  }
}

TEST(PointNtt, TakesEqualPointsAndInfinity) {
  std::vector<Fr> single(16);
  single[5] = Fr::one();
  for (const Kernels* kernels : kernels::tested_kernels()) {
    for (const auto& values : {std::vector<Fr>(16), std::vector<Fr>(16, Fr::one()), single}) {
      expect_transforms(g1_generator(), values, *kernels);
      expect_transforms(g2_generator(), values, *kernels);
    }
  }
}

TEST(PointNtt, TakesMorePointsThanOneTask) {
  expect_transforms(g1_generator(), seeded_scalars(std::size_t{1} << 11, 11), **choose_kernels());
}

TEST(PointNtt, TransformsEachRow) {
  const Kernels& kernels = **choose_kernels();
  for (const std::size_t log : {0U, 1U, 3U}) {
    const std::size_t row = std::size_t{1} << log;
    std::vector<Fr> values = seeded_scalars(std::size_t{1} << 5, 5);
    values.resize(3 * row);
    auto points = multiply_fixed_base(g1_generator(), values, kernels).value();
    ASSERT_TRUE(forward_rows<G1Params>(points, row, {kernels}).ok());
    for (std::size_t first = 0; first < values.size(); first += row) {
      ASSERT_TRUE(Domain(log, kernels).forward(std::span(values).subspan(first, row)).ok());
    }
    EXPECT_TRUE(points == multiply_fixed_base(g1_generator(), values, kernels).value());
  }
}

TEST(PointNtt, IsCancelled) {
  std::stop_source source;
  std::vector points(16, g1_generator());
  const auto stop = [&](std::size_t) { source.request_stop(); };
  const auto status =
      forward_points<G1Params>(points, {portable_kernels(), source.get_token(), stop});
  EXPECT_EQ(status.error().code, base::ErrorCode::cancelled);
}

}  // namespace
}  // namespace zkp::prover::math
