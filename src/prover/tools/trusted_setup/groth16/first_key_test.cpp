#include "prover/tools/trusted_setup/groth16/first_key.h"

#include <algorithm>
#include <functional>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/os/test_append.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/circom/formats/test_files.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/test_circuits.h"
#include "prover/systems/groth16/test_powers.h"
#include "prover/tools/trusted_setup/groth16/circuit_hash.h"

namespace zkp::prover::tools::trusted_setup::first_key_test {
namespace {

namespace groth16 = systems::groth16;

using base::append_to;
using base::Bytes;
using circom::test_file;

// Offsets in product.ptau, where sections are in the order of their ids.
constexpr std::size_t kPower = 12 + 12 + 36;
constexpr std::size_t kTauG1 = 12 + 12 + 44 + 12;

constexpr SetupPieces kWhole = {.sums_bytes = 1 << 20, .tasks = {.count = 2, .terms = 1 << 13}};

base::Result<Bytes> first_key(const SetupFiles& files, const SetupPieces& pieces = kWhole,
                              const std::stop_token& stop = {}, const Progress& progress = {}) {
  base::SeededRandom random(1);
  Bytes key;
  ZKP_CHECK(
      write_first_key(files, pieces, append_to(key), {groth16::kernels(), random, stop, progress}));
  return key;
}

std::string error_of(base::ByteView ptau, const Bytes& r1cs = test_file("product.r1cs")) {
  const auto key = first_key({r1cs, ptau});
  return key ? "none" : key.error().message;
}

base::Secret<groth16::Trapdoor> known_trapdoor() {
  base::Secret<groth16::Trapdoor> trapdoor = groth16::random_trapdoor(1);
  trapdoor.reveal_mutable().delta = math::Fr::one();
  return trapdoor;
}

const Bytes& known_powers() {
  static const Bytes ptau = [] {
    Bytes file;
    EXPECT_TRUE(groth16::KnownPowers(known_trapdoor().reveal(), groth16::kernels(), append_to(file))
                    .write(7)
                    .ok());
    return file;
  }();
  return ptau;
}

// With the secrets, a key takes only fixed-base multiplications.
void expect_key_of_the_secrets(const circom::ConstraintSystem& system, const SetupPieces& pieces) {
  const auto file = first_key({circom::write_r1cs(system), known_powers()}, pieces);
  ASSERT_TRUE(file.ok()) << file.error().message;
  const auto key = groth16::read_zkey(*file, circom::PointChecks::curve);
  ASSERT_TRUE(key.ok()) << key.error().message;
  base::SeededRandom random(1);
  groth16::ProvingKey wanted =
      *groth16::setup_with_trapdoor(system, known_trapdoor(), {groth16::kernels(), random});
  wanted.contributions = key->contributions;
  EXPECT_TRUE(groth16::write_zkey(*key) == groth16::write_zkey(wanted));
}

TEST(FirstKey, IsTheFileOfSnarkjs) {
  EXPECT_EQ(*first_key({test_file("product.r1cs"), test_file("product.ptau")}),
            test_file("product_0000.zkey"));
}

TEST(FirstKey, IsThatOfTheSecretsInPiecesOfAnySize) {
  for (std::uint32_t seed = 0; seed < 12; ++seed) {
    SCOPED_TRACE(seed);
    expect_key_of_the_secrets(
        groth16::random_instance(seed, seed * 3, seed % 4).system,
        {.sums_bytes = 128U << seed % 7, .tasks = {.count = 1 + seed % 3, .terms = 1 + 5 * seed}});
  }
  expect_key_of_the_secrets(groth16::without_private_wires(), kWhole);
}

TEST(FirstKey, TakesMoreProductsThanOneBatchHas) {
  expect_key_of_the_secrets(groth16::random_instance(3, 60, 1, 70).system, kWhole);
}

TEST(FirstKey, TakesCoefficientsThatRepeatCancelOrHaveFewDigits) {
  circom::ConstraintSystem system;
  system.wire_count = 40;
  for (std::uint32_t row = 0; row < 60; ++row) {
    std::vector<circom::Term> terms;
    for (const std::uint64_t bit : {row / 4, 62 + row % 4, 125 + row % 4, 250 + row % 4}) {
      const math::Fr power = math::Fr::from_u64(2).power(bit);
      for (const math::Fr& coefficient : {power, -power, power, power - math::Fr::one()}) {
        terms.push_back({static_cast<std::uint32_t>(bit % 40), coefficient});
      }
    }
    terms.insert(terms.end(), {{39, math::Fr::from_u64(row)}, {39, -math::Fr::from_u64(row)}});
    for (auto* matrix : {&system.a, &system.b, &system.c}) matrix->append_row(terms);
  }
  expect_key_of_the_secrets(system, kWhole);
}

TEST(FirstKey, PiecesFitIntoTheMemory) {
  for (std::uint64_t limit = kMinSetupMemoryBytes; limit < 1ULL << 44; limit *= 3) {
    const auto [sums_bytes, tasks] = SetupPieces::within(limit);
    EXPECT_GE(tasks.count, 1U);
    EXPECT_GE(tasks.terms, 4096U);
    EXPECT_LT(sums_bytes + tasks.count * (tasks.kFixedBytes + tasks.terms * tasks.kTermBytes),
              limit);
  }
}

TEST(FirstKey, ReportsProgressAndStopsAtAnyReport) {
  const Bytes r1cs = test_file("product.r1cs"), ptau = test_file("product.ptau");
  std::vector<double> reports;
  const Progress record = [&](double fraction, const char*) { reports.push_back(fraction); };
  ASSERT_TRUE(first_key({r1cs, ptau}, kWhole, {}, record).ok());
  EXPECT_TRUE(std::ranges::is_sorted(reports));
  EXPECT_NEAR(reports.end()[-2], 1, 1e-9);
  for (std::size_t count = 1; count < reports.size(); ++count) {
    std::stop_source source;
    std::size_t left = count;
    const Progress stop = [&](double, const char*) {
      if (--left == 0) source.request_stop();
    };
    EXPECT_EQ(groth16::code_of(first_key({r1cs, ptau}, kWhole, source.get_token(), stop)),
              base::ErrorCode::cancelled);
  }
}

TEST(FirstKey, ReturnsEachErrorOfTheOutput) {
  const Bytes r1cs = test_file("product.r1cs"), ptau = test_file("product.ptau");
  base::SeededRandom random(1);
  for (std::size_t room = 0; room < test_file("product_0000.zkey").size(); room += 150) {
    std::size_t size = 0;
    const base::Append append = [&](base::ByteView bytes) -> base::Status {
      const bool fills = size <= room && (size += bytes.size()) > room;
      return fills ? base::Error{base::ErrorCode::resource_exhausted, "full"} : base::Status();
    };
    EXPECT_EQ(groth16::code_of(
                  write_first_key({r1cs, ptau}, kWhole, append, {groth16::kernels(), random})),
              base::ErrorCode::resource_exhausted);
  }
}

TEST(FirstKey, RefusesACircuitThatIsTooLarge) {
  EXPECT_EQ(error_of(test_file("product.ptau"),
                     circom::write_r1cs(groth16::random_instance(1, 4, 0).system)),
            "ptau: a ceremony of 2^2, the circuit needs 2^3");
}

TEST(FirstKey, RefusesAPowerThatDoesNotMatchTheSections) {
  Bytes file = test_file("product.ptau");
  file[kPower] = 3;
  EXPECT_EQ(error_of(file), "ptau: section 2 has 448 bytes, want 960");
  file[kPower] = 28;
  EXPECT_EQ(error_of(file), "ptau: section 2 has 448 bytes, want 34359738304");
  file[kPower] = 29;
  EXPECT_EQ(error_of(file), "ptau: a ceremony of 2^29, want at most 2^28");
}

TEST(FirstKey, RefusesPowersWithoutLagrangeBases) {
  const Bytes file = test_file("product.ptau");
  // Finds the header of section 12 by its size of 15 points, and changes the id to 99.
  Bytes changed = file;
  const Bytes header = {12, 0, 0, 0, 15 * 64 & 0xff, 15 * 64 >> 8, 0, 0};
  const auto found = std::search(changed.begin(), changed.end(), header.begin(), header.end());
  ASSERT_NE(found, changed.end());
  *found = 99;
  EXPECT_EQ(error_of(changed),
            "ptau: section 12 is missing: the ceremony is not prepared for phase 2");
}

TEST(FirstKey, RefusesAPointOffItsCurve) {
  Bytes file = test_file("product.ptau");
  const std::size_t last = file.size() - 64;  // Section 15 ends with this point.
  file[last] ^= 1;
  EXPECT_EQ(error_of(file), "ptau: section 15[3] is not on its curve");
}

TEST(FirstKey, SurvivesDamage) {
  const Bytes ptau = test_file("product.ptau"), r1cs = test_file("product.r1cs");
  circom::for_each_truncation(ptau, [&](base::ByteView cut) {
    EXPECT_THAT(error_of(cut, r1cs), testing::StartsWith("ptau: ")) << cut.size();
  });
  for (std::size_t i = 0; i < r1cs.size(); i += 7) {
    Bytes changed = r1cs;
    changed[i] ^= 0x80;
    EXPECT_THAT(error_of(ptau, changed), testing::MatchesRegex("none|(r1cs|ptau): .*")) << i;
  }
}

TEST(CircuitHash, DependsOnTheLastPower) {
  Bytes ptau = test_file("product.ptau");
  ptau[kTauG1 + 6 * 64] ^= 1;  // The flip changes x of tau^6 G1.
  EXPECT_NE(*first_key({test_file("product.r1cs"), ptau}), test_file("product_0000.zkey"));
}

TEST(CircuitHash, DependsOnEveryPartOfADevelopmentKey) {
  const groth16::ProvingKey key =
      *groth16::read_zkey(test_file("product_0000.zkey"), circom::PointChecks::none);
  const auto hash_of = [](const groth16::ProvingKey& hashed) {
    const Bytes file = write_development_key(hashed);
    return Bytes(file.end() - 68, file.end());
  };
  const Bytes hash = hash_of(key);
  const math::G1Affine other = -math::g1_generator();
  const std::vector<std::function<void(groth16::ProvingKey&)>> changes = {
      [&](groth16::ProvingKey& k) { k.verifying.alpha1 = other; },
      [&](groth16::ProvingKey& k) { k.beta1 = other; },
      [&](groth16::ProvingKey& k) { k.verifying.beta2 = -k.verifying.beta2; },
      [&](groth16::ProvingKey& k) { k.verifying.gamma2 = -k.verifying.gamma2; },
      [&](groth16::ProvingKey& k) { k.verifying.delta2 = -k.verifying.delta2; },
      [&](groth16::ProvingKey& k) { k.verifying.ic.back() = other; },
      [&](groth16::ProvingKey& k) { k.a.back() = other; },
      [&](groth16::ProvingKey& k) { k.b1.back() = other; },
      [&](groth16::ProvingKey& k) { k.b2.back() = math::g2_generator(); },
      [&](groth16::ProvingKey& k) { k.c.back() = other; },
      [&](groth16::ProvingKey& k) { k.h.back() = other; }};
  for (const auto& change : changes) {
    groth16::ProvingKey changed = key;
    change(changed);
    EXPECT_NE(hash_of(changed), hash);
  }
}

}  // namespace
}  // namespace zkp::prover::tools::trusted_setup::first_key_test
