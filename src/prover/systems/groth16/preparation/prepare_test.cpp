#include <gtest/gtest.h>
#include <tbb/task_arena.h>

#include "prover/math/kernels/testing_kernels.h"
#include "prover/systems/groth16/preparation/test_preparations.h"
#include "prover/systems/groth16/verify.h"

namespace zkp::prover::systems::groth16 {
namespace {

Proof unblinded(const ProvingKey& key, const circom::Witness& witness, const PreparedKey* prepared,
                const math::Kernels& backend = kernels()) {
  base::SeededRandom random(1);
  const Blinding none{};
  return prove_at_once(key, witness, {backend, random}, {prepared, &none}).value();
}

bool uses_h_of_key(ProvingKey key, const circom::Witness& witness, const PreparedKey& prepared) {
  const Proof proof = unblinded(key, witness, &prepared);
  std::ranges::fill(key.h, key.delta1);
  return unblinded(key, witness, &prepared) != proof;
}

Proof answer(const ProvingKey& key, const circom::Witness& share, const PreparedKey* prepared) {
  base::SeededRandom random(1);
  return prove_share(key, share, {kernels(), random}, prepared).value().reveal();
}

circom::Witness random_vector(std::size_t size, base::Random& random) {
  circom::Witness values(size);
  for (math::Uint256& value : values.reveal_mutable()) value = Fr::random(random).to_standard();
  return values;
}

// Returns sets of references: none, the witness itself, a vector that equals it nowhere, one that
// is all 0, and several that equal it in random wires. Only the second is a witness.
std::vector<std::vector<circom::Witness>> reference_sets(const circom::Witness& witness,
                                                         base::Random& random) {
  std::vector<std::vector<circom::Witness>> sets(5);
  sets[1].push_back(circom::Witness::copy_of(witness.reveal()));
  sets[2].push_back(random_vector(witness.size(), random));
  sets[3].emplace_back(witness.size());
  for (int i = 0; i < 3; ++i) {
    const auto values =
        sets[4].emplace_back(random_vector(witness.size(), random)).reveal_mutable();
    for (std::size_t wire = 0; wire < values.size(); ++wire) {
      if (random.next_u64() % 3 != 0) values[wire] = witness.reveal()[wire];
    }
  }
  return sets;
}

// Replaces the guesses about wires and rows by random ones, and returns a random plan.
Plan randomize(Structure& structure, Quotient quotient, base::Random& random) {
  const auto change = [&] { return static_cast<Change>(random.next_u64() % 3); };
  for (auto&& is_long : structure.is_long) is_long = random.next_u64() % 5 != 0;
  for (Change& of_wire : structure.changes) of_wire = change();
  for (Structure::Row& row : structure.rows) {
    row.has_long = random.next_u64() % 2 != 0;
    row.change = change();
  }
  const auto bits = [&] { return random.next_u64() % 3 == 0 ? 0 : 16 + random.next_u64() % 50; };
  const auto rows = static_cast<BaselineRows>(std::min<std::uint64_t>(random.next_u64() % 6, 3));
  const auto tables = [&] {
    const std::size_t usual = bits();
    return Tables{usual, random.next_u64() % 3 == 0 ? usual : bits()};
  };
  Plan plan{quotient, quotient == Quotient::coset ? BaselineRows::none : rows, tables(), tables(),
            tables()};
  plan.falls_back_to_coset = quotient == Quotient::domain && structure.has_references &&
                             plan.rows != BaselineRows::none && random.next_u64() % 2 == 0;
  return plan;
}

// Expects the plain key's results from preparations with any baseline, guesses and tables.
void expect_same_points(const Instance& made, std::uint64_t seed, const math::Kernels& backend) {
  base::SeededRandom random(seed);
  const ProvingKey key = key_of(made.system);
  const Proof plain = unblinded(key, made.witness, nullptr);
  const circom::Witness share = random_vector(made.witness.size(), random);
  const Proof plain_answer = answer(key, share, nullptr);

  const auto sets = reference_sets(made.witness, random);
  for (const Quotient quotient : {Quotient::coset, Quotient::domain, Quotient::folded}) {
    const std::size_t set = (seed + static_cast<std::size_t>(quotient)) % sets.size();
    Structure structure = structure_of(key, &made.system.c, sets[set]).value();
    const Plan plan = randomize(structure, quotient, random);
    SCOPED_TRACE(testing::Message() << backend.name << ", seed " << seed << ", quotient "
                                    << int(quotient) << ", set " << set << ", " << int(plan.rows));
    StoredKey stored(prepare(key, &made.system.c, structure, plan, {backend, random}).value(), key);
    EXPECT_EQ(unblinded(key, made.witness, &stored.prepared, backend), plain);
    EXPECT_EQ(uses_h_of_key(key, made.witness, stored.prepared), stored.prepared.c.empty());
    EXPECT_EQ(answer(key, share, &stored.prepared), plain_answer);
    const auto proof = prove_at_once(key, made.witness, {backend, random}, {&stored.prepared});
    EXPECT_TRUE(verify(key.verifying, *public_signals_of(key, made.witness), *proof).valid);

    stored.prepared.max_long_products = 0;
    EXPECT_EQ(unblinded(key, made.witness, &stored.prepared, backend), plain);

    // Without these points, a proof uses the baseline however much it differs.
    stored.prepared.without_baseline.clear();
    stored.prepared.falls_back_to_coset = false;
    stored.prepared.max_long_products = plan.max_long_products;
    EXPECT_EQ(unblinded(key, made.witness, &stored.prepared, backend), plain);
  }
}

// About a third of the rows are empty in A or B. A quarter of the systems have no public signals.
TEST(Prepare, GivesThePointsOfThePlainKeyForRandomSystems) {
  for (std::uint32_t seed = 1; seed <= 30; ++seed) {
    expect_same_points(random_instance(seed, 1 + seed * 5 % 28, seed % 4), seed, kernels());
  }
}

TEST(Prepare, GivesTheSamePointsOnEachBackend) {
  for (const math::Kernels* backend : math::kernels::tested_kernels()) {
    expect_same_points(random_instance(20, 40, 1), 20, *backend);  // Vector NTTs need 64 rows.
  }
}

TEST(Prepare, GivesTheSamePointsForExtremeSystems) {
  expect_same_points({without_private_wires(), witness_of(std::array{Fr::one(), Fr::one()})}, 1,
                     kernels());
  expect_same_points(random_instance(2, 0, 0), 2, kernels());     // There are no constraints.
  expect_same_points(random_instance(3, 9, 0, 0), 3, kernels());  // All computed wires are 0.
  expect_same_points(random_instance(4, 13, 2), 4, kernels());    // The domain is full.
  Instance padded = power_chain(3);
  for (auto* matrix : {&padded.system.a, &padded.system.b, &padded.system.c}) {
    matrix->append_row({});
  }
  expect_same_points(padded, 5, kernels());
}

std::size_t column_count(const PreparedKey::Sum<G1Affine>& sum) {
  std::size_t count = 0;
  for (const auto& columns : sum) count += columns.numbers.size();
  return count;
}

struct PreparedChain : testing::Test {
  static NewPreparedKey made_with(const circom::SparseMatrix* c, const Job& job,
                                  std::uint64_t memory_bytes = ~std::uint64_t{0}) {
    return prepare(key(), {.c = c, .memory_bytes = memory_bytes}, job).value().key;
  }
  static const Instance& chain() {
    static const Instance made = power_chain(kRounds);
    return made;
  }
  static const ProvingKey& key() {
    static const ProvingKey made = key_of(chain().system);
    return made;
  }

  static constexpr std::uint32_t kRounds = 16;
  base::SeededRandom random{1};
  Job job{kernels(), random};
};

TEST_F(PreparedChain, NeedsNoPointsForPaddingAndLinearConstraints) {
  const StoredKey stored(made_with(&chain().system.c, job), key());
  ASSERT_EQ(stored.prepared.quotient, Quotient::folded);
  // Points remain for the first three wires, the wires and rows of the products, and the rows of
  // the two public wires.
  EXPECT_EQ(column_count(stored.prepared.c), 3 + 3 * kRounds + 3 * kRounds + 2);
  EXPECT_EQ(unblinded(key(), chain().witness, &stored.prepared),
            unblinded(key(), chain().witness, nullptr));
}

// The last wire occurs only in a linear constraint, and therefore in none of the sums.
TEST_F(PreparedChain, ProvesNothingForAnyWrongWire) {
  const StoredKey stored(made_with(&chain().system.c, job), key());
  for (const std::size_t wire : {1U, 2U, 3U, 4U, 5U, 6U, 4 * kRounds + 2}) {
    auto wrong = circom::Witness::copy_of(chain().witness.reveal());
    wrong.reveal_mutable()[wire][0] ^= 1;
    const Proof proof = unblinded(key(), wrong, &stored.prepared);
    EXPECT_FALSE(verify(key().verifying, *public_signals_of(key(), wrong), proof).valid) << wire;
  }
}

TEST_F(PreparedChain, UsesTheKeyIfTooManyProductsAreLong) {
  const Structure structure = structure_of(key(), nullptr).value();
  for (const std::uint32_t max : {3 * kRounds - 1, 3 * kRounds}) {
    const Plan plan{.quotient = Quotient::domain, .max_long_products = max};
    const StoredKey stored(prepare(key(), nullptr, structure, plan, job).value(), key());
    EXPECT_EQ(uses_h_of_key(key(), chain().witness, stored.prepared), max < 3 * kRounds);
  }
}

TEST_F(PreparedChain, IsReadFromVersion1) {
  const Structure structure = structure_of(key(), &chain().system.c).value();
  const Plan plan{Quotient::folded, BaselineRows::none, {}, {17}, {14}};
  const StoredKey stored(prepare(key(), &chain().system.c, structure, plan, job).value(), key(),
                         write_version_1);
  EXPECT_EQ(stored.prepared.c.front().row_bits, 14U);
  EXPECT_EQ(unblinded(key(), chain().witness, &stored.prepared),
            unblinded(key(), chain().witness, nullptr));
}

TEST_F(PreparedChain, IsTheSameOnAnyBackendAndNumberOfThreads) {
  const StoredKey first(made_with(&chain().system.c, job), key());
  tbb::task_arena(1).execute([&] {
    const StoredKey second(made_with(&chain().system.c, {math::portable_kernels(), random}), key());
    EXPECT_TRUE(std::ranges::equal(first.bytes(), second.bytes()));
  });
}

TEST_F(PreparedChain, StaysWithinItsMemory) {
  const std::size_t full_size = StoredKey(made_with(nullptr, job), key()).bytes().size();
  const std::size_t limited = StoredKey(made_with(nullptr, job, full_size), key()).bytes().size();
  EXPECT_LE(limited, full_size / 2);
  EXPECT_GT(limited, full_size / 20);
  const NewPreparedKey nothing = made_with(&chain().system.c, job, 0);
  EXPECT_TRUE(nothing.a.empty() && nothing.b.empty() && nothing.c.empty());
}

TEST_F(PreparedChain, ReportsProgressAndStopsAtAnyTime) {
  std::vector<double> fractions;
  job.progress = [&](double fraction, const char*) { fractions.push_back(fraction); };
  made_with(&chain().system.c, job);
  EXPECT_TRUE(std::ranges::is_sorted(fractions));
  ASSERT_GT(fractions.size(), 20U);
  EXPECT_GT(fractions[fractions.size() - 2], 0.9);
  EXPECT_EQ(fractions.back(), 1);
  for (const double at : {0.0, 0.5, 0.9}) {
    std::stop_source source;
    job.stop = source.get_token();
    job.progress = [&](double fraction, const char*) {
      if (fraction >= at) source.request_stop();
    };
    EXPECT_EQ(code_of(prepare(key(), {&chain().system.c}, job)), base::ErrorCode::cancelled);
  }
}

TEST_F(PreparedChain, RefusesAKeyThatWasChanged) {
  ProvingKey changed = key();
  changed.terms[5].wire = changed.wire_count;
  EXPECT_EQ(code_of(prepare(changed, {}, job)), base::ErrorCode::data_loss);
}

TEST(Structure, GuessesThatPowersAreLongAndBitsAreShort) {
  circom::ConstraintSystem system = power_chain(2).system;  // The chain uses wires 1 to 10.
  const auto add_row = [&](std::vector<circom::Term> a, std::vector<circom::Term> b,
                           std::vector<circom::Term> c) {
    system.a.append_row(a);
    system.b.append_row(b);
    system.c.append_row(c);
  };
  const Fr one = Fr::one();
  for (const std::uint32_t bit : {11U, 12U}) add_row({{bit, one}}, {{0, -one}, {bit, one}}, {});
  add_row({{11, one}}, {{12, one}}, {{13, one}});  // The row is the AND of two bits.
  add_row({{11, one}}, {{10, one}}, {{14, one}});  // A bit selects a long value.
  system.wire_count = 15;
  const Structure structure = structure_of(key_of(system), &system.c).value();
  for (std::size_t wire = 0; wire < system.wire_count; ++wire) {
    EXPECT_EQ(structure.is_long[wire], (wire >= 1 && wire <= 10) || wire == 14) << wire;
  }
  EXPECT_FALSE(structure.rows[3].has_a || structure.rows[3].has_b);
  EXPECT_FALSE(structure.rows[10].has_long);
  EXPECT_TRUE(structure.rows[11].has_long);
}

}  // namespace
}  // namespace zkp::prover::systems::groth16
