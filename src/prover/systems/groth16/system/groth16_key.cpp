#include "prover/systems/groth16/system/groth16_key.h"

#include "prover/formats/r1cs.h"
#include "prover/systems/groth16/formats/circuit_files.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/preparation/prepare.h"
#include "prover/systems/groth16/private_proving/encoding.h"
#include "prover/systems/groth16/team_proof.h"

namespace zkp::prover::groth16 {
namespace {

ProveOptions options_of(const Job& job, const PreparedKey* prepared) {
  return {.kernels = job.kernels,
          .random = job.random,
          .stop = job.stop,
          .progress = job.progress,
          .prepared = prepared};
}

base::Status check_constraints(base::ByteView r1cs, base::ByteView zkey, const Job& job) {
  base::Status checked = check_constraint_system(
      r1cs, zkey, {.kernels = job.kernels, .random = job.random, .stop = job.stop});
  if (checked.ok() || checked.error().subject != base::Subject::zkey) return checked;
  return base::Error{base::ErrorCode::conflict,
                     "the constraint system is of another circuit than the key: " +
                         std::string(text_after_subject(checked.error()))}
      .with(base::Reason::mismatch, base::Subject::r1cs);
}

}  // namespace

std::uint64_t Groth16Key::memory_bytes() const {
  const std::size_t copied = key_.sorted_terms ? key_.terms.bytes().size() : 0;
  const auto cache = cached();
  return file_.size() + copied + (cache ? cache->file.bytes.size() : 0) + sizeof(*this);
}

std::string Groth16Key::verification_key_json() const {
  return write_verification_key_json(key_.verifying);
}

bool Groth16Key::is_valid(std::span<const Fr> public_signals, const Proof& proof) const {
  if (!is_used_.exchange(true)) return verify(key_.verifying, public_signals, proof).valid;
  std::unique_lock lock(preparing_);
  const PreparedVerifyingKey& prepared = prepared_ ? *prepared_ : prepared_.emplace(key_.verifying);
  lock.unlock();
  return verify(prepared, public_signals, proof).valid;
}

// If a proof with the cache is invalid, only one without it shows whose fault that is.
class Groth16Key::Attempts final : public Proving {
 public:
  Attempts(const Groth16Key& key, const circuit::Witness& witness, const Job& job,
           msm::MsmDispatcher* team)
      : key_(key), witness_(witness), job_(job), team_(team), cache_(key.cached()) {}

  base::Result<std::optional<statement::Proof>> resume() override {
    ZKP_TRY(const std::optional<Proof> proof, resume_attempt());
    if (!proof) return {std::nullopt};
    ZKP_TRY(const auto signals, public_signals_of(key_.key_, witness_));
    if (key_.is_valid(signals, *proof)) {
      if (is_second_) key_.refute(cache_);
      return {statement::Proof{.proof_json = write_proof_json(*proof),
                               .public_signals_json = write_public_json(signals)}};
    }
    if (!cache_ || is_second_) {
      return base::Error{base::ErrorCode::failed_precondition,
                         "the witness does not satisfy the circuit"};
    }
    is_second_ = true;
    with_team_.reset();
    return {std::nullopt};
  }

 private:
  base::Result<std::optional<Proof>> resume_attempt() {
    const bool uses_cache = cache_ && !is_second_;
    ProveOptions options = options_of(job_, uses_cache ? &cache_->prepared : nullptr);
    if (is_second_) options.progress = nullptr;
    if (team_ != nullptr && !with_team_) {
      if (uses_cache) team_->use_tables_of(cache_);
      ZKP_CHECK(with_team_.emplace(key_.key_, witness_, std::move(options), *team_).start());
      return {std::nullopt};
    }
    ZKP_TRY(const Proof proof,
            with_team_ ? with_team_->finish() : groth16::prove(key_.key_, witness_, options));
    return {proof};
  }

  const Groth16Key& key_;
  const circuit::Witness& witness_;
  const Job& job_;
  msm::MsmDispatcher* const team_;
  const std::shared_ptr<const Cached> cache_;
  bool is_second_ = false;
  std::optional<TeamProof> with_team_;
};

std::unique_ptr<Proving> Groth16Key::begin_proof(const circuit::Witness& witness, const Job& job,
                                                 msm::MsmDispatcher* team) const {
  return std::make_unique<Attempts>(*this, witness, job, team);
}

base::Result<base::SecretBytes> Groth16Key::prove_share(base::ByteView share,
                                                        const Job& job) const {
  ZKP_TRY(const private_proving::Share values, private_proving::read_share(share));
  const auto cache = cached();
  ZKP_TRY(const private_proving::Answer answer,
          groth16::prove_share(key_, values, options_of(job, cache ? &cache->prepared : nullptr)));
  return private_proving::write_answer(answer);
}

base::Status Groth16Key::prepare(std::optional<base::ByteView> constraints,
                                 std::uint64_t memory_bytes, const Job& job,
                                 base::ArrayWriter& out) const {
  std::optional<circuit::SparseMatrix> c;
  if (constraints) ZKP_CHECK(check_constraints(*constraints, file_, job));
  // While the matrix is read, and with what is derived from it, it can be three times as large.
  if (constraints && 3 * constraints->size() <= memory_bytes) {
    ZKP_TRY(c, formats::read_r1cs_matrix_c(*constraints));
  }
  ZKP_TRY(auto prepared, groth16::prepare(key_, c ? &*c : nullptr, memory_bytes, job));
  write_prepared_key(std::move(prepared), out);
  return {};
}

base::Status Groth16Key::use_cache(base::ArrayReader part, base::SharedBytes cache) const {
  ZKP_TRY(PreparedKey prepared, read_prepared_key(part, key_));
  auto next = std::make_shared<const Cached>(Cached{std::move(cache), std::move(prepared)});
  const std::scoped_lock lock(cache_mutex_);
  cached_.swap(next);
  cache_state_ = CacheState::in_use;
  return {};
}

CacheState Groth16Key::cache_state() const {
  const std::scoped_lock lock(cache_mutex_);
  return cache_state_;
}

std::shared_ptr<const Groth16Key::Cached> Groth16Key::cached() const {
  const std::scoped_lock lock(cache_mutex_);
  return cached_;
}

void Groth16Key::refute(const std::shared_ptr<const Cached>& wrong) const {
  const std::scoped_lock lock(cache_mutex_);
  if (cached_ != wrong) return;
  cached_ = nullptr;
  cache_state_ = CacheState::refuted;
}

}  // namespace zkp::prover::groth16
