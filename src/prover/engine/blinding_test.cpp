// Each path to a proof must blind it with the caller's random numbers, and with new ones each time.
// The tests of the proof systems show that they use these numbers correctly.
#include <gtest/gtest.h>

#include "prover/circom/formats/test_files.h"
#include "prover/circom/formats/wtns.h"
#include "prover/engine/prepared.h"
#include "prover/engine/prove.h"
#include "prover/math/msm/runners/testing_executors.h"
#include "prover/systems/groth16/at_once.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/stepwise.h"

namespace zkp::prover::engine::blinding_test {
namespace {

using circom::test_file;

class Groth16Blinding : public testing::Test {
 protected:
  // Masks would take random numbers too. uniform_test.cpp compares their proofs with the plain ones.
  Job job_with(base::Random& random) const {
    return {.kernels = kernels_, .random = random, .timing = Timing::fastest};
  }
  // `prove` gets one source of random numbers for two proofs.
  template <class Prove>
  void expect_proofs_of_the_plain_prover(const Prove& prove) {
    const auto plain = systems::groth16::read_zkey(zkey_, circom::PointChecks::curve).value();
    base::SeededRandom random(3), same(3);
    for (int i = 0; i < 2; ++i) {
      const auto want = systems::groth16::prove_at_once(plain, witness_, {kernels_, same}).value();
      EXPECT_EQ(prove(random).proof_json, systems::groth16::write_proof_json(want))
          << "proof " << i;
    }
  }
  void expect_them_with_both_runners() {
    expect_proofs_of_the_plain_prover([&](base::Random& random) {
      return engine::prove(*key_, witness_, job_with(random)).value();
    });
    math::LocalExecutors local(2, kernels_);
    expect_proofs_of_the_plain_prover([&](base::Random& random) {
      const Job job = job_with(random);
      const auto proving = dynamic_cast<const systems::StepwiseKey&>(*key_).begin_proof(
          witness_, job, local.dispatcher);
      while (true) {
        if (auto proof = proving->resume().value()) return *std::move(proof);
        EXPECT_TRUE(local.work_until_idle().ok());
      }
    });
  }

  const math::Kernels& kernels_ = **math::choose_kernels();
  const circom::Witness witness_ = circom::read_wtns(test_file("product.wtns")).value();
  const base::Bytes zkey_ = test_file("product.zkey");
  const std::unique_ptr<const systems::LoadedKey> key_ = load_key(zkey_).value();
};

TEST_F(Groth16Blinding, OfALoadedKey) { expect_them_with_both_runners(); }

TEST_F(Groth16Blinding, OfAPreparedKey) {
  base::SeededRandom random(1);
  const base::Bytes r1cs = test_file("product.r1cs");
  const auto cache = prepare(*key_, {.constraints = r1cs}, {kernels_, random}).value().file;
  ASSERT_TRUE(Cache::read(cache)->use_for(*key_).ok());
  expect_them_with_both_runners();
  EXPECT_EQ(key_->cache_state(), systems::CacheState::in_use);
}

}  // namespace
}  // namespace zkp::prover::engine::blinding_test
