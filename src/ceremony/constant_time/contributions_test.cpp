// These tests follow each kind of contribution from its entropy to its file.
#include "ceremony/turns/test_turns.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/tools/constant_time/test_circuit.h"
#include "prover/tools/constant_time/test_watch.h"
#include "prover/tools/trusted_setup/groth16/bellman.h"
#include "prover/tools/trusted_setup/groth16/contribute.h"
#include "prover/tools/trusted_setup/groth16/first_key.h"

namespace zkp::ceremony::constant_time::contributions_test {
namespace {

using namespace prover::tools::constant_time;  // NOLINT(google-build-using-namespace)
namespace trusted_setup = prover::tools::trusted_setup;
namespace powers = trusted_setup::powers;
using base::append_to;
using base::Bytes;
using math::ChaCha;
using prover::Job;

// The numbers of points that a contribution multiplies by a secret.
struct Points {
  std::size_t g1, g2;
};
constexpr Points kOfKey = {8, 2}, kOfBellman = {7, 2}, kOfPowers = {9, 5};

// Runs contribute(generator, job, out) with each backend, and returns the file that all have written.
template <class Contribute>
Bytes expect_no_leak(Points points, const Contribute& contribute) {
  std::vector<Bytes> files;
  for (const math::Kernels* kernels : backends()) {
    SCOPED_TRACE(kernels->name);
    const Watch watch;
    SecretRandom random;
    std::string entropy = "what the user types";
    mark_secret(std::span(entropy));
    ChaCha generator = trusted_setup::generator_of(random, entropy);
    base::SeededRandom for_checks(1);
    contribute(generator, Job{*kernels, for_checks}, files.emplace_back());
    EXPECT_TRUE(files.back() == files.front());
    watch.expect_no_leak(points.g1 * sizeof(math::G1Affine) + points.g2 * sizeof(math::G2Affine));
  }
  return files.front();
}

TEST(Contribution, ToAKeyLeaksNothingInEitherFormat) {
  Bytes first, exported;
  ASSERT_TRUE(trusted_setup::write_first_key(
                  {prover::circom::write_r1cs(circuit().system), known_powers(2, true)},
                  trusted_setup::SetupPieces::within(1 << 28), append_to(first), powers::fast_job())
                  .ok());
  const Bytes second = expect_no_leak(kOfKey, [&](ChaCha& generator, const Job& job, Bytes& out) {
    EXPECT_TRUE(trusted_setup::contribute(first, generator, {}, append_to(out), job).ok());
  });
  const auto key = groth16::ZkeyLayout::parse(second).value();
  ASSERT_TRUE(trusted_setup::export_bellman(key, append_to(exported), powers::fast_job()).ok());
  const auto parameters = trusted_setup::BellmanLayout::parse(exported).value();
  expect_no_leak(kOfBellman, [&](ChaCha& generator, const Job& job, Bytes& out) {
    EXPECT_TRUE(
        trusted_setup::contribute_to_bellman(parameters, generator, append_to(out), job).ok());
  });
}

// The first contribution multiplies equal points, and the second one different points.
TEST(Contribution, ToPowersOfTauLeaksNothingInEitherFormat) {
  const Bytes ptau = expect_no_leak(kOfPowers, [](ChaCha& generator, const Job& job, Bytes& out) {
    out = powers::written_by([&](base::NewFile& file) {
            return powers::contribute(powers::new_ptau(1), generator, {}, file, job);
          }).value();
  });
  Bytes challenge;
  ASSERT_TRUE(powers::export_challenge(ptau, append_to(challenge), powers::fast_job()).ok());
  expect_no_leak(kOfPowers, [&](ChaCha& generator, const Job& job, Bytes& out) {
    EXPECT_TRUE(powers::respond(challenge, generator, append_to(out), job).ok());
  });
}

TEST(Contribution, InAHostedTurnLeaksNothingInEitherPhase) {
  Bytes key;
  ASSERT_TRUE(trusted_setup::write_first_key(
                  {prover::circom::write_r1cs(circuit().system), known_powers(2, true)},
                  trusted_setup::SetupPieces::within(1 << 28), append_to(key), powers::fast_job())
                  .ok());
  const auto expect_no_leak_in = [](const turns::Turns& turns, const Bytes& file) {
    const turns::Challenge challenge = turns::challenge_of(turns, file);
    for (const math::Kernels* kernels : backends()) {
      SCOPED_TRACE(kernels->name);
      const Watch watch;
      SecretRandom random;
      base::SeededRandom for_checks(1);
      const Job job{*kernels, for_checks};
      EXPECT_TRUE(
          respond_to(turns, challenge, trusted_setup::seed_of(random, ""), job, 1 << 20).ok());
      watch.expect_no_leak(challenge.points.size() / 2);
    }
  };
  expect_no_leak_in(turns::key_turns(), key);
  expect_no_leak_in(turns::powers_turns(), powers::new_ptau(1));
}

}  // namespace
}  // namespace zkp::ceremony::constant_time::contributions_test
