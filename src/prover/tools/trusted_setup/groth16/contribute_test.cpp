#include "prover/tools/trusted_setup/groth16/contribute.h"

#include <gtest/gtest.h>

#include "base/os/new_file.h"
#include "base/os/system_random.h"
#include "base/os/test_files.h"
#include "prover/circom/formats/wtns.h"
#include "prover/math/msm/scale.h"
#include "prover/math/points/testing_points.h"
#include "prover/systems/groth16/at_once.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/verify.h"
#include "prover/tools/trusted_setup/groth16/test_keys.h"
#include "prover/tools/trusted_setup/groth16/verify_key.h"

namespace zkp::prover::tools::trusted_setup {
namespace {

using math::Fr;
namespace at = product_zkey;

ContributionInfo beacon_of_product() {
  Beacon beacon{{}, 10};
  for (std::uint8_t i = 1; i < 32; ++i) beacon.value.push_back(i);
  return {.name = "last", .beacon = std::move(beacon)};
}

// Returns product.zkey before its last contribution. That is a beacon, so its secret is public and
// can be divided out.
Bytes without_beacon() {
  const Bytes file = test_file("product.zkey");
  auto key = systems::groth16::read_zkey(file, circom::PointChecks::subgroup).value();
  const Fr secret = generator_of(*beacon_of_product().beacon, {}).value().draw_scalar();
  EXPECT_TRUE(math::scale(key.c, secret, math::portable_kernels()).ok());
  EXPECT_TRUE(math::scale(key.h, secret, math::portable_kernels()).ok());
  key.delta1 = get<G1Affine>(file, at::kFirst);
  key.verifying.delta2 =
      (math::G2::from_affine(key.verifying.delta2) * secret.inverse()).to_affine();
  key.contributions.resize(64 + 4 + at::kFirstBytes);
  key.contributions[64] = 1;
  return systems::groth16::write_zkey(key);
}

std::string error_of(const Bytes& zkey, const ContributionInfo& parameters = {},
                     std::stop_token stop = {}) {
  const ScratchFile out;
  base::SystemRandom random;
  math::ChaCha generator = generator_of(random, "");
  Job options = test_options();
  options.stop = std::move(stop);
  const auto made = contribute(zkey, generator, parameters, out.path(), options);
  EXPECT_FALSE(std::filesystem::exists(out.path()));
  return made ? "none" : made.error().message;
}

TEST(Contribute, ABeaconProducesTheKeyOfSnarkjs) {
  const Bytes before = without_beacon();
  const ContributionInfo parameters = beacon_of_product();
  for (const math::KernelsChoice& choice : math::all_kernels()) {
    if (!choice.runs) continue;
    const ScratchFile out;
    math::ChaCha generator = generator_of(*parameters.beacon, {}).value();
    base::SystemRandom random;
    const auto made = contribute(before, generator, parameters, out.path(),
                                 {.kernels = *choice.kernels, .random = random});
    ASSERT_TRUE(made.ok()) << made.error().message;
    EXPECT_EQ(out.bytes(), test_file("product.zkey")) << choice.kernels->name;
  }
}

TEST(Contribute, TheNewKeyProducesValidProofs) {
  const Bytes zkey = contributed(contributed(test_file("product_0000.zkey")));
  const auto key = systems::groth16::read_zkey(zkey, circom::PointChecks::subgroup);
  ASSERT_TRUE(key.ok()) << key.error().message;
  const auto witness = circom::read_wtns(test_file("product.wtns"));
  ASSERT_TRUE(witness.ok());
  base::SystemRandom random;
  const auto proof = systems::groth16::prove_at_once(
      *key, *witness, {.kernels = math::portable_kernels(), .random = random});
  ASSERT_TRUE(proof.ok());
  const auto signals = systems::groth16::public_signals_of(*key, *witness);
  EXPECT_TRUE(systems::groth16::verify(key->verifying, *signals, *proof).valid);
}

TEST(Contribute, ReturnsTheHashOfTheNewContribution) {
  const ScratchFile out;
  base::SeededRandom random(1);
  math::ChaCha generator = generator_of(random, "");
  const auto made =
      contribute(test_file("product.zkey"), generator, {.name = "Zoë"}, out.path(), test_options());
  ASSERT_TRUE(made.ok()) << made.error().message;
  const auto chain = verify_contributions(out.bytes(), {});
  ASSERT_TRUE(chain.ok()) << chain.error().message;
  ASSERT_EQ(chain->list.size(), 3U);
  EXPECT_EQ(hash_of(chain->list.back()), made->contribution_hash);
  EXPECT_EQ(chain->circuit_hash, made->circuit_hash);
  EXPECT_EQ(chain->list.back().parameters.name, "Zoë");
}

TEST(Contribute, CanOverwriteItsInput) {
  const ScratchFile file;
  ASSERT_TRUE(base::write_file(file.path(), test_file("product.zkey")).ok());
  const auto mapped = base::MappedFile::open(file.path());
  ASSERT_TRUE(mapped.ok());
  base::SystemRandom random;
  math::ChaCha generator = generator_of(random, "");
  ASSERT_TRUE(contribute(mapped->bytes(), generator, {}, file.path(), test_options()).ok());
  EXPECT_EQ(verify_contributions(file.bytes(), {}).value().list.size(), 3U);
}

TEST(Contribute, KeepsTheOldKeyIfTheDiskFails) {
  const base::TemporaryFolder folder;
  const Bytes zkey = test_file("product.zkey");
  ASSERT_TRUE(base::write_file(folder.path() / "key", zkey).ok());
  base::expect_harmless_faults(folder.path(), [&]() -> base::Status {
    base::SystemRandom random;
    math::ChaCha generator = generator_of(random, "");
    ZKP_CHECK(contribute(zkey, generator, {}, folder.path() / "key", test_options()));
    return {};
  });
}

// Multiplying a point outside its subgroup would leak information about the secret.
TEST(Contribute, RefusesPointsThatAreNotInTheirGroup) {
  const Bytes file = test_file("product.zkey");
  Bytes changed = file;
  changed[at::kC + 64] ^= 1;
  EXPECT_EQ(error_of(changed), "zkey: points of C[1] is not on its curve");
  changed = file;
  changed[at::kH + 64] ^= 1;
  EXPECT_EQ(error_of(changed), "zkey: points of H[1] is not on its curve");
  base::SeededRandom random(1);
  changed = file;
  put(changed, at::kDelta2, math::curve_point(random));
  EXPECT_EQ(error_of(changed), "zkey: delta2 is not in its subgroup");
}

TEST(Contribute, RefusesDevelopmentKeys) {
  Bytes changed = test_file("product_0000.zkey");
  put(changed, at::kDelta1, -math::g1_generator());
  EXPECT_EQ(error_of(changed),
            "zkey: delta is not the generator, but there is no contribution: this is a development "
            "key, or damaged, or imported from arkworks. A ceremony starts from the key that `zkp "
            "groth16 setup` makes from powers of tau");
  changed = test_file("product.zkey");
  put(changed, at::kDelta1, -math::g1_generator());
  EXPECT_EQ(error_of(changed), "zkey: delta does not match the last contribution");
}

TEST(Contribute, RefusesLongNames) {
  EXPECT_EQ(error_of(test_file("product.zkey"), {.name = std::string(65, 'x')}),
            "a name of 65 characters, want at most 64");
}

TEST(Contribute, WritesNoFileIfCancelled) {
  const auto count = [] {
    const auto files = std::filesystem::directory_iterator(testing::TempDir());
    return std::count_if(begin(files), end(files), [](const auto& entry) {
      return entry.path().filename().string().starts_with(".zkp_ceremony_");
    });
  };
  const auto before = count();
  std::stop_source source;
  source.request_stop();
  EXPECT_EQ(error_of(test_file("product.zkey"), {}, source.get_token()),
            "multiplication of points: cancelled");
  EXPECT_EQ(count(), before);
}

}  // namespace
}  // namespace zkp::prover::tools::trusted_setup
