#include "prover/systems/groth16/system/groth16_key.h"

#include "prover/circom/constraints/wire_ranges.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/systems/groth16/at_once.h"
#include "prover/systems/groth16/formats/circuit_files.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/preparation/prepare.h"
#include "prover/systems/groth16/private_proving/encoding.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

base::Status check_constraints(base::ByteView r1cs, base::ByteView zkey, const Job& job) {
  base::Status checked = check_constraint_system(
      r1cs, zkey, {.kernels = job.kernels, .random = job.random, .stop = job.stop});
  if (checked.ok() || checked.error().subject != base::Subject::zkey) return checked;
  return base::Error{base::ErrorCode::conflict,
                     "the constraint system is of another circuit than the key: " +
                         std::string(text_after_subject(checked.error()))}
      .with(base::Reason::mismatch, base::Subject::r1cs);
}

// Removes the component of a point that lies outside its subgroup.
template <class Params>
math::AffinePoint<Params> part_in_subgroup(const math::AffinePoint<Params>& point,
                                           std::span<const std::uint64_t> cofactor) {
  const Fr word = Fr::from_standard({0, 1, 0, 0});
  Fr modulo_r = Fr::zero();
  for (std::size_t i = cofactor.size(); i-- > 0;)
    modulo_r = modulo_r * word + Fr::from_u64(cofactor[i]);
  const auto multiple = math::JacobianPoint<Params>::from_affine(point).times_words(cofactor);
  return (multiple * modulo_r.inverse()).to_affine();
}

// Returns the proof that the key would give without any points of small order in it. That takes
// milliseconds, and has the purpose of circom::kChecksOfLoadedKeys.
Proof without_small_orders(const Proof& proof) {
  if (!math::G1Params::kHasCofactor) return proof;
  return {part_in_subgroup(proof.a, math::curve_constants::kG1Cofactor),
          part_in_subgroup(proof.b, math::curve_constants::kG2Cofactor),
          part_in_subgroup(proof.c, math::curve_constants::kG1Cofactor)};
}

}  // namespace

std::uint64_t Groth16Key::memory_bytes() const {
  std::uint64_t copied = 0;
  if (const ProvingKey* const key = key_.copies.get()) {
    copied = key->terms.size() * sizeof(KeyTerm) + key->b2.size() * sizeof(G2Affine) +
             (key->a.size() + key->b1.size() + key->c.size() + key->h.size()) * sizeof(G1Affine);
  }
  const auto cache = cached();
  return file_.size() + copied + uniform_.memory_bytes() +
         (cache ? cache->file.bytes.size() + cache->uniform.memory_bytes() : 0) + sizeof(*this);
}

std::string Groth16Key::verification_key_json() const {
  return write_verification_key_json(key_.verifying);
}

bool Groth16Key::is_valid(std::span<const Fr> public_signals, const Proof& proof) const {
  if (!has_verified_.exchange(true)) return verify(key_.verifying, public_signals, proof).valid;
  // This never waits, because in the child of a fork() the thread that holds the mutex may be gone.
  std::unique_lock lock(precomputed_mutex_, std::try_to_lock);
  if (!lock) return verify(key_.verifying, public_signals, proof).valid;
  const PrecomputedVerifyingKey& key =
      precomputed_ ? *precomputed_ : precomputed_.emplace(key_.verifying);
  lock.unlock();
  return verify(key, public_signals, proof).valid;
}

base::Status Groth16Key::check_subgroups() const {
  if (!is_in_subgroups_) ZKP_CHECK(view_zkey(file_, circom::PointChecks::subgroup));
  return {};
}

// Runs the prover's two steps, and verifies the result. If a proof with the cache is invalid, a
// second attempt without the cache shows whether the cache or the witness is at fault.
class Groth16Key::VerifiedProof final : public ProofInProgress {
 public:
  VerifiedProof(const Groth16Key& key, const circom::Witness& witness, const Job& job,
                math::MsmRunner& msms)
      : key_(key),
        witness_(witness),
        job_(job),
        msms_(msms),
        cache_(key.cached()),
        work_(
            plan_work(job.timing, cache_ ? std::optional(cache_->prepared.timing) : std::nullopt)) {
    if (!work_.uses_cache) cache_ = nullptr;
  }

  base::Result<std::optional<statement::JsonProof>> resume() override {
    if (!sums_) {
      ZKP_CHECK(cache_ ? begin_with_cache() : begin_without_cache(job_));
      return {std::nullopt};
    }
    ZKP_TRY(const Proof sums, finish_proof(*sums_, witness_));
    const Proof proof = key_.is_in_subgroups_ ? sums : without_small_orders(sums);
    ZKP_TRY(const auto signals, public_signals_of(key_.key_, witness_));
    if (key_.is_valid(signals, proof)) {
      // A cache whose ranges do not hold for a valid witness would make such witnesses stand out.
      const bool has_wrong_ranges =
          cache_ && uniform_plan_ && !uniform_plan_->uses(cache_->prepared);
      if (second_attempt_ || has_wrong_ranges) key_.discard_cache(cache_);
      return {statement::JsonProof{.proof_json = write_proof_json(proof),
                                   .public_signals_json = write_public_json(signals)}};
    }
    if (!cache_ || second_attempt_) {
      if (!find_invalid_point(sums).empty()) ZKP_CHECK(circom::as_damage(key_.check_subgroups()));
      return unsatisfied_witness();
    }
    plan_.reset();
    ZKP_CHECK(begin_without_cache(second_attempt_.emplace(job_.unwatched())));
    return {std::nullopt};
  }

 private:
  base::Status begin_uniformly(const UniformPlans& plans, const Job& job) {
    ZKP_TRY(uniform_plan_, plans.begin_proof(sums_.emplace(key_.key_, job, msms_), witness_));
    return {};
  }
  base::Status begin_without_cache(const Job& job) {
    if (work_.is_uniform) return begin_uniformly(key_.uniform_, job);
    return groth16::begin_proof(sums_.emplace(key_.key_, job, msms_), witness_, Values::witness);
  }
  base::Status begin_with_cache() {
    msms_.use_tables_of(cache_);
    if (work_.is_uniform) return begin_uniformly(cache_->uniform, job_);
    ZKP_TRY(auto plan, plan_proof(key_.key_, cache_->prepared, witness_, Values::witness, job_));
    plan_.emplace(std::move(plan));
    return groth16::begin_proof(sums_.emplace(key_.key_, job_, msms_), *plan_);
  }

  const Groth16Key& key_;
  const circom::Witness& witness_;
  const Job& job_;
  math::MsmRunner& msms_;
  std::shared_ptr<const Cached> cache_;
  const statement::WorkPlan work_;
  std::shared_ptr<const UniformPlan> uniform_plan_;
  std::optional<Job> second_attempt_;
  std::optional<ProofPlan> plan_;
  std::optional<ProofSums> sums_;
};

std::unique_ptr<ProofInProgress> Groth16Key::begin_proof(const circom::Witness& witness,
                                                         const Job& job,
                                                         math::MsmRunner& msms) const {
  return std::make_unique<VerifiedProof>(*this, witness, job, msms);
}

base::Result<base::SecretBytes> Groth16Key::prove_share(base::ByteView share,
                                                        const Job& job) const {
  ZKP_TRY(const private_proving::Share values, private_proving::read_share(share));
  const auto cache = cached();
  ZKP_TRY(const private_proving::Answer answer,
          groth16::prove_share(key_, values, job, cache ? &cache->prepared : nullptr));
  return private_proving::write_answer(answer);
}

base::Result<double> Groth16Key::prepare(const KeyPreparation& preparation, const Job& job,
                                         base::ArrayWriter& out) const {
  const auto& [constraints, references, memory_bytes, timing, ranges_of_program] = preparation;
  for (const circom::Witness& reference : references) {  // Each value must be less than r.
    ZKP_CHECK(about(base::Subject::wtns, public_signals_of(key_, reference)));
  }
  if constexpr (math::G1Params::kHasCofactor) ZKP_CHECK(check_subgroups());
  std::optional<circom::SparseMatrix> c;
  WireRanges ranges;
  const bool needs_ranges = plan_work(timing).is_uniform;
  if (needs_ranges && ranges_of_program != nullptr) ranges = *ranges_of_program;
  if (constraints) ZKP_CHECK(check_constraints(*constraints, file_, job));
  if (constraints && preparation.bytes_for_constraints() <= memory_bytes) {
    if (!needs_ranges) {
      ZKP_TRY(c, circom::read_r1cs_matrix_c(*constraints));
    } else {
      ZKP_TRY(auto system, circom::read_r1cs(*constraints));
      circom::narrow(ranges, circom::prove_ranges(system, job.stop));
      c = std::move(system.c);
    }
  }
  if (key_.has_moved_rows) c.reset();
  ZKP_TRY(auto prepared,
          groth16::prepare(
              key_, {c ? &*c : nullptr, references, memory_bytes, timing, std::move(ranges)}, job));
  write_prepared_key(std::move(prepared.key), out);
  return prepared.saved_by_references;
}

base::Status Groth16Key::use_cache(base::ArrayReader part, base::SharedBytes cache) const {
  ZKP_TRY(PreparedKey prepared, read_prepared_key(part, key_));
  auto next = std::make_shared<const Cached>(std::move(cache), std::move(prepared), key_);
  const std::scoped_lock lock(cache_mutex_);
  cached_.swap(next);
  cache_state_ = CacheState::in_use;
  return {};
}

CacheState Groth16Key::cache_state() const {
  const std::scoped_lock lock(cache_mutex_);
  return cache_state_;
}

bool Groth16Key::write_plan(base::ArrayWriter& out) const {
  const auto cache = cached();
  auto plan = (cache ? cache->uniform : uniform_).latest_as_prepared_key();
  if (!plan) return false;
  write_prepared_key(*std::move(plan), out);
  return true;
}

base::Result<WireRanges> Groth16Key::ranges_of_constraints(base::ByteView r1cs,
                                                           const Job& job) const {
  ZKP_CHECK(check_constraints(r1cs, file_, job));
  ZKP_TRY(const auto system, circom::read_r1cs(r1cs));
  return circom::prove_ranges(system, job.stop);
}

std::shared_ptr<const Groth16Key::Cached> Groth16Key::cached() const {
  const std::scoped_lock lock(cache_mutex_);
  return cached_;
}

void Groth16Key::discard_cache(const std::shared_ptr<const Cached>& wrong) const {
  const std::scoped_lock lock(cache_mutex_);
  if (cached_ != wrong) return;
  cached_ = nullptr;
  cache_state_ = CacheState::refuted;
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
