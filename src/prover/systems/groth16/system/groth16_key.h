#pragma once

#include <atomic>
#include <mutex>
#include <optional>

#include "prover/systems/groth16/uniform_proof.h"
#include "prover/systems/groth16/verify.h"
#include "prover/systems/stepwise.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// A loaded Groth16 key, which proves with a cache of precomputed points if it has a correct one.
class Groth16Key final : public StepwiseKey {
 public:
  // REQUIRES: `key` refers to `file`, which outlives this object.
  Groth16Key(ProvingKeyView key, base::ByteView file, bool is_in_subgroups)
      : key_(std::move(key)), file_(file), is_in_subgroups_(is_in_subgroups) {}

  [[nodiscard]] std::uint32_t wire_count() const override { return key_.wire_count; }
  [[nodiscard]] std::uint32_t public_count() const override { return key_.public_count; }
  [[nodiscard]] base::ByteView file() const override { return file_; }
  [[nodiscard]] std::uint64_t memory_bytes() const override;
  [[nodiscard]] std::string verification_key_json() const override;
  std::unique_ptr<ProofInProgress> begin_proof(const circom::Witness& witness, const Job& job,
                                               math::MsmRunner& msms) const override;
  base::Result<base::SecretBytes> prove_share(base::ByteView share, const Job& job) const override;
  base::Result<double> prepare(const KeyPreparation& preparation, const Job& job,
                               base::ArrayWriter& out) const override;
  base::Status use_cache(base::ArrayReader part, base::SharedBytes cache) const override;
  [[nodiscard]] CacheState cache_state() const override;
  [[nodiscard]] bool were_ranges_broken() const override { return uniform_.were_ranges_broken(); }
  bool write_plan(base::ArrayWriter& out) const override;
  base::Result<WireRanges> ranges_of_constraints(base::ByteView r1cs,
                                                 const Job& job) const override;

 private:
  class VerifiedProof;
  struct Cached {
    Cached(base::SharedBytes new_file, PreparedKey new_prepared, const ProvingKeyView& key)
        : file(std::move(new_file)), prepared(std::move(new_prepared)), uniform(key, &prepared) {}

    base::SharedBytes file;
    PreparedKey prepared;
    UniformPlans uniform;
  };
  [[nodiscard]] std::shared_ptr<const Cached> cached() const;
  void discard_cache(const std::shared_ptr<const Cached>& wrong) const;
  [[nodiscard]] bool is_valid(std::span<const Fr> public_signals, const Proof& proof) const;
  base::Status check_subgroups() const;

  const ProvingKeyView key_;
  const base::ByteView file_;
  const bool is_in_subgroups_;  // Whether that was checked for all points of the key.
  const UniformPlans uniform_{key_};
  mutable std::mutex cache_mutex_;
  mutable std::shared_ptr<const Cached> cached_;
  mutable CacheState cache_state_ = CacheState::none;
  // precomputed_ is made when the second proof is verified, because a single proof gains nothing.
  mutable std::atomic<bool> has_verified_ = false;
  mutable std::mutex precomputed_mutex_;
  mutable std::optional<PrecomputedVerifyingKey> precomputed_;
};

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
