#include "prover/systems/groth16/system/groth16_system.h"

#include "prover/formats/generic/zkey_protocol.h"
#include "prover/systems/groth16/formats/circuit_files.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/formats/solidity.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/system/groth16_key.h"
#include "prover/systems/groth16/system/groth16_verifier.h"

namespace zkp::prover::groth16 {
namespace {

class Groth16System final : public ProofSystem {
 public:
  [[nodiscard]] std::string_view name() const override { return "groth16"; }
  [[nodiscard]] std::uint32_t zkey_protocol() const override { return formats::kGroth16Key; }

  // The subgroup of the points in section B2 needs no check, because each proof is verified.
  base::Result<std::unique_ptr<const LoadedKey>> load_key(base::ByteView zkey) const override {
    ZKP_TRY(auto key, view_zkey(zkey, formats::PointChecks::curve));
    return std::unique_ptr<const LoadedKey>(std::make_unique<Groth16Key>(std::move(key), zkey));
  }

  base::Result<KeyFacts> check_key(const KeyFiles& files, const Job& job) const override {
    ZKP_TRY(const CircuitFacts facts, check_circuit_files(files.constraints, files.key,
                                                          {.kernels = job.kernels,
                                                           .random = job.random,
                                                           .stop = job.stop,
                                                           .forget = files.forget}));
    if (const base::Status usable = check_key_points(facts.verifying); !usable.ok()) {
      return fault_in(base::Subject::zkey, base::Reason::malformed, usable.error().message);
    }
    return KeyFacts{.verification_key_json = write_verification_key_json(facts.verifying),
                    .wire_count = facts.sizes.wire_count,
                    .public_count = facts.verifying.public_count(),
                    .constraint_count = facts.constraint_count,
                    .proof_memory_bytes = predicted_memory_bytes(facts.sizes, kUsualMaxThreads)};
  }

  base::Result<std::string> verification_key_json(base::ByteView zkey) const override {
    ZKP_TRY(const VerifyingKey key, read_zkey_verifying_key(zkey));
    return write_verification_key_json(key);
  }

  base::Result<std::shared_ptr<const Verifier>> verifier(
      std::string_view verification_key_json, const VerifierOptions& options) const override {
    ZKP_TRY(VerifyingKey key, read_verification_key_json(verification_key_json));
    return std::shared_ptr<const Verifier>(
        std::make_shared<Groth16Verifier>(PreparedVerifyingKey(std::move(key)), options));
  }

  base::Result<std::string> solidity_calldata(const statement::Proof& proof) const override {
    ZKP_TRY(const Proof points, read_proof_json(proof.proof_json));
    ZKP_TRY(const auto signals, read_public_json(proof.public_signals_json));
    return write_solidity_calldata(points, signals);
  }
};

}  // namespace

const ProofSystem& proof_system() {
  static const ProofSystem& only = *new Groth16System;  // other threads may outlive main()
  return only;
}

}  // namespace zkp::prover::groth16
