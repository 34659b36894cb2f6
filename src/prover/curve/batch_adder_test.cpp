#include "prover/curve/batch_adder.h"

#include <gtest/gtest.h>

#include "prover/curve/testing_points.h"

#if defined(__x86_64__)
#include <immintrin.h>
#endif

namespace zkp::prover::curve {
namespace {

constexpr std::size_t kMaxCount = 40;  // The count exceeds four times the lanes of a vector.

// A batch of additions, which owns its points.
template <class Params>
struct Sums {
  using Affine = AffinePoint<Params>;

  std::vector<Affine> values;  // The vector holds all a, then all b, then room for the sums.
  std::vector<const Affine*> a, b;
  std::vector<Affine*> out;
  std::vector<std::uint8_t> negate;

  // Selects where the sums are written.
  enum class To { elsewhere, a, b };

  Sums(std::vector<Affine> points, std::vector<std::uint8_t> signs, To to)
      : values(std::move(points)), negate(std::move(signs)) {
    const std::size_t count = negate.size();
    values.resize(3 * count);
    for (std::size_t i = 0; i < count; ++i) {
      a.push_back(&values[i]);
      b.push_back(&values[count + i]);
      out.push_back(&values[(to == To::a ? 0 : to == To::b ? count : 2 * count) + i]);
    }
  }

  std::vector<Affine> add(BatchAdder<Params>& adder) {
    adder.add({a.data(), b.data(), out.data(), negate.data(), negate.size()});
    std::vector<Affine> sums;
    for (const Affine* sum : out) sums.push_back(*sum);
    return sums;
  }

  [[nodiscard]] std::vector<Affine> expected() const {
    std::vector<Affine> sums;
    for (std::size_t i = 0; i < negate.size(); ++i) {
      const Affine left = (negate[i] & kNegateA) != 0 ? -*a[i] : *a[i];
      const Affine right = (negate[i] & kNegateB) != 0 ? -*b[i] : *b[i];
      sums.push_back((JacobianPoint<Params>::from_affine(left) + right).to_affine());
    }
    return sums;
  }
};

class EveryBackendAdds : public testing::TestWithParam<backend::KernelsChoice> {
 protected:
  void SetUp() override {
    if (!GetParam().runs) {
      GTEST_SKIP() << "this CPU lacks what " << GetParam().kernels->name << " needs";
    }
  }

  // Checks every batch size with random points and each destination.
  template <class Params>
  void check_every_count() {
    const auto points = points_for_tests(Params{});
    const auto adder = make_batch_adder<Params>(*GetParam().kernels, kMaxCount);
    base::SeededRandom random(1);
    for (std::size_t count = 0; count <= kMaxCount; ++count) {
      for (const auto to :
           {Sums<Params>::To::elsewhere, Sums<Params>::To::a, Sums<Params>::To::b}) {
        std::vector<AffinePoint<Params>> drawn;
        std::vector<std::uint8_t> signs;
        for (std::size_t i = 0; i < 2 * count; ++i) {
          // Half of the points are small multiples, so that equal and opposite points occur.
          const std::size_t among = random.next_u64() % 2 == 0 ? 17 : points.size();
          drawn.push_back(points[random.next_u64() % among]);
        }
        for (std::size_t i = 0; i < count; ++i) {
          signs.push_back(static_cast<std::uint8_t>(random.next_u64() % 4));
        }
        Sums<Params> sums(drawn, signs, to);
        const auto expected = sums.expected();
        EXPECT_EQ(sums.add(*adder), expected) << count << " additions";
      }
    }
  }

  // Checks all pairs of small multiples with all signs, which covers the special cases.
  template <class Params>
  void check_every_pair() {
    const auto all = points_for_tests(Params{});
    std::vector<AffinePoint<Params>> a, b;
    std::vector<std::uint8_t> signs;
    for (std::size_t i = 0; i < 17 * 17 * 4; ++i) {
      a.push_back(all[i / 4 / 17]);
      b.push_back(all[i / 4 % 17]);
      signs.push_back(static_cast<std::uint8_t>(i % 4));
    }
    a.insert(a.end(), b.begin(), b.end());
    const auto adder = make_batch_adder<Params>(*GetParam().kernels, signs.size());
    Sums<Params> sums(a, signs, Sums<Params>::To::elsewhere);
    const auto expected = sums.expected();
    EXPECT_EQ(sums.add(*adder), expected);
  }
};

INSTANTIATE_TEST_SUITE_P(Kernels, EveryBackendAdds, testing::ValuesIn(backend::all_kernels()),
                         [](const auto& choice) { return choice.param.kernels->name; });

#if defined(__x86_64__)
TEST_P(EveryBackendAdds, KeepsTheRoundingMode) {
  const std::vector<G1Affine> points(2, g1_generator());
  const auto adder = make_batch_adder<G1Params>(*GetParam().kernels, 1);
  Sums<G1Params> sums(points, {0}, Sums<G1Params>::To::elsewhere);
  const std::vector<G1Affine> expected = sums.expected();
  const unsigned before = _mm_getcsr();
  const unsigned mode = _MM_MASK_MASK | _MM_ROUND_UP;
  _mm_setcsr(mode);
  const std::vector<G1Affine> added = sums.add(*adder);
  const unsigned after = _mm_getcsr();
  _mm_setcsr(before);
  EXPECT_EQ(after, mode);
  EXPECT_EQ(added, expected);
}
#endif

TEST_P(EveryBackendAdds, EveryCountInG1) { check_every_count<G1Params>(); }
TEST_P(EveryBackendAdds, EveryCountInG2) { check_every_count<G2Params>(); }
TEST_P(EveryBackendAdds, EveryPairInG1) { check_every_pair<G1Params>(); }
TEST_P(EveryBackendAdds, EveryPairInG2) { check_every_pair<G2Params>(); }

}  // namespace
}  // namespace zkp::prover::curve
