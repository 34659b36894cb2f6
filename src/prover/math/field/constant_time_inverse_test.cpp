#include "prover/math/field/constant_time_inverse.h"

#include <gtest/gtest.h>

#include "prover/math/field/field.h"

namespace zkp::prover::math {
namespace {

template <class Field>
void expect_usual_inverses() {
  base::SeededRandom random(1);
  std::vector<Field> values = {Field::zero(), Field::one()};
  for (std::size_t bit = 0; bit < Field::kBits; ++bit) {
    Field power;
    power.limb[bit / 64] = std::uint64_t{1} << bit % 64;
    values.insert(values.end(), {power, power - Field{{1}}, power.inverse()});
  }
  while (values.size() < 5000) values.push_back(Field::random(random));
  for (const Field& value : values) {
    ASSERT_EQ(constant_time_inverse(value), value.inverse()) << value.to_decimal();
    ASSERT_EQ(constant_time_inverse(-value), -value.inverse()) << value.to_decimal();
  }
}

TEST(ConstantTimeInverse, EqualsTheUsualOne) {
  expect_usual_inverses<Fr>();
  expect_usual_inverses<Fq>();
}

}  // namespace
}  // namespace zkp::prover::math
