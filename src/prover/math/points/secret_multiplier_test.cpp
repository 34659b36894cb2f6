// These tests compare the arithmetic for secrets with the arithmetic that runs in variable time.
#include "prover/math/points/secret_multiplier.h"

#include <gtest/gtest.h>

#include "prover/math/kernels/testing_kernels.h"
#include "prover/math/points/complete_point.h"
#include "prover/math/points/endomorphism.h"
#include "prover/math/points/testing_points.h"

namespace zkp::prover::math::secret_multiplier_test {
namespace {

// Returns factors with very short parts, which make sums meet their addends, and with long ones.
std::vector<Fr> special_factors() {
  const Fr x = Fr::from_u64(curve_constants::kParameter), two = Fr::from_u64(2);
  const Fr q = kIsBn ? Fr::from_u64(6) * x * x : -x;
  const Fr ones = Fr::one() + kLambda;
  std::vector<Fr> factors = {Fr::zero()};
  for (const Fr& unit :
       {Fr::one(), kLambda, ones, q, ones + ones * q, two.inverse(), two.power(127)}) {
    factors.insert(factors.end(), {unit, -unit, unit * two, -unit * two});
  }
  return factors;
}

template <class Params>
class Secrets : public testing::Test {
 protected:
  using Affine = AffinePoint<Params>;

  static Affine times(const Affine& point, const Fr& factor) {
    return (JacobianPoint<Params>::from_affine(point) * factor).to_affine();
  }
  Affine random_point() { return times(points_for_tests(Params{})[1], Fr::random(random)); }
  // If the curve has a cofactor, the point is outside the group.
  Affine point_of_curve() {
    if constexpr (std::is_same_v<Params, G1Params>) {
      return point_at_or_after(Fq::random(random));
    } else {
      return point_of_least_order(random);
    }
  }
  // Returns whether affine additions were enough for all backends.
  static bool expect_products(const std::vector<Affine>& points, const std::vector<Fr>& factors) {
    std::vector<Affine> want(points.size());
    std::ranges::transform(points, factors, want.begin(), times);
    bool is_affine = true;
    for (const Kernels* kernels : kernels::tested_kernels()) {
      std::vector<Affine> got = points;
      is_affine &= SecretMultiplier<Params>(*kernels).multiply(got, factors);
      EXPECT_TRUE(got == want) << kernels->name << ", " << points.size() << " points";
    }
    return is_affine;
  }

  base::SeededRandom random{81};
};
using Groups = testing::Types<G1Params, G2Params>;
TYPED_TEST_SUITE(Secrets, Groups);

TYPED_TEST(Secrets, CompleteFormulasAddEqualOppositeAndInfinitePoints) {
  using Point = CompletePoint<TypeParam>;
  const auto points = colliding_points(this->random_point());
  for (const auto& a : points) {
    const auto twice = JacobianPoint<TypeParam>::from_affine(a).doubled();
    EXPECT_TRUE(Point(a).doubled().to_affine() == twice.to_affine());
    EXPECT_TRUE((Point(JacobianPoint<TypeParam>{}) + Point(a)).to_affine() == a);
    for (const auto& b : points) {
      EXPECT_TRUE((Point(twice) + Point(b)).to_affine() == (twice + b).to_affine());
    }
  }
}

TYPED_TEST(Secrets, CompleteFormulasMultiplyByAnyFactor) {
  using Point = CompletePoint<TypeParam>;
  std::vector<Fr> factors = special_factors();
  while (factors.size() < 50) factors.push_back(Fr::random(this->random));
  const auto point = this->random_point(), outside = this->point_of_curve();
  for (const Fr& factor : factors) {
    SCOPED_TRACE(factor.to_decimal());
    EXPECT_TRUE(published_multiple(point, factor) == this->times(point, factor));
    EXPECT_TRUE((Point(outside) * factor).to_affine() == this->times(outside, factor));
    const Point sum = Point::sum_of(
        {{Point(point), factor}, {Point(), factor}, {Point(point), Fr::one() - factor}});
    EXPECT_TRUE(sum.to_affine() == point);
  }
}

// The first power of tau is 1.
TYPED_TEST(Secrets, RandomFactorsAndOneNeedOnlyAffineAdditions) {
  const auto some = colliding_points(this->random_point());
  for (const std::size_t count : {0U, 1U, 2U, 5U, 8U, 9U, 10U, 100U}) {
    std::vector<AffinePoint<TypeParam>> points;
    std::vector<Fr> factors;
    for (std::size_t i = 0; i < count; ++i) {
      points.push_back(some[i % some.size()]);
      factors.push_back(i == 2 ? Fr::one() : Fr::random(this->random));
    }
    EXPECT_TRUE(this->expect_products(points, factors));
    EXPECT_TRUE(this->expect_products(std::vector(count, some[1]), factors));
  }
}

TYPED_TEST(Secrets, ASpecialFactorSpoilsNoProductOfItsBatch) {
  const auto a = this->random_point(), b = this->random_point();
  const Fr other = Fr::random(this->random);
  for (const Fr& factor : special_factors()) {
    SCOPED_TRACE(factor.to_decimal());
    this->expect_products({a, {}, b}, {other, factor, factor});
    this->expect_products({a, a}, {factor, other});
  }
  EXPECT_FALSE(this->expect_products({a, b}, {other, Fr::zero()}));
}

TEST(SecretElements, AreDrawnAndInvertedLikeOthers) {
  base::SeededRandom random(81), same(81);
  std::vector<Fr> got(50), want(50), scratch(50);
  for (Fr& value : got) value = random_secret(random);
  for (Fr& value : want) value = Fr::random(same);
  for (const bool has_zero : {false, true}) {
    if (has_zero) got[7] = want[7] = Fr::zero();
    EXPECT_EQ(invert_secrets<Fr>(got, scratch), !has_zero);
    invert_batch<Fr>(want, scratch);
    EXPECT_TRUE(got == want);
  }
}

}  // namespace
}  // namespace zkp::prover::math::secret_multiplier_test
