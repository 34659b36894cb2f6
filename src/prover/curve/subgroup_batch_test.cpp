#include <gtest/gtest.h>

#include "prover/curve/msm.h"
#include "prover/curve/testing_points.h"

namespace zkp::prover::curve {
namespace {

TEST(AllInSubgroup, SeesOnePointAmongMany) {
  base::SeededRandom random(1);
  std::vector<Fr> scalars(300);
  for (Fr& scalar : scalars) scalar = Fr::random(random);
  const G2Affine small = point_of_order_10069(random);
  ASSERT_TRUE((G2::from_affine(small).times({10069, 0, 0, 0})).is_infinity());
  for (const backend::KernelsChoice& choice : backend::all_kernels()) {
    if (!choice.runs) continue;
    const auto in_subgroup = [&](std::span<const G2Affine> points) {
      return all_in_subgroup(points, random, *choice.kernels).value();
    };
    std::vector<G2Affine> points =
        multiply_fixed_base(g2_generator(), scalars, *choice.kernels).value();
    points[7] = G2Affine::infinity();
    EXPECT_TRUE(in_subgroup(points));
    EXPECT_TRUE(in_subgroup({}));
    const G2Affine good = points[200];
    points[200] = curve_point(random);
    EXPECT_FALSE(in_subgroup(points)) << choice.kernels->name;
    points[200] = (G2::from_affine(good) + small).to_affine();
    EXPECT_FALSE(in_subgroup(points)) << choice.kernels->name;
  }
}

}  // namespace
}  // namespace zkp::prover::curve
