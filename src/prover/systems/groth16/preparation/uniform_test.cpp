// Compares the sums of uniform proofs with those of the plain prover, with and without preparation.
#include <gtest/gtest.h>

#include "prover/circom/constraints/wire_ranges.h"
#include "prover/math/msm/runners/testing_executors.h"
#include "prover/math/msm/runners/thread_runner.h"
#include "prover/systems/groth16/preparation/test_preparations.h"
#include "prover/systems/groth16/uniform_proof.h"

namespace zkp::prover::systems::groth16::uniform_test {
namespace {

// Appends `count` pairs of bits, each with its XOR and its difference, which may be -1.
Instance with_bits(Instance made, std::uint32_t count, const std::function<bool()>& next_bit) {
  std::vector<Fr> values;
  for (const auto& value : made.witness.reveal()) values.push_back(Fr::from_standard(value));
  const auto add_row = [&](std::vector<circom::Term> a, std::vector<circom::Term> b,
                           std::vector<circom::Term> c) {
    made.system.a.append_row(a);
    made.system.b.append_row(b);
    made.system.c.append_row(c);
  };
  const Fr one = Fr::one();
  for (std::uint32_t i = 0; i < count; ++i) {
    const auto x = static_cast<std::uint32_t>(values.size()), y = x + 1;
    const Fr first = next_bit() ? one : Fr{}, second = next_bit() ? one : Fr{};
    values.insert(values.end(), {first, second, (first - second).squared(), first - second});
    for (const std::uint32_t bit : {x, y}) add_row({{bit, one}}, {{0, -one}, {bit, one}}, {});
    add_row({{x, one + one}}, {{y, one}}, {{x, one}, {y, one}, {x + 2, -one}});
    add_row({}, {}, {{x, one}, {y, -one}, {x + 3, -one}});
  }
  made.system.wire_count = static_cast<std::uint32_t>(values.size());
  made.witness = witness_of(values);
  return made;
}

// Records the scalars that the bucket method would get.
class RecordingRunner final : public math::MsmRunner {
 public:
  base::Status add(const math::Msm<math::G1Params>& msm) override { return record(msm.scalars); }
  base::Status add(const math::Msm<math::G2Params>& msm) override { return record(msm.scalars); }
  base::Status run_parts(std::span<const Part> parts, bool /*may_overlap*/) override {
    for (const Part& part : parts) ZKP_CHECK(part());
    return {};
  }

  std::vector<math::Uint256> scalars;

 private:
  base::Status record(std::span<const math::Uint256> more) {
    scalars.insert(scalars.end(), more.begin(), more.end());
    return {};
  }
};

class UniformProofs : public testing::Test {
 protected:
  void expect_plain_sums(const ProvingKeyView& key, const UniformPlans& plans,
                         const circom::Witness& witness) {
    math::ThreadMsmRunner threads(job_);
    math::LocalExecutors workers(3, kernels());
    ProofSums plain(key, job_, threads), uniform(key, job_, threads),
        dispatched(key, job_, workers.dispatcher);
    ASSERT_TRUE(begin_proof(plain, witness, Values::witness).ok());
    ASSERT_TRUE(plans.begin_proof(uniform, witness).ok());
    ASSERT_TRUE(plans.begin_proof(dispatched, witness).ok() && workers.work_until_idle().ok());
    for (const ProofSums* sums : {&uniform, &dispatched}) {
      EXPECT_TRUE(sums->points.reveal().a == plain.points.reveal().a);
      EXPECT_TRUE(sums->points.reveal().b == plain.points.reveal().b);
      EXPECT_TRUE(sums->points.reveal().c == plain.points.reveal().c);
    }
    const Blinding fixed{Fr::from_u64(3), Fr::from_u64(5)};
    EXPECT_EQ(finish_proof(uniform, witness, &fixed).value(),
              finish_proof(plain, witness, &fixed).value());
  }
  Instance with_random_bits(Instance made, std::uint32_t count) {
    return with_bits(std::move(made), count, [this] { return random_.next_u64() % 2 != 0; });
  }
  void use_ranges_of(const Instance& made) {
    job_.ranges = std::make_shared<const WireRanges>(circom::prove_ranges(made.system));
  }

  base::SeededRandom random_{1};
  Job job_{.kernels = kernels(), .random = random_};
};

TEST_F(UniformProofs, HaveThePlainSumsForAnyValues) {
  for (std::uint32_t seed = 0; seed < 6; ++seed) {
    SCOPED_TRACE(seed);
    Instance made =
        with_random_bits(random_instance(seed, seed * seed * 3, seed % 3), 1 + seed * 7);
    const ProvingKey owner = key_of(made.system, seed);
    const ProvingKeyView key(owner);
    const UniformPlans plans(key);
    use_ranges_of(made);
    expect_plain_sums(key, plans, made.witness);
    const auto values = made.witness.reveal_mutable();
    const math::Uint256 outside[] = {{2}, {1, 0, 0, 1}, (-Fr::from_u64(2)).to_standard()};
    values[values.size() - 1 - seed % 4] = outside[seed % 3];
    expect_plain_sums(key, plans, made.witness);
    std::ranges::fill(values.subspan(1), math::Uint256{seed % 2});
    expect_plain_sums(key, plans, made.witness);
  }
}

TEST_F(UniformProofs, HaveThePlainSumsWithEachPreparation) {
  Instance made = with_random_bits(power_chain(5), 9);
  const ProvingKey owner = key_of(made.system);
  const ProvingKeyView key(owner);
  const WireRanges ranges = circom::prove_ranges(made.system);
  Structure structure = structure_of(key, &made.system.c).value();
  assume_uniform_work(structure, ranges);
  auto broken = circom::Witness::copy_of(made.witness.reveal());
  broken.reveal_mutable()[broken.size() - 2] = {3};
  for (const Quotient quotient : {Quotient::coset, Quotient::domain, Quotient::folded}) {
    for (const Tables tables : {Tables{}, Tables{.usual = 16}}) {
      auto points = prepare(key, &made.system.c, structure,
                            {quotient, BaselineRows::none, tables, tables, tables}, job_)
                        .value();
      points.timing = Timing::uniform;
      points.ranges = ranges;
      const StoredKey stored(std::move(points), key);
      const UniformPlans plans(key, &stored.prepared);
      expect_plain_sums(key, plans, made.witness);
      expect_plain_sums(key, plans, broken);
    }
  }
}

TEST_F(UniformProofs, GiveTheBucketsAsManyLongAndFreshScalarsForEachWitness) {
  const Instance zeros = with_bits(multiplication(0, 0), 15, [] { return false; });
  const Instance others = with_random_bits(multiplication(1, 1), 15);
  const ProvingKey owner = key_of(zeros.system);
  const ProvingKeyView key(owner);
  const UniformPlans plans(key);
  RecordingRunner runner;
  const auto count_for = [&](const Instance& made) {
    const std::size_t before = runner.scalars.size();
    ProofSums sums(key, job_, runner);
    EXPECT_TRUE(plans.begin_proof(sums, made.witness).ok());
    return runner.scalars.size() - before;
  };
  const std::size_t without_ranges = count_for(zeros);
  EXPECT_EQ(count_for(zeros), without_ranges);
  EXPECT_EQ(count_for(others), without_ranges);
  use_ranges_of(zeros);
  // Only the quotient and the product z = x y remain: z and x in A, y in B, and x and y in C.
  EXPECT_EQ(count_for(zeros), key.domain_size() + 5);
  EXPECT_EQ(count_for(others), key.domain_size() + 5);
  for (const auto& scalar : runner.scalars) EXPECT_GT(math::signed_of(scalar).bits, 220U);
  std::ranges::sort(runner.scalars);
  EXPECT_EQ(std::ranges::adjacent_find(runner.scalars), runner.scalars.end());
}

// Both kinds of terms fill several tasks. The points repeat, and include infinity.
TEST_F(UniformProofs, SplitALargeMsmIntoTasks) {
  std::vector<Fr> logarithms(50);
  for (Fr& logarithm : std::span(logarithms).subspan(1)) logarithm = Fr::random(random_);
  const auto few = math::multiply_fixed_base(math::g1_generator(), logarithms, kernels()).value();
  const auto range_of = [](std::size_t i) {
    return i % 1000 == 0 ? ValueRange{-3000, 1000} : i % 5 == 0 ? ValueRange{0, 3} : ValueRange{};
  };
  std::vector<G1Affine> points;
  std::vector<math::Uint256> scalars;
  Fr expected;
  for (std::size_t i = 0; i < 45'000; ++i) {
    points.push_back(few[i % 49]);
    scalars.push_back({random_.next_u64() % 4});
    expected += logarithms[i % 49] * Fr::from_standard(scalars[i]);
  }
  const auto plan =
      math::UniformMsm<math::G1Params>::plan(base::UnalignedSpan<G1Affine>(points), range_of, job_)
          .value();
  math::G1 sum = math::G1::infinity();
  const auto scalar_of = [&](std::size_t i) -> const math::Uint256& { return scalars[i]; };
  const auto seed = math::draw_mask_seed(random_);
  ASSERT_TRUE(
      math::ThreadMsmRunner(job_).add(plan.masked_terms(sum, scalar_of, seed.reveal())).ok());
  ASSERT_TRUE(plan.add_rest(sum, scalar_of, seed.reveal(), job_).ok());
  EXPECT_TRUE(sum == math::G1::from_affine(math::g1_generator()) * expected);
}

TEST_F(UniformProofs, HaveCachesWithRangesAndWithoutABaseline) {
  const Instance made = with_random_bits(multiplication(1, 1), 500);
  const ProvingKey key = key_of(made.system);
  const WireRanges ranges = circom::prove_ranges(made.system);
  const auto prepared =
      prepare(key, {.timing = Timing::uniform, .ranges = ranges}, job_).value().key;
  EXPECT_EQ(prepared.ranges, ranges);
  EXPECT_FALSE(prepared.c.empty() || prepared.baseline);
}

}  // namespace
}  // namespace zkp::prover::systems::groth16::uniform_test
