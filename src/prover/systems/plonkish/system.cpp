#include "prover/systems/plonkish/system.h"

#include <fmt/format.h>

#include "prover/circom/formats/json_values.h"
#include "prover/systems/plonkish/json.h"
#include "prover/systems/stepwise.h"

namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {
namespace {

using base::Error;
using base::ErrorCode;
using base::Result;

bool is_on_curve(const ProofParts& proof) {
  return std::ranges::all_of(proof.commitments, &G1Affine::is_on_curve);
}

statement::JsonProof texts_of(const ProofParts& proof, std::span<const Fr> public_signals,
                              const Dialect& dialect) {
  return {.proof_json = write_proof_json(proof, dialect),
          .public_signals_json = circom::write_public_json(public_signals)};
}

class RoundByRound final : public ProofInProgress {
 public:
  RoundByRound(const System& system, const Key& key, const circom::Witness& witness, const Job& job,
               math::MsmRunner& msms, const UniformCommitments* uniform)
      : system_(system), key_(key), witness_(witness), job_(job), msms_(msms), uniform_(uniform) {}

  // The witness has passed all gates, so only the key can be at fault for an invalid proof.
  Result<std::optional<statement::JsonProof>> resume() override {
    if (step_ == 0) ZKP_CHECK(begin());
    committer_->collect();
    ZKP_TRY(const std::optional<ProofParts> proof, rounds_->run(++step_, *committer_));
    if (!proof) return {std::nullopt};
    if (!system_.verify(key_.verifying, signals_, *proof).ok()) {
      return fault_in(base::Subject::zkey, base::Reason::malformed,
                      "the key is damaged: its parts do not fit together", ErrorCode::data_loss);
    }
    return {texts_of(*proof, signals_, system_.dialect())};
  }

 private:
  base::Status begin() {
    ZKP_TRY(Assignment assignment, assign(key_, witness_, job_));
    signals_ = assignment.public_signals;
    rounds_ = system_.rounds(key_, std::move(assignment), job_);
    committer_.emplace(key_.srs(), job_, rounds_->committed_count(), msms_, uniform_);
    return {};
  }

  const System& system_;
  const Key& key_;
  const circom::Witness& witness_;
  const Job& job_;
  math::MsmRunner& msms_;
  const UniformCommitments* uniform_;
  std::vector<Fr> signals_;
  std::unique_ptr<Rounds> rounds_;
  std::optional<Committer> committer_;
  std::size_t step_ = 0;
};

class PlonkishKey final : public StepwiseKey {
 public:
  PlonkishKey(const System& system, Key key, base::ByteView file)
      : system_(system), key_(std::move(key)), file_(file) {}

  [[nodiscard]] std::uint32_t wire_count() const override { return key_.wire_count; }
  [[nodiscard]] std::uint32_t public_count() const override { return key_.table().public_count; }
  [[nodiscard]] base::ByteView file() const override { return file_; }
  [[nodiscard]] std::uint64_t memory_bytes() const override { return key_.used_bytes(); }
  [[nodiscard]] std::string verification_key_json() const override {
    return write_verification_key_json(key_.verifying, system_.dialect());
  }

  std::unique_ptr<ProofInProgress> begin_proof(const circom::Witness& witness, const Job& job,
                                               math::MsmRunner& msms) const override {
    return std::make_unique<RoundByRound>(system_, key_, witness, job, msms,
                                          plan_work(job.timing).is_uniform ? &uniform_ : nullptr);
  }

  base::Result<double> prepare(const KeyPreparation& /*preparation*/, const Job& /*job*/,
                               base::ArrayWriter& /*out*/) const override {
    return Error{ErrorCode::failed_precondition,
                 fmt::format("only Groth16 keys can be prepared, and this one is for {}",
                             system_.dialect().title)};
  }
  base::Status use_cache(base::ArrayReader /*part*/, base::SharedBytes /*cache*/) const override {
    return Error{ErrorCode::data_loss, "only Groth16 keys have caches"};
  }
  [[nodiscard]] CacheState cache_state() const override { return CacheState::none; }

 private:
  const System& system_;
  Key key_;
  base::ByteView file_;
  UniformCommitments uniform_;
};

class PlonkishVerifier final : public ProofVerifier {
 public:
  PlonkishVerifier(const System& system, VerifierKey key, BatchCounters* counters)
      : system_(system), key_(std::move(key)), counters_(counters) {}

  [[nodiscard]] std::size_t public_count() const override { return key_.table.public_count; }

  [[nodiscard]] Outcome check(const statement::JsonProof& texts) const override {
    const auto proof = read_proof_json(texts.proof_json, system_.dialect());
    if (!proof.ok()) return {ProofVerdict::bad_proof, proof.error()};
    const auto signals = circom::read_public_json(texts.public_signals_json);
    if (!signals.ok()) return {ProofVerdict::bad_signals, signals.error()};
    if (counters_ != nullptr) ++counters_->waiting;
    const base::Status verdict = system_.verify(key_, *signals, *proof);
    if (counters_ != nullptr) {  // Each proof counts as a batch of its own.
      --counters_->waiting;
      ++counters_->verified;
      ++counters_->batches;
    }
    if (verdict.ok()) return {ProofVerdict::valid, texts_of(*proof, *signals, system_.dialect())};
    return refusal(verdict.error().message, is_on_curve(*proof), signals->size());
  }

 private:
  const System& system_;
  VerifierKey key_;
  BatchCounters* counters_;
};

}  // namespace

base::Status System::verify(const VerifierKey& key, std::span<const Fr> public_signals,
                            const ProofParts& proof) const {
  if (public_signals.size() != key.table.public_count) {
    return Error{ErrorCode::failed_precondition,
                 fmt::format("{} public signals, the key wants {}", public_signals.size(),
                             key.table.public_count)};
  }
  // Blinding makes infinity as unlikely as any other point, and contracts refuse it. But with
  // tau = 1, honest proofs contain infinity, and the contract of such a key accepts it.
  for (std::size_t i = 0; i < proof.commitments.size(); ++i) {
    const G1Affine& point = proof.commitments[i];
    if (point.is_infinity() ? has_unit_tau(key) : math::is_in_subgroup(point)) continue;
    return Error{ErrorCode::failed_precondition,
                 fmt::format("{} is {}", dialect_.commitment_pointers[i] + 1,
                             point.is_infinity()   ? "infinity"
                             : point.is_on_curve() ? "not in its group"
                                                   : "not on the curve")};
  }
  base::Status verdict = check_equation(key, public_signals, proof);
  if (verdict.ok() || !proof.is_before_snarkjs_0_7) return verdict;
  return Error{ErrorCode::failed_precondition, kProofBeforeSnarkjs07};
}

Error wrong_equation() {
  return {ErrorCode::failed_precondition, "the verification equation does not hold"};
}

Result<std::unique_ptr<const LoadedKey>> System::load_key(base::ByteView zkey) const {
  ZKP_TRY(Key key, Key::parse(zkey, dialect_));
  ZKP_CHECK(key.check_elements(dialect_));
  return std::unique_ptr<const LoadedKey>(
      std::make_unique<PlonkishKey>(*this, std::move(key), zkey));
}

Result<std::vector<G1Affine>> System::circuit_commitments(const FixedCoefficients& fixed,
                                                          const ReferenceString& srs,
                                                          const Job& job) const {
  math::ThreadMsmRunner msms(job);
  Committer committer(srs, job, size_of(fixed), msms);
  const auto polynomials = circuit_polynomials(fixed);
  std::vector<G1Affine> commitments(polynomials.size());
  for (std::size_t i = 0; i < polynomials.size(); ++i) {
    ZKP_CHECK(committer.commit(polynomials[i], commitments[i]));
  }
  committer.collect();
  return commitments;
}

Result<std::string> System::verification_key_json(base::ByteView zkey) const {
  ZKP_TRY(const Key key, Key::parse(zkey, dialect_));
  return write_verification_key_json(key.verifying, dialect_);
}

Result<std::string> System::verification_key_json_from_excerpt(base::ByteView zkey) const {
  ZKP_TRY(const VerifierKey key, Key::read_excerpt(zkey, dialect_));
  return write_verification_key_json(key, dialect_);
}

Result<std::uint32_t> System::public_count(base::ByteView zkey) const {
  ZKP_TRY(const Key key, Key::parse(zkey, dialect_));
  return key.table().public_count;
}

Result<std::string> System::normalize_verification_key(std::string_view json) const {
  ZKP_TRY(const VerifierKey key, read_verification_key_json(json, dialect_));
  return write_verification_key_json(key, dialect_);
}

Result<std::shared_ptr<const ProofVerifier>> System::verifier(
    std::string_view verification_key_json, const VerifierOptions& options) const {
  ZKP_TRY(VerifierKey key, read_verification_key_json(verification_key_json, dialect_));
  return {std::make_shared<PlonkishVerifier>(*this, std::move(key), options.batches)};
}

base::Status System::check_proof_points(std::string_view proof_json) const {
  ZKP_TRY(const ProofParts proof, read_proof_json(proof_json, dialect_));
  for (std::size_t i = 0; i < proof.commitments.size(); ++i) {
    if (math::is_in_subgroup(proof.commitments[i])) continue;
    return fault_in(
        base::Subject::proof, base::Reason::malformed,
        fmt::format("point {} is not in its group", dialect_.commitment_pointers[i] + 1));
  }
  return {};
}

Result<std::string> System::solidity_calldata(const statement::JsonProof& proof) const {
  ZKP_TRY(const ProofParts read, read_proof_json(proof.proof_json, dialect_));
  ZKP_TRY(const auto signals, circom::read_public_json(proof.public_signals_json));
  return write_calldata(read, signals, dialect_);
}

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
