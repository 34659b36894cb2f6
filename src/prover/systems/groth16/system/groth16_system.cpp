#include "prover/systems/groth16/system/groth16_system.h"

#include "prover/circom/formats/generic/container.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/systems/groth16/formats/arkworks_key.h"
#include "prover/systems/groth16/formats/calldata.h"
#include "prover/systems/groth16/formats/circuit_files.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/formats/zkey_layout.h"
#include "prover/systems/groth16/private_proving/client.h"
#include "prover/systems/groth16/system/batch_verifier.h"
#include "prover/systems/groth16/system/groth16_key.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

class Groth16Verifier final : public ProofVerifier {
 public:
  Groth16Verifier(VerifyingKey key, const VerifierOptions& options)
      : public_count_(key.public_count()) {
    if (options.is_for_one_proof) {
      plain_key_ = std::move(key);
    } else {
      batches_.emplace(PrecomputedVerifyingKey(std::move(key)), options);
    }
  }

  [[nodiscard]] std::size_t public_count() const override { return public_count_; }

  [[nodiscard]] Outcome check(const statement::JsonProof& texts) const override {
    const auto proof = read_proof_json(texts.proof_json);
    if (!proof.ok()) return {ProofVerdict::bad_proof, proof.error()};
    const auto signals = read_public_json(texts.public_signals_json);
    if (!signals.ok()) return {ProofVerdict::bad_signals, signals.error()};
    const Verdict verdict = batches_ ? batches_->verify(*signals, *proof)
                                     : groth16::verify(*plain_key_, *signals, *proof);
    if (verdict.valid) {
      return {ProofVerdict::valid,
              statement::JsonProof{write_proof_json(*proof), write_public_json(*signals)}};
    }
    const auto& [a, b, c] = *proof;
    return refusal(verdict.reason, a.is_on_curve() && b.is_on_curve() && c.is_on_curve(),
                   signals->size());
  }

 private:
  const std::size_t public_count_;
  // Either plain_key_ or batches_ holds the key.
  std::optional<VerifyingKey> plain_key_;
  mutable std::optional<BatchVerifier> batches_;
};

class Groth16PrivateProving final : public PrivateProving {
 public:
  base::Result<Shares> split(base::ByteView r1cs, const circom::Witness& witness,
                             base::Random& random) const override {
    ZKP_TRY(auto system, circom::read_r1cs(r1cs));
    ZKP_TRY(auto attempt, private_proving::split(system, witness, random));
    system = {};  // The constraints and each share are freed before the next copy is made.
    Shares result{.shares = {}, .public_signals_json = write_public_json(attempt.public_signals)};
    for (std::size_t i = 0; i < kOperators; ++i) {
      result.shares[i] = private_proving::write_share(std::exchange(attempt.shares[i], {}));
    }
    return result;
  }

  [[nodiscard]] base::SecretBytes random_share(std::uint32_t wire_count,
                                               base::Random& random) const override {
    private_proving::Share share(wire_count);
    for (auto& value : share.reveal_mutable()) value = Fr::random(random).to_standard();
    return private_proving::write_share(share);
  }

  [[nodiscard]] std::size_t answer_bytes() const override { return private_proving::kAnswerBytes; }

  base::Result<std::string> combine(std::string_view verification_key_json,
                                    std::string_view public_signals_json,
                                    const std::array<base::ByteView, kOperators>& answers,
                                    base::Random& random) const override {
    ZKP_TRY(const VerifyingKey key, read_verification_key_json(verification_key_json));
    ZKP_TRY(const auto signals, read_public_json(public_signals_json));
    ZKP_TRY(const Proof proof, private_proving::combine(key, signals, answers, random));
    return write_proof_json(proof);
  }
};

class Groth16System final : public ProofSystem {
 public:
  [[nodiscard]] std::string_view name() const override { return "groth16"; }
  [[nodiscard]] std::uint32_t zkey_protocol() const override { return circom::kGroth16Key; }

  base::Result<std::unique_ptr<const LoadedKey>> load_key(base::ByteView zkey) const override {
#if defined(__wasm__)
    // A page loads its key for each visitor, on one thread, and the subgroups would take as long as
    // five proofs. Groth16Key moves each proof into the subgroups instead.
    return load(zkey, circom::PointChecks::curve);
#else
    return load(zkey, circom::kChecksOfLoadedKeys);
#endif
  }
  base::Result<std::unique_ptr<const LoadedKey>> load_key_for_one_proof(
      base::ByteView zkey, bool was_loaded_before) const override {
    return load(zkey, was_loaded_before ? std::nullopt : std::optional(circom::PointChecks::curve));
  }
  static base::Result<std::unique_ptr<const LoadedKey>> load(
      base::ByteView zkey, std::optional<circom::PointChecks> checks) {
    ZKP_TRY(auto key, view_zkey(zkey, checks));
    return std::unique_ptr<const LoadedKey>(std::make_unique<Groth16Key>(
        std::move(key), zkey, checks == circom::PointChecks::subgroup));
  }

  base::Result<KeyFacts> check_key(const KeyFiles& files, const Job& job) const override {
    ZKP_TRY(const CircuitFacts facts, check_circuit_files(files.constraints, files.key,
                                                          {.kernels = job.kernels,
                                                           .random = job.random,
                                                           .stop = job.stop,
                                                           .evict = files.evict}));
    // These keys are converted in memory, beside their files.
    const std::uint64_t file_bytes =
        is_arkworks_key(files.key) || is_compact_key(files.key) ? files.key.size() : 0;
    return KeyFacts{
        .verification_key_json = write_verification_key_json(facts.verifying),
        .wire_count = facts.sizes.wire_count,
        .public_count = facts.verifying.public_count(),
        .constraint_count = facts.constraint_count,
        .proof_memory_bytes = file_bytes + predicted_memory_bytes(facts.sizes, kUsualMaxThreads)};
  }

  base::Status check_made_for(base::ByteView r1cs, base::ByteView zkey,
                              const Job& job) const override {
    return groth16::check_made_for(r1cs, zkey, {job.kernels, job.random, job.stop});
  }

  base::Result<std::uint32_t> public_count(base::ByteView zkey) const override {
    ZKP_TRY(const KeySizes sizes, read_zkey_sizes(zkey));
    return static_cast<std::uint32_t>(sizes.public_count);
  }

  base::Result<std::string> verification_key_json(base::ByteView zkey) const override {
    ZKP_TRY(const VerifyingKey key, read_zkey_verifying_key(zkey));
    return write_verification_key_json(key);
  }

  base::Result<std::string> verification_key_json_from_excerpt(base::ByteView zkey) const override {
    ZKP_TRY(const VerifyingKey key, is_arkworks_key(zkey) ? read_head_of_arkworks_key(zkey)
                                                          : ZkeyLayout::read_excerpt(zkey));
    return write_verification_key_json(key);
  }

  base::Result<Flaws> find_flaws(const KeyEvidence& evidence) const override {
    return find_key_flaws(evidence);
  }

  base::Result<std::string> normalize_verification_key(std::string_view json) const override {
    ZKP_TRY(const VerifyingKey key, read_verification_key_json(json));
    return write_verification_key_json(key);
  }

  base::Result<std::shared_ptr<const ProofVerifier>> verifier(
      std::string_view verification_key_json, const VerifierOptions& options) const override {
    ZKP_TRY(VerifyingKey key, read_verification_key_json(verification_key_json));
    return {std::make_shared<Groth16Verifier>(std::move(key), options)};
  }

  base::Status check_proof_points(std::string_view proof_json) const override {
    ZKP_TRY(const Proof proof, read_proof_json(proof_json));
    const std::string fault = find_invalid_point(proof);
    if (fault.empty()) return {};
    return fault_in(base::Subject::proof, base::Reason::malformed, fault);
  }

  base::Result<std::string> solidity_calldata(const statement::JsonProof& proof) const override {
    ZKP_TRY(const Proof points, read_proof_json(proof.proof_json));
    ZKP_TRY(const auto signals, read_public_json(proof.public_signals_json));
    return write_solidity_calldata(points, signals);
  }

  [[nodiscard]] const PrivateProving* private_proving() const override { return &private_; }

 private:
  Groth16PrivateProving private_;
};

}  // namespace

base::Result<std::unique_ptr<const LoadedKey>> load_compact_key(base::ByteView file,
                                                                PointsAhead ahead) {
  ZKP_TRY(const auto stored, open_compact_key(file, std::move(ahead)));
  ZKP_TRY(auto key, stored->view(circom::PointChecks::curve));
  return std::unique_ptr<const LoadedKey>(
      std::make_unique<Groth16Key>(std::move(key), file, math::G1Params::kHasCofactor));
}

const ProofSystem& proof_system() {
  static const ProofSystem& only = *new Groth16System;  // Other threads may outlive main().
  return only;
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
