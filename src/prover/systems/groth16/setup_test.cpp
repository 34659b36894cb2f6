#include "prover/systems/groth16/setup.h"

#include <gtest/gtest.h>

#include "prover/systems/groth16/key_shape.h"
#include "prover/systems/groth16/test_circuits.h"

namespace zkp::prover::systems::groth16 {

namespace {

using base::ErrorCode;

circom::ConstraintSystem empty_system(std::size_t constraints, std::uint32_t public_count) {
  circom::ConstraintSystem system;
  system.wire_count = 1 + public_count;
  system.public_input_count = public_count;
  for (auto* matrix : {&system.a, &system.b, &system.c}) {
    matrix->row_start.resize(constraints + 1);
  }
  return system;
}

std::vector<G1Affine> times(std::span<const G1Affine> points, const Fr& factor) {
  std::vector<G1Affine> products;
  for (const G1Affine& point : points) {
    products.push_back((math::G1::from_affine(point) * factor).to_affine());
  }
  return products;
}

TEST(DomainLog, IsTheSmallestPowerOfTwoAboveConstraintsAndSignals) {
  struct Case {
    std::size_t constraints;
    std::uint32_t public_count, log;
  };
  for (const Case& c : {Case{0, 0, 1}, Case{1, 0, 1}, Case{1, 1, 2}, Case{2, 1, 2}, Case{3, 0, 2},
                        Case{3, 1, 3}, Case{4, 0, 3}, Case{65520, 15, 16}, Case{65520, 16, 17}}) {
    EXPECT_EQ(*domain_log2_of(empty_system(c.constraints, c.public_count)), c.log)
        << c.constraints << ' ' << c.public_count;
  }
  EXPECT_EQ(*domain_log2_of(empty_system(0, (1U << 27) - 1)), 27U);
  EXPECT_EQ(code_of(domain_log2_of(empty_system(0, 1U << 27))), ErrorCode::invalid_argument);
}

TEST(Setup, RefusesMalformedSystems) {
  base::SeededRandom random(1);
  const Job options{.kernels = kernels(), .random = random};
  auto wire = multiplication(3, 4).system;
  wire.c.terms[0].wire = 4;
  EXPECT_EQ(code_of(setup(wire, options)), ErrorCode::invalid_argument);
  auto rows = multiplication(3, 4).system;
  rows.b.append_row({});
  EXPECT_EQ(code_of(setup(rows, options)), ErrorCode::invalid_argument);
  auto signals = multiplication(3, 4).system;
  signals.public_input_count = 3;
  EXPECT_EQ(code_of(setup(signals, options)), ErrorCode::invalid_argument);
}

TEST(Setup, GivesAValidKeyOfTheRightSizes) {
  base::SeededRandom random(1);
  const Instance made = random_instance(5, 9, 2);
  const auto key = setup(made.system, {.kernels = kernels(), .random = random});
  ASSERT_TRUE(key.ok());
  for (const auto& point : key->verifying.ic) {
    EXPECT_TRUE(!point.is_infinity() && math::is_in_subgroup(point));
  }
  EXPECT_EQ(key->verifying.gamma2, -math::g2_generator());
  EXPECT_EQ(key->domain_log2, 4U);
  EXPECT_EQ(key->a.size(), made.system.wire_count);
  EXPECT_EQ(key->c.size(), made.system.wire_count - 3);
  EXPECT_EQ(key->verifying.ic.size(), 3U);
  EXPECT_EQ(key->h.size(), 16U);
  EXPECT_EQ(key->terms.size(), made.system.a.terms.size() + made.system.b.terms.size() + 3);

  const auto other = setup(made.system, {.kernels = kernels(), .random = random});
  ASSERT_TRUE(other.ok());
  EXPECT_NE(other->verifying.delta2, key->verifying.delta2);
  EXPECT_NE(other->a, key->a);
}

TEST(Setup, DividesTheSecretPartByDelta) {
  const Instance made = random_instance(6, 20, 2);
  base::SeededRandom random(1);
  const Job options{.kernels = kernels(), .random = random};
  const auto with_delta = random_trapdoor(7);
  base::Secret<Trapdoor> without(with_delta.reveal());
  without.reveal_mutable().delta = Fr::one();
  const auto key = setup_with_trapdoor(made.system, with_delta, options);
  const auto plain = setup_with_trapdoor(made.system, without, options);
  ASSERT_TRUE(key.ok() && plain.ok());
  EXPECT_EQ(times(key->c, with_delta.reveal().delta), plain->c);
  EXPECT_EQ(times(key->h, with_delta.reveal().delta), plain->h);
  EXPECT_EQ(key->a, plain->a);
  EXPECT_EQ(key->b2, plain->b2);
  EXPECT_EQ(key->verifying.ic, plain->verifying.ic);
  EXPECT_EQ(key->delta1, times({&plain->delta1, 1}, with_delta.reveal().delta)[0]);
}

// Requests a stop after `left` progress reports.
struct StopAfter {
  std::stop_source source;
  int left;
  void operator()(double, const char*) {
    if (--left == 0) source.request_stop();
  }
};

TEST(Setup, StopsWhenAsked) {
  const auto system = random_instance(1, 50, 1).system;
  base::SeededRandom random(1);
  for (const int reports : {0, 1, 2}) {
    std::stop_source source;
    if (reports == 0) source.request_stop();
    const Job options{.kernels = kernels(),
                      .random = random,
                      .stop = source.get_token(),
                      .progress = StopAfter{source, reports}};
    EXPECT_EQ(code_of(setup(system, options)), ErrorCode::cancelled) << reports;
  }
}

TEST(Setup, ReportsProgressUpToOne) {
  const auto system = random_instance(1, 50, 1).system;
  base::SeededRandom random(1);
  double last = 0;
  bool rises = true;
  const Progress listener = [&](double fraction, const char*) {
    rises = rises && fraction >= last;
    last = fraction;
  };
  ASSERT_TRUE(setup(system, {.kernels = kernels(), .random = random, .progress = listener}).ok());
  EXPECT_TRUE(rises);
  EXPECT_DOUBLE_EQ(last, 1);
}

}  // namespace
}  // namespace zkp::prover::systems::groth16
