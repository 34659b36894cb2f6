#include "prover/engine/prove.h"

#include <fmt/format.h>

#include "prover/circom/formats/generic/r1cs_header.h"
#include "prover/math/parallel/threads.h"
#include "statement/proof_systems.h"

namespace zkp::prover::engine {
namespace {

using base::Error;
using base::ErrorCode;
using base::Result;

Result<circom::Witness> calculate(const WitnessProgram& program, const circom::Inputs& inputs,
                                  const Job& job, circom::CalculateOptions options) {
  ZKP_CHECK(job.enter(Stage::witness));
  options.limits.time = job.witness_time;
  options.stop = job.stop;
  options.kernels = &job.kernels;
  options.is_uniform = plan_work(job.timing).is_uniform;
  options.log = job.log;
  return program.calculate(inputs, options);
}

// Returns snarkjs' message for a witness of the wrong length. Applications' tests look for it.
std::string words_for_length(const systems::LoadedKey& key, std::size_t values) {
  return fmt::format("(Invalid witness length. Circuit: {}, witness: {})", key.wire_count(),
                     values);
}

}  // namespace

base::Status check_one_circuit(const systems::LoadedKey& key, const WitnessProgram& program) {
  ZKP_CHECK(check_curve(program, curve_of_file(key.file())));
  const std::uint32_t wires = program.wire_count();
  if (wires == key.wire_count()) return {};
  return Error{
      ErrorCode::conflict,
      fmt::format(
          "the witness program is of another circuit: it has {} wires, the key has {} {}. {}",
          wires, key.wire_count(), words_for_length(key, wires), circom::kOtherCompilation)}
      .with(base::Reason::mismatch, base::Subject::wasm);
}

base::Status check_size(const systems::LoadedKey& key, const circom::Witness& witness) {
  if (witness.size() == key.wire_count()) return {};
  return Error{ErrorCode::conflict,
               fmt::format("the witness has {} values, the circuit {} wires {}. {}", witness.size(),
                           key.wire_count(), words_for_length(key, witness.size()),
                           circom::kOtherCompilation)}
      .with(base::Reason::mismatch, base::Subject::wtns);
}

Result<std::unique_ptr<const systems::LoadedKey>> load_key(base::ByteView zkey, unsigned threads,
                                                           std::string_view system,
                                                           PointCheck check) {
  const systems::ProofSystem& reader =
      system.empty() ? system_of_key(zkey) : system_named(curve_of_file(zkey), system);
  if (reader.name() != statement::kGroth16 && curve_of_file(zkey).has_arkworks_key(zkey)) {
    return fault_in(base::Subject::zkey, base::Reason::wrong_file,
                    "this is a key of arkworks, and so for Groth16");
  }
  const auto load = [&] {
    return check == PointCheck::needed
               ? reader.load_key(zkey)
               : reader.load_key_for_one_proof(zkey, check == PointCheck::skipped);
  };
  return about(base::Subject::zkey, math::parallel::run_on(threads, load));
}

Result<circom::Witness> calculate_witness(const WitnessProgram& program,
                                          const circom::Inputs& inputs, const Job& job) {
  return calculate(program, inputs, job, {});
}

Result<statement::JsonProof> prove(const systems::LoadedKey& key, const circom::Witness& witness,
                                   const Job& job) {
  ZKP_CHECK(job.enter(Stage::proof));
  ZKP_CHECK(check_size(key, witness));
  return math::parallel::run_on(job.threads, [&] { return key.prove(witness, job); });
}

Result<statement::JsonProof> full_prove(const systems::LoadedKey& key,
                                        const WitnessProgram& program, const circom::Inputs& inputs,
                                        const Job& job) {
  // The sizes are compared first, because a wrong program may allocate a huge witness.
  ZKP_CHECK(check_one_circuit(key, program));
  const auto lend_program = [&]() -> Result<std::shared_ptr<const WitnessProgram>> {
    return std::shared_ptr<const WitnessProgram>(&program, [](const WitnessProgram*) {});
  };
  return full_prove([&] { return Result<const systems::LoadedKey*>(&key); }, lend_program, inputs,
                    job);
}

Result<statement::JsonProof> full_prove(const AwaitKey& await_key, const GetProgram& get_program,
                                        const circom::Inputs& inputs, const Job& job) {
  ZKP_TRY(auto program, get_program());
  ZKP_TRY(const circom::Witness witness, calculate(*program, inputs, job, {.is_verified = true}));
  const WitnessProgram::Mode mode = program->mode();
  ZKP_TRY(const systems::LoadedKey* key, await_key());
  ZKP_CHECK(check_one_circuit(*key, *program));
  Job with_ranges = job;
  if (auto ranges = program->ranges()) with_ranges.ranges = std::move(ranges);
  program.reset();
  auto proof = prove(*key, witness, with_ranges);
  if (proof.ok() || proof.error().reason != base::Reason::unsatisfied) return proof;
  if (mode == WitnessProgram::Mode::graph) {
    return Error{ErrorCode::failed_precondition,
                 "the inputs do not satisfy the circuit, or the graph is of another circuit than "
                 "the key. A witness graph checks no assertions: the circuit's .wasm would name "
                 "the one that fails",
                 base::Reason::unsatisfied, base::Subject::inputs};
  }
  if (mode != WitnessProgram::Mode::unrolled) return proof;
  // Only the interpreter can show that the steps are wrong. The key may be at fault instead, and
  // callers with other keys share the program.
  ZKP_TRY(program, get_program());
  const auto interpreted =
      program->interpret(inputs, {.limits = {.time = job.witness_time}, .stop = job.stop});
  if (!interpreted.ok()) {
    if (interpreted.error().reason == base::Reason::unsatisfied) program->refute();
    return interpreted.error();
  }
  if (std::ranges::equal(interpreted->reveal(), witness.reveal())) return proof;
  program->refute();
  return prove(*key, *interpreted, job.unwatched());
}

Result<statement::JsonProof> for_caller_with_inputs(Result<statement::JsonProof> proof) {
  if (proof.ok() || proof.error().subject != base::Subject::wtns) return proof;
  Error error = std::move(proof).error();
  error.subject = base::Subject::inputs;
  if (error.reason == base::Reason::unsatisfied) {
    error.message +=
        ", though no assertion fails. The key may be damaged or of another circuit, or the witness "
        "program may be compiled without assertions";
  }
  return error;
}

Result<base::SecretBytes> prove_share(const systems::LoadedKey& key, base::ByteView share,
                                      const Job& job) {
  ZKP_CHECK(job.enter(Stage::proof));
  return math::parallel::run_on(job.threads, [&] { return key.prove_share(share, job); });
}

}  // namespace zkp::prover::engine
