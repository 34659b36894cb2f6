#include "prover/systems/groth16/formats/compact_key.h"

#include <gtest/gtest.h>

#include "prover/circom/formats/test_files.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/setup.h"
#include "prover/systems/groth16/synthetic.h"

namespace zkp::prover::systems::groth16::compact_key_test {
namespace {

ProvingKey seeded_key(std::size_t constraint_count) {
  base::SeededRandom random(constraint_count);
  auto system = synthetic_circuit(constraint_count, 1).system;
  for (auto& term : system.a.terms) term.coefficient = Fr::from_u64(1 + random.next_u64() % 200);
  return setup(system, {math::portable_kernels(), random}).value();
}

void expect_same(const StoredKey& compact, const ProvingKey& key) {
  const auto view = compact.view(circom::PointChecks::subgroup);
  ASSERT_TRUE(view.ok()) << view.error().message;
  const ProvingKey& back = *view->copies;
  EXPECT_TRUE(back.verifying == key.verifying && back.terms == key.terms);
  EXPECT_TRUE(back.a == key.a && back.b2 == key.b2 && back.c == key.c && back.h == key.h);
}

TEST(CompactKey, HasAllThatAProofNeeds) {
  for (const std::size_t count : {1U, 2U, 7U, 64U, 150U}) {
    const ProvingKey key = seeded_key(count);
    const base::Bytes file = write_compact_key(write_zkey(key)).value();
    expect_same(*open_stored_key(file).value(), key);
  }
}

TEST(CompactKey, CanBeUnpackedInPiecesOfAnySize) {
  const ProvingKey key = seeded_key(20);
  const base::Bytes file = write_compact_key(write_zkey(key)).value();
  for (const std::size_t step : {1U, 33U, 1000U}) {
    PointsAhead ahead;
    for (std::size_t size = 0; size < file.size(); size += step)
      ahead.extend(base::ByteView(file).first(size));
    EXPECT_FALSE(ahead.g1.empty() || ahead.has_failed);
    expect_same(*open_compact_key(file, std::move(ahead)).value(), key);
  }
}

TEST(CompactKey, EachChangeAndEachCutIsRefused) {
  const base::Bytes file = write_compact_key(circom::test_file("product.zkey")).value();
  const auto expect_refusal = [](base::ByteView changed) {
    EXPECT_FALSE(open_stored_key(changed).ok());
  };
  circom::for_each_flip(file, expect_refusal);
  circom::for_each_truncation(file, expect_refusal);
}

// Users store and pin these files, so the bytes must not change.
TEST(CompactKey, IsTheSameInEachRelease) {
  EXPECT_EQ(write_compact_key(circom::test_file("product.zkey")).value(),
            circom::test_file("product.web.zkey"));
}

}  // namespace
}  // namespace zkp::prover::systems::groth16::compact_key_test
