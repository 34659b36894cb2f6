// Implements the functions of zkp.h for witnesses, proofs and verification.
#include <fmt/format.h>

#include "base/os/file.h"
#include "bindings/c/handles.h"
#include "bindings/c/timing.h"
#include "prover/engine/stale_key.h"
#include "statement/canonical_signals.h"

namespace zkp::bindings {
namespace {

namespace engine = prover::engine;

base::Result<prover::circom::Inputs> read_inputs(const zkp_program& program, const char* json,
                                                 std::size_t size_bytes, const zkp_job* job) {
  ZKP_TRY(const auto file, borrow_json(json, size_bytes, base::Subject::inputs, "inputs_json"));
  const bool is_heard = job != nullptr && job->warning != nullptr;
  std::vector<base::ErrorDetail> warnings;
  auto inputs = program.program->curve().read_inputs(
      file.text(), {.reduce = reduces_inputs(job), .warnings = is_heard ? &warnings : nullptr});
  for (const auto& [pointer, detail] : warnings) warn(job, fmt::format("{}: {}", pointer, detail));
  return inputs;
}

// Loads the program's unrolled form from the key's cache, if the program still needs it.
void offer_cache(const zkp_key& key, const engine::WitnessProgram& program) {
  if (program.mode() != engine::WitnessProgram::Mode::interpreted) return;
  if (const auto in_use = key.held.cache->in_use()) (*in_use)->cache.use_for(program);
}

// An .r1cs that has changed since its neighbour was read belongs to a later version.
base::Status compare_with_r1cs([[maybe_unused]] const zkp_key& key,
                               [[maybe_unused]] const R1csBeside& r1cs,
                               [[maybe_unused]] const prover::Job& job) {
#if !defined(__wasm__)  // It has no files.
  const std::size_t hash = std::hash<std::string>()(r1cs.stamp);
  if (r1cs.path.empty() || key.fitting_r1cs == hash || base::stamp_of({r1cs.path}) != r1cs.stamp)
    return {};
  ZKP_CHECK(engine::refuse_stale_key(key.held.key->file(), r1cs.path, job));
  key.fitting_r1cs = hash;
#endif
  return {};
}

base::Status check_verifier(const zkp_verifier* verifier) {
  ZKP_CHECK(require(verifier, "verifier"));
  if (verifier->allows_insecure_setup) return {};
  return check_key_for(prover::systems::KeyUse::verdict, verifier->flaws);
}

}  // namespace
}  // namespace zkp::bindings

using namespace zkp::bindings;  // NOLINT(google-build-using-namespace): C has no namespaces

zkp_error* zkp_calculate_witness(const zkp_program* program, const char* inputs_json,
                                 size_t inputs_size, const zkp_job* job, zkp_buffer** wtns) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_CHECK(require(program, "program"));
    ZKP_TRY(const auto inputs, read_inputs(*program, inputs_json, inputs_size, job));
    const auto step =
        [&](const zkp::prover::Job& context) -> zkp::base::Result<zkp::prover::circom::Witness> {
      const auto timed = with_timing_of(nullptr, program, job, context);
      auto witness = engine::calculate_witness(*program->program, inputs, timed);
      if (witness.ok()) warn_if_time_varies(*program, job, timed);
      return witness;
    };
    ZKP_TRY(const auto witness, run_job(job, step));
    *wtns = buffer_of(program->program->curve().write_witness(witness).reveal()).release();
    return {};
  };
  return call(ZKP_UNSATISFIED, work, wtns);
}

zkp_error* zkp_prove(const zkp_key* key, const void* wtns, size_t wtns_size, const zkp_job* job,
                     zkp_buffer** proof_json, zkp_buffer** public_json) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_CHECK(require(key, "key"));
    ZKP_TRY(const auto file, borrow(wtns, wtns_size, zkp::files::Kind::wtns, "wtns"));
    ZKP_TRY(const auto witness, engine::read_witness(*key->held.key, file.bytes()));
    const auto step =
        [&](const zkp::prover::Job& context) -> zkp::base::Result<zkp::statement::JsonProof> {
      if (witness.size() == key->held.key->wire_count())
        ZKP_CHECK(compare_with_r1cs(*key, key->r1cs, context));
      return engine::prove(*key->held.key, witness, with_timing_of(key, nullptr, job, context));
    };
    ZKP_TRY(const auto proof, run_job(job, step));
    return deliver(proof, proof_json, public_json);
  };
  return call(ZKP_UNSATISFIED, work, proof_json, public_json);
}

zkp_error* zkp_full_prove(const zkp_key* key, const zkp_program* program, const char* inputs_json,
                          size_t inputs_size, const zkp_job* job, zkp_buffer** proof_json,
                          zkp_buffer** public_json) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_CHECK(require(key, "key"));
    ZKP_CHECK(require(program, "program"));
    ZKP_TRY(const auto inputs, read_inputs(*program, inputs_json, inputs_size, job));
    const auto step =
        [&](const zkp::prover::Job& context) -> zkp::base::Result<zkp::statement::JsonProof> {
      ZKP_CHECK(engine::check_one_circuit(*key->held.key, *program->program));
      ZKP_CHECK(compare_with_r1cs(*key, program->r1cs, context));
      offer_cache(*key, *program->program);
      const auto timed = with_timing_of(key, program, job, context);
      auto proof = engine::full_prove(*key->held.key, *program->program, inputs, timed);
      if (proof.ok()) warn_if_time_varies(*program, job, timed);
      return engine::for_caller_with_inputs(std::move(proof));
    };
    ZKP_TRY(const auto proof, run_job(job, step));
    return deliver(proof, proof_json, public_json);
  };
  return call(ZKP_UNSATISFIED, work, proof_json, public_json);
}

zkp_error* zkp_verify(const zkp_verifier* verifier, const char* proof_json, size_t proof_size,
                      const char* public_json, size_t public_size) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_CHECK(check_verifier(verifier));
    ZKP_TRY(const auto proof, copy_proof(proof_json, proof_size, public_json, public_size));
    // The verifier comes first, because it knows better what is wrong with a malformed text.
    ZKP_CHECK(verifier->verifier->verify(proof));
    return check_spelling(proof.public_signals_json, "zkp_verify_lenient");
  };
  return call(ZKP_INVALID_PROOF, work);
}

zkp_error* zkp_verify_lenient(const zkp_verifier* verifier, const char* proof_json,
                              size_t proof_size, const char* public_json, size_t public_size) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_CHECK(check_verifier(verifier));
    ZKP_TRY(const auto proof, copy_proof(proof_json, proof_size, public_json, public_size));
    ZKP_CHECK(verifier->verifier->verify(proof));
    return {};
  };
  return call(ZKP_INVALID_PROOF, work);
}

zkp_error* zkp_verify_strict(const zkp_verifier* verifier, const char* proof_json,
                             size_t proof_size, const char* public_json, size_t public_size) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_CHECK(check_verifier(verifier));
    ZKP_CHECK(require(proof_json, "proof_json"));
    ZKP_CHECK(require(public_json, "public_json"));
    ZKP_CHECK(zkp::statement::check_canonical_signals({public_json, public_size}));
    ZKP_CHECK(verifier->verifier->verify({.proof_json = {proof_json, proof_size},
                                          .public_signals_json = {public_json, public_size}}));
    return {};
  };
  return call(ZKP_INVALID_PROOF, work);
}
