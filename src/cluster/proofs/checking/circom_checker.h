#pragma once

#include <map>
#include <mutex>

#include "base/random.h"
#include "cluster/proofs/checker.h"
#include "prover/math/kernels/kernels.h"
#include "prover/systems/proof_system.h"

namespace zkp::cluster::proofs {

// The Checker for circom circuits and for the built-in circuits of cluster/catalogue.
class CircomChecker final : public Checker {
 public:
  struct Options {
    const prover::math::Kernels& kernels;
    base::Random& random;
    // An optional .ptau of a ceremony that the cluster's operator trusts. check_key() labels a key
    // that was made from it as `verified`. That check takes about the time and the memory of a
    // setup.
    base::ByteView trusted_powers = {};
  };
  // REQUIRES: The objects that the options refer to outlive the checker.
  explicit CircomChecker(const Options& options) : options_(options) {}

  [[nodiscard]] std::span<const FamilyInfo> families() const override;
  base::Status check_shape(const Shape& shape) const override;
  base::Result<FamilyFiles> files_of(const Shape& shape) const override;
  base::Result<FamilySize> size_of(const Shape& shape) const override;

  base::Result<FamilyRequest> read_request(std::string_view family,
                                           const nlohmann::json& body) const override;
  base::Result<statement::InputSignals> inputs_of(base::ByteView program) const override;
  base::Result<CheckedInputs> check_inputs(base::ByteView inputs,
                                           const statement::InputSignals& signals,
                                           std::string_view proof_system,
                                           const InputRules& rules) const override;
  base::Result<statement::ExpectedSignals> expected_signals(
      const statement::Statement& statement, base::ByteView inputs,
      const RegisteredKey& key) const override;
  base::Result<statement::ExpectedSignals> expected_of_beginning(
      const statement::Statement& statement, base::ByteView beginning, std::uint64_t file_bytes,
      const RegisteredKey& key) const override;

  [[nodiscard]] std::string proof_system_of(base::ByteView zkey) const override;
  [[nodiscard]] std::string proof_system_of(std::string_view verification_key_json) const override;
  base::Result<CheckedKey> check_key(const CircuitFiles& files,
                                     const CheckOptions& options) const override;
  base::Result<std::shared_ptr<const prover::systems::Verifier>> verifier(
      std::string_view verification_key_json) const override;
  base::Result<KeyJudgement> judge_key(base::ByteView zkey) const override;
  base::Result<KeyJudgement> judge_stored_key(std::string_view verification_key_json,
                                              const ReadAt& read_zkey) const override;
  base::Status check_family_key(const Shape& shape, base::ByteView zkey,
                                base::ByteView secrets) const override;
  base::Result<prover::systems::Flaws> flaws_of(const RecordedKey& key) const override;
  base::Result<std::string> exported_key(const RecordedKey& key) const override;
  base::Result<std::string> solidity_contract(const RecordedKey& key) const override;
  base::Result<std::string> solidity_calldata(const statement::JsonProof& proof) const override;
  [[nodiscard]] Counts counts() const override {
    return {counters_.waiting, counters_.verified, counters_.batches};
  }

 private:
  // Adds names to the input signals, from the circuit's .sym and its example input, if it has them.
  base::Result<statement::InputSignals> name_inputs(const CircuitFiles& files,
                                                    statement::InputSignals inputs,
                                                    const CheckOptions& options) const;
  // Labels a key without flaws. The label is `contributed` unless it was made from trusted_powers.
  base::Result<KeyJudgement> judge_origin(const CircuitFiles& files,
                                          const CheckOptions& options) const;

  const Options options_;
  mutable prover::systems::BatchCounters counters_;
  mutable std::mutex mutex_;  // The mutex guards sizes_.
  mutable std::map<Shape, FamilySize> sizes_;
};

}  // namespace zkp::cluster::proofs
