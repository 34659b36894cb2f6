// These tests show that Valgrind finds leaks, and check the arithmetic for secrets by itself.
#include <cstdlib>
#include <iostream>

#include "prover/math/points/secret_multiplier.h"
#include "prover/tools/constant_time/test_watch.h"

namespace zkp::prover::tools::constant_time::secrets_test {
namespace {

using math::Fr;

class Planted : public ::testing::Test {
 protected:
  void SetUp() override {
    if (std::getenv("ZKP_EXPECT_VALGRIND") == nullptr && !has_valgrind()) GTEST_SKIP();
    ASSERT_TRUE(has_valgrind()) << "this program was compiled without Valgrind's headers";
    ASSERT_EQ(watch.reports(), 0U);
  }

  Watch watch;
  SecretRandom random;
  const Fr secret = math::constant_time_inverse(math::random_secret(random));
  volatile std::uint8_t memory[16] = {};
};

TEST_F(Planted, BranchIsReported) {
  if (secret.limb[0] % 2 != 0) memory[0] = 1;
  EXPECT_EQ(watch.reports(), 1U);
}

TEST_F(Planted, AddressIsReported) {
  memory[0] = memory[secret.limb[0] % std::size(memory)];
  EXPECT_EQ(watch.reports(), 1U);
}

// Eleven points need padding in the vector kernels, and a tree of products in the others.
template <class Params>
void expect_secret_products(const math::AffinePoint<Params>& generator,
                            const math::Kernels& kernels) {
  for (const bool has_zero : {false, true}) {
    std::vector points(has_zero ? 1 : 11, generator);
    points[0] = -generator;
    base::SeededRandom random(kSeed);
    std::vector<Fr> factors(points.size());
    for (Fr& factor : factors) factor = has_zero ? Fr::zero() : Fr::random(random);
    const auto want = math::JacobianPoint<Params>::from_affine(points[0]) * factors[0];
    mark_secret(std::span(factors));
    const Watch watch;
    EXPECT_EQ(math::SecretMultiplier<Params>(kernels).multiply(points, factors), !has_zero);
    watch.expect_no_leak(std::span(points).size_bytes());
    EXPECT_TRUE(points[0] == want.to_affine());
  }
}

TEST(SecretMultiplier, LeaksNothingWithAnyBackend) {
  std::string names;
  for (const math::Kernels* kernels : backends()) {
    SCOPED_TRACE(kernels->name);
    expect_secret_products(math::g1_generator(), *kernels);
    expect_secret_products(math::g2_generator(), *kernels);
    names += std::string(" ") + kernels->name;
  }
  std::cout << "Kernels:" << names << std::endl;
}

}  // namespace
}  // namespace zkp::prover::tools::constant_time::secrets_test
