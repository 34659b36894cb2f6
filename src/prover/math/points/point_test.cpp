#include "prover/math/points/point.h"

#include <rapidcheck.h>

#include <gtest/gtest.h>

#include "prover/math/points/endomorphism.h"
#include "prover/math/points/testing_points.h"

namespace zkp::prover::math {
namespace {

template <class Params>
JacobianPoint<Params> generator() {
  if constexpr (std::is_same_v<Params, G1Params>) {
    return G1::from_affine(g1_generator());
  } else {
    return G2::from_affine(g2_generator());
  }
}

Fr random_scalar() {
  base::SeededRandom random(*rc::gen::arbitrary<std::uint64_t>());
  return Fr::random(random);
}

// Returns a multiple of the generator, often a small one, so that equal and opposite points occur.
template <class Params>
JacobianPoint<Params> random_point() {
  const bool small = *rc::gen::arbitrary<bool>();
  const Fr scalar = small ? Fr::from_u64(*rc::gen::inRange<std::uint64_t>(0, 4)) : random_scalar();
  const bool negative = *rc::gen::arbitrary<bool>();
  return generator<Params>() * (negative ? -scalar : scalar);
}

template <class Params>
class PointTest : public testing::Test {};
using BothGroups = testing::Types<G1Params, G2Params>;
TYPED_TEST_SUITE(PointTest, BothGroups);

TYPED_TEST(PointTest, GeneratorIsInItsGroup) {
  EXPECT_TRUE(is_in_subgroup(generator<TypeParam>().to_affine()));
  EXPECT_TRUE(generator<TypeParam>().times(Fr::kModulus).is_infinity());
}

TYPED_TEST(PointTest, AdditionFormsAnAbelianGroup) {
  using Point = JacobianPoint<TypeParam>;
  EXPECT_TRUE(rc::check([] {
    const auto a = random_point<TypeParam>();
    const auto b = random_point<TypeParam>();
    const auto c = random_point<TypeParam>();
    RC_ASSERT(a + b == b + a);
    RC_ASSERT((a + b) + c == a + (b + c));
    RC_ASSERT(a + Point::infinity() == a);
    RC_ASSERT(Point::infinity() + a == a);
    RC_ASSERT((a + -a).is_infinity());
    RC_ASSERT(a + a == a.doubled());
    RC_ASSERT((a + b).to_affine().is_on_curve());
  }));
}

TYPED_TEST(PointTest, MixedAdditionIsAddition) {
  EXPECT_TRUE(rc::check([] {
    const auto a = random_point<TypeParam>();
    const auto b = random_point<TypeParam>();
    RC_ASSERT(a + b.to_affine() == a + b);
    RC_ASSERT(a + a.to_affine() == a.doubled());
    RC_ASSERT((a + (-a).to_affine()).is_infinity());
  }));
}

TYPED_TEST(PointTest, MultiplicationIsLinear) {
  EXPECT_TRUE(rc::check([] {
    const auto p = random_point<TypeParam>();
    const Fr a = random_scalar();
    const Fr b = random_scalar();
    RC_ASSERT(p * a + p * b == p * (a + b));
    RC_ASSERT((p * a) * b == p * (a * b));
    RC_ASSERT(p * Fr::one() == p);
    RC_ASSERT((p * Fr::zero()).is_infinity());
  }));
}

TYPED_TEST(PointTest, ToAffineBatchIsToAffineOfEach) {
  EXPECT_TRUE(rc::check([] {
    std::vector<JacobianPoint<TypeParam>> points(*rc::gen::inRange<std::size_t>(0, 9));
    for (auto& point : points) point = random_point<TypeParam>();
    const auto affine = to_affine_batch<TypeParam>(points);
    RC_ASSERT(affine.size() == points.size());
    for (std::size_t i = 0; i < points.size(); ++i) RC_ASSERT(affine[i] == points[i].to_affine());
  }));
}

TYPED_TEST(PointTest, InfinityIsZeroZeroAndOnTheCurve) {
  using Point = JacobianPoint<TypeParam>;
  const auto infinity = Point::infinity().to_affine();
  EXPECT_TRUE(infinity.x.is_zero() && infinity.y.is_zero());
  EXPECT_TRUE(infinity.is_on_curve());
  EXPECT_TRUE(is_in_subgroup(infinity));
  EXPECT_TRUE(Point::from_affine(infinity).is_infinity());
}

TYPED_TEST(PointTest, OffTheCurveIsNoticed) {
  auto point = generator<TypeParam>().to_affine();
  point.y += decltype(point.y)::one();
  EXPECT_FALSE(point.is_on_curve());
  EXPECT_FALSE(is_in_subgroup(point));
}

G2Affine random_curve_point() {
  base::SeededRandom random(*rc::gen::arbitrary<std::uint64_t>());
  return curve_point(random);
}

TEST(SubgroupOfG2, CheckMatchesMultiplicationByR) {
  EXPECT_TRUE(rc::check([] {
    const G2 inside = generator<G2Params>() * random_scalar();
    const G2 twist_point = G2::from_affine(random_curve_point());
    const G2 cleared =
        twist_point.times_words(curve_constants::kG2Cofactor);  // The point has order r.
    const G2 cofactor_part = twist_point.times(Fr::kModulus);   // Its order divides the cofactor.
    for (const G2& point : {inside, twist_point, cleared, cofactor_part, inside + cofactor_part}) {
      RC_ASSERT(point.to_affine().is_on_curve());
      RC_ASSERT(is_in_subgroup(point.to_affine()) == point.times(Fr::kModulus).is_infinity());
    }
    RC_ASSERT(!cleared.is_infinity() && is_in_subgroup(cleared.to_affine()));
    RC_ASSERT(!is_in_subgroup(twist_point.to_affine()));
    RC_ASSERT(!is_in_subgroup(cofactor_part.to_affine()));
  }));
}

TEST(SubgroupOfG1, CheckMatchesMultiplicationByR) {
  EXPECT_TRUE(rc::check([](std::uint64_t seed) {
    base::SeededRandom random(seed);
    const G1 inside = generator<G1Params>() * random_scalar();
    const G1 any = G1::from_affine(point_at_or_after(Fq::random(random)));
    const G1 cofactor_part = any.times(Fr::kModulus);
    const G1 first = G1::from_affine(point_at_or_after({}));  // On BLS12-381, it has order 3.
    for (const G1& point :
         {inside, any, cofactor_part, inside + cofactor_part, first, inside + first}) {
      RC_ASSERT(is_in_subgroup(point.to_affine()) == point.times(Fr::kModulus).is_infinity());
    }
    RC_ASSERT(is_in_subgroup(any.to_affine()) == !G1Params::kHasCofactor);
    RC_ASSERT(is_in_subgroup(any.times_words(curve_constants::kG1Cofactor).to_affine()));
  }));
}

TEST(Frobenius, MultipliesByQInG2) {
  const G2 p = generator<G2Params>() * Fr::from_u64(12345);
  EXPECT_EQ(frobenius(p), p.times_words(Fq::kModulus));
  EXPECT_EQ(G2::from_affine(frobenius(p.to_affine())), frobenius(p));
  EXPECT_TRUE(frobenius(G2::infinity()).is_infinity());
}

}  // namespace
}  // namespace zkp::prover::math
