#pragma once

#include <atomic>
#include <mutex>
#include <optional>

#include "prover/systems/groth16/verify.h"
#include "prover/systems/proof_system.h"

namespace zkp::prover::groth16 {

class Groth16Key final : public LoadedKey {
 public:
  // REQUIRES: the file that `key` refers to outlives this.
  Groth16Key(ProvingKeyView key, std::uint64_t file_bytes)
      : key_(std::move(key)), file_bytes_(file_bytes) {}

  [[nodiscard]] std::uint32_t wire_count() const override { return key_.wire_count; }
  [[nodiscard]] std::uint32_t public_count() const override { return key_.public_count; }
  [[nodiscard]] std::uint64_t memory_bytes() const override;
  [[nodiscard]] std::string verification_key_json() const override;
  base::Result<statement::Proof> prove(const circuit::Witness& witness,
                                       const Job& job) const override;
  base::Result<base::SecretBytes> prove_share(base::ByteView share, const Job& job) const override;

 private:
  [[nodiscard]] bool is_valid(std::span<const Fr> public_signals, const Proof& proof) const;

  const ProvingKeyView key_;
  const std::uint64_t file_bytes_;
  // Preparing the verifying key pays from the second proof on.
  mutable std::atomic<bool> is_used_ = false;
  mutable std::mutex preparing_;
  mutable std::optional<PreparedVerifyingKey> prepared_;
};

}  // namespace zkp::prover::groth16
