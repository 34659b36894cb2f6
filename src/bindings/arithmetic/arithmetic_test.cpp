// Tests the functions of zkp.h for other provers against the definitions of their results.
#include <gmock/gmock.h>

#include "bindings/c/test_calls.h"
#include "prover/engine/this_curve.h"
#include "prover/math/ntt/roots.h"
#include "prover/math/points/testing_points.h"

namespace zkp::bindings::calls {
namespace {

namespace math = prover::math;
using math::Fr;
using Scalars = std::vector<Fr>;

const std::string kName(prover::engine::this_curve().name());
const char* const kCurve = kName.c_str();

Scalars random_scalars(std::size_t count, base::Random& random) {
  Scalars scalars(count);
  for (Fr& scalar : scalars) scalar = Fr::random(random);
  return scalars;
}

// A copy of a list at an odd address.
class Misaligned {
 public:
  template <class T>
  explicit Misaligned(const std::vector<T>& list) : bytes_(" ") {
    bytes_.append(reinterpret_cast<const char*>(list.data()), list.size() * sizeof(T));
  }
  operator const void*() const { return bytes_.data() + 1; }

 private:
  std::string bytes_;
};

template <class Params>
void check_msm(decltype(zkp_msm_g1) msm, const math::AffinePoint<Params>& generator) {
  base::SeededRandom random(1);
  const auto choice = math::colliding_points(generator);
  for (const std::size_t count : {0U, 1U, 63U, 64U, 5000U}) {
    Scalars scalars = random_scalars(count, random), by_point(choice.size());
    std::vector<math::AffinePoint<Params>> points;
    for (std::size_t i = 0; i < count; ++i) {
      if (i % 5 == 4) scalars[i] = Fr::from_u64(i % 3) - Fr::one();
      points.push_back(choice[(i + 1) % choice.size()]);
      by_point[(i + 1) % choice.size()] += scalars[i];
    }
    auto expected = math::JacobianPoint<Params>::infinity();
    for (std::size_t i = 0; i < choice.size(); ++i) {
      expected = expected + math::JacobianPoint<Params>::from_affine(choice[i]) * by_point[i];
    }
    math::AffinePoint<Params> sum = generator;
    EXPECT_EQ(finish(msm(kCurve, Misaligned(points), Misaligned(scalars), count, nullptr, &sum)),
              ZKP_OK);
    EXPECT_EQ(sum, expected.to_affine()) << count;
  }
}

TEST(Msm, SumsMultiplesInG1) { check_msm(zkp_msm_g1, math::g1_generator()); }
TEST(Msm, SumsMultiplesInG2) { check_msm(zkp_msm_g2, math::g2_generator()); }

TEST(Msm, SkipsWhatLiesBetweenPoints) {
  base::SeededRandom random(4);
  constexpr std::size_t kCount = 300, kStride = sizeof(math::G2Affine) + 5;
  const Scalars scalars = random_scalars(kCount, random);
  const auto choice = math::colliding_points(math::g2_generator());
  std::vector<math::G2Affine> points;
  base::Bytes apart(kCount * kStride - 5, 0xff);  // Nothing follows the last point.
  for (std::size_t i = 0; i < kCount; ++i) {
    points.push_back(choice[i % choice.size()]);
    std::memcpy(&apart[i * kStride], &points[i], sizeof points[i]);
  }
  math::G2Affine dense{}, sum{};
  const auto with_stride = [&](std::size_t stride) {
    return finish(
        zkp_msm_g2_strided(kCurve, apart.data(), stride, scalars.data(), kCount, nullptr, &sum));
  };
  EXPECT_EQ(finish(zkp_msm_g2(kCurve, points.data(), scalars.data(), kCount, nullptr, &dense)),
            ZKP_OK);
  EXPECT_EQ(with_stride(kStride), ZKP_OK);
  EXPECT_EQ(sum, dense);
  for (const std::size_t stride : {std::size_t{0}, sizeof sum - 1, std::size_t{4097}})
    EXPECT_EQ(with_stride(stride), ZKP_INVALID_ARGUMENT);
}

TEST(Msm, RefusesWrongArgumentsAndLeavesTheSum) {
  const math::G1Affine point = math::g1_generator();
  math::G1Affine sum = point;
  const Fr one = Fr::one(), modulus{Fr::kModulus};
  const auto blame = [&](const char* name, const void* points, const Fr* scalars) {
    const Outcome outcome = finish(zkp_msm_g1(name, points, scalars, 1, nullptr, &sum));
    EXPECT_EQ(outcome, ZKP_INVALID_ARGUMENT);
    return outcome.blame;
  };
  EXPECT_EQ(blame("bls12-377", &point, &one), "unsupported_curve ");
  EXPECT_EQ(blame(nullptr, &point, &one), "wrong_arguments ");
  EXPECT_EQ(blame(kCurve, nullptr, &one), "wrong_arguments ");
  EXPECT_EQ(blame(kCurve, &point, nullptr), "wrong_arguments ");
  EXPECT_EQ(blame(kCurve, &point, &modulus), "malformed ");
  EXPECT_EQ(finish(zkp_msm_g1(kCurve, &point, &one, 1, nullptr, nullptr)), ZKP_INVALID_ARGUMENT);
  EXPECT_EQ(finish(zkp_msm_g1(kCurve, &point, &one, SIZE_MAX, nullptr, &sum)), ZKP_LIMIT_EXCEEDED);
  EXPECT_EQ(sum, point);
}

TEST(Msm, RefusesRandomBytesAsPoints) {
  base::SeededRandom random(2);
  for (const std::size_t count : {3U, 3000U}) {
    base::Bytes points(count * sizeof(math::G2Affine)), sum(sizeof(math::G2Affine));
    random.fill(points);
    const Scalars scalars = random_scalars(count, random);
    for (const auto msm : {zkp_msm_g1, zkp_msm_g2}) {
      EXPECT_EQ(
          finish(msm(kCurve, points.data(), scalars.data(), count, nullptr, sum.data())).blame,
          "malformed ");
    }
  }
}

// Returns the value at x of the polynomial with these values at the first of `size` powers of root.
Fr interpolate(const Scalars& values, const Fr& root, std::size_t size, const Fr& x) {
  Fr sum = Fr::zero(), power = Fr::one();
  for (const Fr& value : values) {
    sum += value * power * (x - power).inverse();
    power = power * root;
  }
  return sum * (x.power(size) - Fr::one()) * Fr::from_u64(size).inverse();
}

TEST(Quotient, DividesTheProductForAnyRoot) {
  base::SeededRandom random(3);
  struct Case {
    std::size_t log_size, count, exponent;
  };
  for (const auto [log_size, count, exponent] :
       {Case{0, 1, 1}, {1, 2, 1}, {3, 0, 5}, {3, 5, 3}, {7, 128, 127}, {13, 700, 4321}}) {
    const std::size_t size = std::size_t{1} << log_size;
    const Fr root = math::root_of_order(log_size).power(exponent);
    const Scalars a = random_scalars(count, random), b = random_scalars(count, random);
    Scalars c(count), h(size, Fr::one());
    std::ranges::transform(a, b, c.begin(), std::multiplies());
    ASSERT_EQ(finish(zkp_quotient(kCurve, Misaligned(a), Misaligned(b), count, &root, size, nullptr,
                                  h.data())),
              ZKP_OK);

    const Fr x = Fr::random(random);
    Fr h_at_x = Fr::zero();
    math::bit_reverse(h);
    for (std::size_t i = size; i-- > 0;) h_at_x = h_at_x * x + h[i];
    const auto at_x = [&](const Scalars& values) { return interpolate(values, root, size, x); };
    EXPECT_EQ(h_at_x * (x.power(size) - Fr::one()), at_x(a) * at_x(b) - at_x(c)) << log_size;
  }
}

TEST(Quotient, HasTheValuesOnTheCosetOfAnyRoot) {
  base::SeededRandom random(5);
  for (const std::size_t log_size : {0U, 1U, 4U}) {
    const std::size_t size = std::size_t{1} << log_size, count = size - size / 4;
    const Fr root = math::root_of_order(log_size + 1).power(7);
    const Scalars a = random_scalars(count, random), b = random_scalars(count, random);
    Scalars c(count), values = a;
    std::ranges::transform(a, b, c.begin(), std::multiplies());
    values.resize(size);
    ASSERT_EQ(finish(zkp_quotient_on_coset(kCurve, values.data(), b.data(), count, &root, size,
                                           nullptr, values.data())),
              ZKP_OK);
    for (std::size_t i = 0; i < size; ++i) {
      const auto at = [&](const Scalars& list) {
        return interpolate(list, root.squared(), size, root.power(2 * i + 1));
      };
      EXPECT_EQ(values[i], at(a) * at(b) - at(c)) << i << " of " << size;
    }
  }
}

TEST(Quotient, RefusesWrongArguments) {
  const Scalars ones(4, Fr::one()), too_large(4, Fr{Fr::kModulus});
  const Fr root = math::root_of_order(2);
  Scalars h(8);
  const auto run = [&](const Scalars& b, const Fr& generator, std::size_t size) {
    return finish(
        zkp_quotient(kCurve, ones.data(), b.data(), 4, &generator, size, nullptr, h.data()));
  };
  EXPECT_EQ(run(ones, root, 4), ZKP_OK);
  EXPECT_EQ(run(too_large, root, 4).message, "b: a number is not less than r");
  EXPECT_EQ(run(ones, root.squared(), 4).message, "the root does not have the order 4");
  EXPECT_EQ(run(ones, root, 8).message, "the root does not have the order 8");
  for (const std::size_t size : {0U, 2U, 6U})
    EXPECT_EQ(run(ones, root, size), ZKP_INVALID_ARGUMENT);
  EXPECT_EQ(run(ones, root, std::size_t{1} << 29), ZKP_LIMIT_EXCEEDED);
}

// The other prover's time varies anyway, so a variable that is set for all programs must not stop it.
TEST(Arithmetic, WorksForAUniformJob) {
  const auto job = new_job();
  ASSERT_EQ(finish(zkp_job_set_timing(job, "uniform")), ZKP_OK);
  const Fr one = Fr::one();
  math::G1Affine sum{};
  EXPECT_EQ(finish(zkp_msm_g1(kCurve, &math::g1_generator(), &one, 1, job, &sum)), ZKP_OK);
  EXPECT_EQ(sum, math::g1_generator());
}

}  // namespace
}  // namespace zkp::bindings::calls
