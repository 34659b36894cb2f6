#include <gtest/gtest.h>

#include "prover/circom/formats/test_files.h"
#include "prover/circom/formats/wtns.h"
#include "prover/engine/prepared.h"
#include "prover/math/msm/runners/testing_executors.h"
#include "prover/systems/stepwise.h"

namespace zkp::prover::engine {
namespace {

class DispatchedProofs : public testing::Test {
 protected:
  void load(const char* name) {
    zkey_ = circom::test_file(name);
    key_ = load_key(zkey_).value();
  }
  // With the same random numbers each time.
  base::Result<statement::JsonProof> prove_with(math::LocalExecutors* local) {
    base::SeededRandom random(1);
    progress_ = 0;
    Job job{kernels_, random, {}, [this](double fraction, const char*) {
              EXPECT_GE(fraction, progress_);
              progress_ = fraction;
            }};
    job.timing = timing_;
    if (local == nullptr) return key_->prove(witness_, job);
    const auto proving = dynamic_cast<const systems::StepwiseKey&>(*key_).begin_proof(
        witness_, job, local->dispatcher);
    while (true) {
      ZKP_TRY(auto proof, proving->resume());
      if (proof) return *std::move(proof);
      ZKP_CHECK(local->work_until_idle());
    }
  }
  void expect_same_proof() {
    const statement::JsonProof alone = prove_with(nullptr).value();
    const std::size_t sent = local_.sent_bytes;
    const auto together = prove_with(&local_);
    ASSERT_TRUE(together.ok()) << together.error().message;
    EXPECT_EQ(together->proof_json, alone.proof_json);
    EXPECT_EQ(together->public_signals_json, alone.public_signals_json);
    EXPECT_GT(local_.sent_bytes, sent);
    EXPECT_GT(progress_, 0.9);
  }
  base::Bytes cache_of(std::optional<base::ByteView> constraints,
                       std::span<const circom::Witness> references = {}) {
    base::SeededRandom random(2);
    const Preparation preparation{
        .constraints = constraints, .references = references, .timing = Timing::fastest};
    const auto made = prepare(*key_, preparation, {kernels_, random}).value().file;
    return {made.bytes.begin(), made.bytes.end()};
  }
  void use(base::Bytes cache) {
    const auto kept = std::make_shared<base::Bytes>(std::move(cache));
    ASSERT_TRUE(Cache::read({*kept, kept})->use_for(*key_).ok());
  }

  const math::Kernels& kernels_ = **math::choose_kernels();
  math::LocalExecutors local_{2, kernels_};
  circom::Witness witness_ = circom::read_wtns(circom::test_file("product.wtns")).value();
  const base::Bytes r1cs_ = circom::test_file("product.r1cs");
  base::Bytes zkey_;
  std::unique_ptr<const systems::LoadedKey> key_;
  Timing timing_ = Timing::fastest;
  double progress_ = 0;
};

TEST_F(DispatchedProofs, AreThoseOfOneProcessInEachSystem) {
  for (const char* name : {"product.zkey", "product_plonk.zkey", "product_fflonk.zkey"}) {
    SCOPED_TRACE(name);
    load(name);
    for (const Timing timing : {Timing::fastest, Timing::uniform}) {
      timing_ = timing;
      expect_same_proof();
    }
    witness_.reveal_mutable()[1][0] ^= 1;
    EXPECT_EQ(prove_with(&local_).error().code, base::ErrorCode::failed_precondition);
    witness_.reveal_mutable()[1][0] ^= 1;
  }
}

TEST_F(DispatchedProofs, UseTheCacheOfAKey) {
  load("product.zkey");
  for (const bool with_constraints : {false, true}) {
    use(cache_of(with_constraints ? std::optional<base::ByteView>(r1cs_) : std::nullopt));
    expect_same_proof();
    expect_same_proof();
    EXPECT_EQ(key_->cache_state(), systems::CacheState::in_use);
  }
}

TEST_F(DispatchedProofs, UseACacheWithAReference) {
  load("product.zkey");
  // The reference differs from the witness in none of the wires, in some, and in all but wire 0.
  for (const std::size_t changed : {std::size_t{0}, std::size_t{2}, witness_.size() - 1}) {
    SCOPED_TRACE(changed);
    circom::Witness reference = circom::read_wtns(circom::test_file("product.wtns")).value();
    for (math::Uint256& value : reference.reveal_mutable().last(changed)) value[2] = 7;
    for (const bool with_constraints : {false, true}) {
      use(cache_of(with_constraints ? std::optional<base::ByteView>(r1cs_) : std::nullopt,
                   {&reference, 1}));
      // An MSM whose scalars are all 0 sends nothing, so only the proofs are compared.
      for (int proof = 0; proof < 2; ++proof) {
        EXPECT_EQ(prove_with(&local_).value().proof_json, prove_with(nullptr).value().proof_json);
      }
      EXPECT_EQ(key_->cache_state(), systems::CacheState::in_use);
    }
  }
  EXPECT_GT(local_.sent_bytes, 0U);
}

TEST_F(DispatchedProofs, RefuteAForgedCache) {
  load("product.zkey");
  base::Bytes cache = cache_of(r1cs_);
  std::rotate(cache.end() - 4096, cache.end() - 4096 + 64, cache.end() - 512);
  base::store_le(&cache[16], circom::digest_of(base::ByteView(cache).subspan(32)));
  use(cache);
  EXPECT_TRUE(prove_with(&local_).ok());
  EXPECT_EQ(key_->cache_state(), systems::CacheState::refuted);
}

}  // namespace
}  // namespace zkp::prover::engine
