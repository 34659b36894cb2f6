#include "prover/formats/ptau.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "prover/formats/points.h"
#include "prover/formats/r1cs.h"
#include "prover/formats/test_files.h"
#include "prover/systems/groth16/ceremony/new_key.h"
#include "prover/systems/groth16/formats/zkey.h"

namespace zkp::prover::groth16::ptau_test {
namespace {

using base::Bytes;

std::string error_of(const Bytes& file, std::uint32_t domain_log = 2) {
  const auto powers = formats::read_ptau(file, domain_log);
  return powers ? "none" : powers.error().message;
}

// Offsets in product.ptau, where sections are in the order of their ids.
constexpr std::size_t kPower = 12 + 12 + 36;
constexpr std::size_t kTauG1 = 12 + 12 + 44 + 12;

ProvingKey first_key(const Bytes& ptau) {
  const auto system = formats::read_r1cs(formats::test_file("product.r1cs"));
  const auto powers = formats::read_ptau(ptau, 2);
  EXPECT_TRUE(system.ok() && powers.ok());
  base::SeededRandom random(1);
  auto key = setup_from_ptau(*system, *powers, {backend::portable_kernels(), random});
  EXPECT_TRUE(key.ok());
  return std::move(key).value();
}

// snarkjs made product_0000.zkey from the same files. Equal keys mean that
// the bases were read correctly.
TEST(Ptau, ProducesTheKeyOfSnarkjs) {
  const Bytes ptau = formats::test_file("product.ptau");
  ProvingKey ours = first_key(ptau);
  const auto theirs =
      read_zkey(formats::test_file("product_0000.zkey"), formats::PointChecks::subgroup);
  ASSERT_TRUE(theirs.ok());
  auto contributions = initial_contributions(ours, ptau);
  ASSERT_TRUE(contributions.ok());
  EXPECT_EQ(*contributions, theirs->contributions);  // the circuit hash
  ours.contributions = std::move(contributions).value();
  EXPECT_EQ(write_zkey(ours), write_zkey(*theirs));
}

TEST(Ptau, CanBeReadForASmallerDomain) {
  const auto powers = formats::read_ptau(formats::test_file("product.ptau"), 1);
  ASSERT_TRUE(powers.ok()) << powers.error().message;
  EXPECT_EQ(powers->domain_log, 1U);
  const auto whole = formats::read_ptau(formats::test_file("product.ptau"), 2);
  ASSERT_TRUE(whole.ok());
  // The domain of 4 points contains the domain of 2. The odd points of its basis
  // are H of the smaller domain.
  EXPECT_THAT(powers->h,
              testing::ElementsAre(whole->lagrange_tau_g1[1], whole->lagrange_tau_g1[3]));
  EXPECT_EQ(powers->lagrange_tau_g1.size(), 2U);
  EXPECT_EQ(powers->alpha1, whole->alpha1);
  // The polynomials of a Lagrange basis add up to 1, so these points add up to alpha G1.
  const auto sum_of = [](const std::vector<curve::G1Affine>& points) {
    curve::G1 sum = curve::G1::infinity();
    for (const auto& point : points) sum = sum + point;
    return sum.to_affine();
  };
  EXPECT_EQ(sum_of(powers->lagrange_alpha_tau_g1), powers->alpha1);
  EXPECT_EQ(sum_of(powers->lagrange_beta_tau_g1), powers->beta1);
  EXPECT_EQ(sum_of(powers->lagrange_tau_g1), curve::g1_generator());
}

TEST(Ptau, RefusesACircuitThatIsTooLarge) {
  EXPECT_EQ(error_of(formats::test_file("product.ptau"), 3),
            "ptau: a ceremony of 2^2, the circuit needs 2^3");
  EXPECT_EQ(error_of(formats::test_file("product.ptau"), 64),
            "ptau: a ceremony of 2^2, the circuit needs 2^64");
}

TEST(Ptau, RefusesAPowerThatDoesNotMatchTheSections) {
  Bytes file = formats::test_file("product.ptau");
  file[kPower] = 3;
  EXPECT_EQ(error_of(file), "ptau: section 2 has 448 bytes, want 960");
  file[kPower] = 28;
  EXPECT_EQ(error_of(file), "ptau: section 2 has 448 bytes, want 34359738304");
  file[kPower] = 29;
  EXPECT_EQ(error_of(file), "ptau: a ceremony of 2^29, want at most 2^28");
}

TEST(Ptau, RefusesACeremonyThatIsNotPrepared) {
  const Bytes file = formats::test_file("product.ptau");
  // Finds the header of section 12 by its size of 15 points, and changes the id to 99.
  Bytes changed = file;
  const Bytes header = {12, 0, 0, 0, 15 * 64 & 0xff, 15 * 64 >> 8, 0, 0};
  const auto found = std::search(changed.begin(), changed.end(), header.begin(), header.end());
  ASSERT_NE(found, changed.end());
  *found = 99;
  EXPECT_EQ(error_of(changed),
            "ptau: section 12 is missing: the ceremony is not prepared for phase 2");
}

TEST(Ptau, RefusesAPointOffItsCurve) {
  Bytes file = formats::test_file("product.ptau");
  const std::size_t last = file.size() - 64;  // of section 15
  file[last] ^= 1;
  EXPECT_EQ(error_of(file), "ptau: section 15[3] is not on its curve");
  EXPECT_EQ(error_of(file, 1), "none");  // a smaller domain does not use this point
}

TEST(CircuitHash, RequiresAKeyWithoutContributions) {
  const auto key = read_zkey(formats::test_file("product.zkey"), formats::PointChecks::none);
  ASSERT_TRUE(key.ok());
  const auto contributions = initial_contributions(*key, formats::test_file("product.ptau"));
  ASSERT_FALSE(contributions.ok());
  EXPECT_EQ(contributions.error().code, base::ErrorCode::failed_precondition);
}

TEST(CircuitHash, DependsOnEveryPartOfTheKey) {
  const Bytes ptau = formats::test_file("product.ptau");
  const ProvingKey key = first_key(ptau);
  const Bytes hash = *initial_contributions(key, ptau);
  EXPECT_EQ(hash.size(), 68U);
  const curve::G1Affine other = -curve::g1_generator();
  const std::vector<std::function<void(ProvingKey&)>> changes = {
      [&](ProvingKey& k) { k.verifying.alpha1 = other; },
      [&](ProvingKey& k) { k.beta1 = other; },
      [&](ProvingKey& k) { k.verifying.beta2 = -k.verifying.beta2; },
      [&](ProvingKey& k) { k.verifying.gamma2 = -k.verifying.gamma2; },
      [&](ProvingKey& k) { k.verifying.delta2 = -k.verifying.delta2; },
      [&](ProvingKey& k) { k.verifying.ic.back() = other; },
      [&](ProvingKey& k) { k.a.back() = other; },
      [&](ProvingKey& k) { k.b1.back() = other; },
      [&](ProvingKey& k) { k.b2.back() = curve::g2_generator(); },
      [&](ProvingKey& k) { k.c.back() = other; }};
  for (const auto& change : changes) {
    ProvingKey changed = key;
    change(changed);
    EXPECT_NE(*initial_contributions(changed, ptau), hash);
  }
  Bytes other_tau = ptau;
  other_tau[kTauG1 + 6 * 64] ^= 1;  // x of tau^6 G1, the last power
  EXPECT_NE(*initial_contributions(key, other_tau), hash);
  ProvingKey changed = key;
  changed.h.back() = other;
  EXPECT_NE(initial_contributions(changed), initial_contributions(key));
}

// Subgroup checks are slow, so only every seventh byte is changed. This covers every position
// within a word.
TEST(Ptau, SurvivesDamage) {
  const Bytes file = formats::test_file("product.ptau");
  formats::for_each_truncation(file, [](base::ByteView cut) {
    EXPECT_FALSE(formats::read_ptau(cut, 2).ok()) << cut.size();
  });
  Bytes changed = file;
  for (std::size_t i = 0; i < file.size(); i += 7) {
    changed[i] ^= 0x80;
    const auto powers = formats::read_ptau(changed, 0);
    EXPECT_TRUE(!powers.ok() || powers->h.size() == 1);
    changed[i] = file[i];
  }
}

}  // namespace
}  // namespace zkp::prover::groth16::ptau_test
