// The functions of CircomChecker that check the files of a circuit.
#include <algorithm>

#include <fmt/format.h>

#include "base/log/log.h"
#include "cluster/catalogue/catalogue.h"
#include "cluster/proofs/checking/circom_checker.h"
#include "cluster/proofs/checking/curve_checks.h"
#include "cluster/proofs/checking/stored_record.h"
#include "prover/circom/formats/generic/sym.h"
#include "prover/circom/witness/inputs/input_names.h"
#include "prover/engine/all_curves.h"
#include "prover/engine/systems.h"
#include "prover/systems/groth16/formats/circuit_files.h"
#include "prover/tools/evidence.h"

namespace zkp::cluster::proofs {
namespace {

namespace engine = prover::engine;
namespace systems = prover::systems;

using base::Error;
using base::ErrorCode;
using base::Result;
using statement::InputSignals;
using statement::SetupKind;

// Adds the file that an error is about, as a JSON pointer.
Error in_file(const std::string& pointer, Error error) {
  if (error.code != ErrorCode::invalid_argument) return error;
  for (base::ErrorDetail& detail : error.details) detail.pointer = pointer + detail.pointer;
  if (error.details.empty()) error.details = {{pointer, error.message}};
  return error;
}

// Returns whether a name may refer to a key with this flaw. Tools make repeatable keys for tests
// with only beacons, and their users must be able to prove by name (decision 42 in docs/decisions).
bool allows_name(const systems::Flaw& flaw) {
  return !flaw.is_public() || flaw.kind == systems::Flaw::Kind::only_beacons ||
         flaw.kind == systems::Flaw::Kind::unjudged;
}

KeyJudgement judgement_of(const systems::Flaws& flaws) {
  if (flaws.empty()) return {};
  if (const auto worst = std::ranges::find_if_not(flaws, allows_name); worst != flaws.end()) {
    return {SetupKind::insecure, worst->text, systems::texts_of(flaws)};
  }
  const auto forgeable = std::ranges::find_if(flaws, &systems::Flaw::is_public);
  return {SetupKind::development, forgeable == flaws.end() ? "" : forgeable->text,
          systems::texts_of(flaws)};
}

struct ProgramFacts {
  std::uint32_t witness_size = 0;
  InputSignals inputs;
};

// Reads a witness program with the default limits. Workers can have a lower limit for its memory.
// If `curve` is null, the program can have any curve.
Result<ProgramFacts> check_program(base::ByteView wasm, const engine::Curve* curve,
                                   const CheckOptions& options) {
  const auto program =
      curve != nullptr ? curve->read_program(wasm, {}) : engine::read_program(wasm);
  if (options.evict) options.evict(wasm);
  if (!program.ok()) {
    Error error = program.error();
    error.code = ErrorCode::invalid_argument;
    return in_file("/wasm", about(base::Subject::wasm, std::move(error)));
  }
  return ProgramFacts{.witness_size = (*program)->wire_count(),
                      .inputs = (*program)->input_signals()};
}

// Returns no names for the symbols of circom 0.5. The program shows the places of the inputs, so a
// .sym of a version that has them in another order is refused.
Result<statement::PublicNames> name_public_signals(base::ByteView sym, const CheckedKey& key) {
  auto names = prover::circom::read_public_names(base::as_text(sym), key.public_signal_count);
  if (!names.ok()) return statement::PublicNames();
  for (const statement::InputSignal& input : key.inputs) {
    if (input.number == 0 || input.number > names->size()) continue;
    const std::string& name = (*names)[input.number - 1];
    if (name.substr(0, name.find_first_of("[.")) == input.name) continue;
    return in_file("/sym",
                   fault_in(base::Subject::sym, base::Reason::mismatch,
                            "its public signals are not in the order of the witness program"));
  }
  return names;
}

}  // namespace

Result<InputSignals> CircomChecker::inputs_of(base::ByteView program) const {
  ZKP_TRY(ProgramFacts facts, check_program(program, nullptr, {}));
  return std::move(facts.inputs);
}

Result<InputSignals> CircomChecker::name_inputs(const CircuitFiles& files, InputSignals inputs,
                                                const CheckOptions& options) const {
  if (files.symbols) {
    auto named =
        prover::circom::witness::match_symbols(base::as_text(*files.symbols), std::move(inputs));
    if (options.evict) options.evict(*files.symbols);
    if (!named.ok()) return in_file("/sym", about(base::Subject::sym, std::move(named).error()));
    inputs = *std::move(named);
  }
  if (!files.example) return inputs;
  auto named = check_inputs(*files.example, inputs, proof_system_of(files.key),
                            {.reduces = options.reduces_example});
  if (!named.ok()) return in_file("/input", std::move(named).error());
  return std::move(named->signals);
}

Result<KeyJudgement> CircomChecker::judge_key(base::ByteView zkey) const {
  ZKP_TRY(const systems::Flaws flaws,
          engine::find_flaws(prover::tools::for_verdict({.zkey = zkey})));
  return judgement_of(flaws);
}

Result<KeyJudgement> CircomChecker::judge_stored_key(std::string_view verification_key_json,
                                                     const ReadAt& read_zkey) const {
  const bool is_groth16 =
      engine::system_of_json(verification_key_json).name() == statement::kGroth16;
  std::optional<base::Bytes> record;
  if (is_groth16) {
    ZKP_TRY(record, read_ceremony_record(read_zkey));
  }
  systems::KeyEvidence evidence{.verification_key_json = verification_key_json};
  if (record) evidence.contributions = *record;
  ZKP_TRY(systems::Flaws flaws, engine::find_flaws(prover::tools::for_verdict(evidence)));
  if (flaws.empty() && is_groth16 && evidence.contributions.empty())
    flaws.push_back(systems::development_flaw());
  return judgement_of(flaws);
}

base::Status CircomChecker::check_family_key(const Shape& shape, base::ByteView zkey,
                                             base::ByteView secrets) const {
  if (secrets.empty())
    return Error{ErrorCode::not_found, "the worker has not sent the setup's secrets: upgrade it"};
  ZKP_TRY(const auto system, catalogue::build(shape));
  return systems::groth16::check_development_key(
      system, zkey, secrets, {.kernels = options_.kernels, .random = options_.random});
}

Result<KeyJudgement> CircomChecker::judge_origin(const CircuitFiles& files,
                                                 const CheckOptions& options) const {
  if (options_.trusted_powers.empty() || !files.constraints) return KeyJudgement{};
  const prover::tools::KeySetup& setup =
      engine::implementation_for<CurveChecks>(engine::curve_of_file(files.key))
          .key_setup(engine::system_of_key(files.key));
  const auto verified = setup.verify_origin(*files.constraints, options_.trusted_powers, files.key,
                                            {options_.kernels, options_.random, options.stop});
  if (verified.ok()) {
    ZKP_TRY(const auto flaws, engine::find_flaws(prover::tools::for_verdict(
                                  {.zkey = files.key, .ptau = options_.trusted_powers})));
    KeyJudgement judged = judgement_of(systems::public_flaws(flaws));
    judged.label = judged.warnings.empty() ? SetupKind::verified : SetupKind::development;
    return judged;
  }
  if (verified.error().code == ErrorCode::cancelled) return verified.error();
  base::log_info("A key was not made from the trusted powers of tau: {}", verified.error().message);
  return KeyJudgement{};
}

std::string CircomChecker::proof_system_of(base::ByteView zkey) const {
  return engine::network_name(engine::curve_of_file(zkey), engine::system_of_key(zkey));
}

std::string CircomChecker::proof_system_of(std::string_view verification_key_json) const {
  return engine::network_name(engine::curve_of_json(verification_key_json),
                              engine::system_of_json(verification_key_json));
}

Result<CheckedKey> CircomChecker::check_key(const CircuitFiles& files,
                                            const CheckOptions& options) const {
  std::optional<ProgramFacts> program;
  if (files.program) {
    // A key without a known prime is reported below, and says nothing about the program's curve.
    ZKP_TRY(program, check_program(*files.program, engine::find_curve_of_file(files.key), options));
    if (options.on_inputs) ZKP_CHECK(options.on_inputs(program->inputs));
    ZKP_TRY(program->inputs, name_inputs(files, std::move(program->inputs), options));
  }
  const systems::ProofSystem& system = engine::system_of_key(files.key);
  auto facts = system.check_key(
      {.constraints = files.constraints, .key = files.key, .evict = options.evict},
      {.kernels = options_.kernels, .random = options_.random, .stop = options.stop});
  auto judged = judge_key(files.key);
  if (!facts.ok()) {
    Error error = std::move(facts).error();
    if (judged.ok() && judged->label == SetupKind::insecure) {
      error.message += ". allow_insecure_setup (--allow-insecure-setup) does not cover this fault";
    }
    const char* const pointer = error.subject == base::Subject::r1cs ? "/r1cs" : "/zkey";
    return in_file(pointer, std::move(error));
  }
  if (program && program->witness_size != facts->wire_count) {
    return in_file("/wasm",
                   Error{ErrorCode::invalid_argument,
                         fmt::format("the witness program has {} wires, the key has {}: they come "
                                     "from other circuits, or from circom with other --O levels",
                                     program->witness_size, facts->wire_count)}
                       .with(base::Reason::mismatch, base::Subject::wasm));
  }

  if (!judged.ok()) return in_file("/zkey", judged.error());
  if (judged->warnings.empty()) {
    ZKP_TRY(judged, judge_origin(files, options));
  }
  CheckedKey checked{.proof_system = proof_system_of(files.key),
                     .verification_key_json = std::move(facts->verification_key_json),
                     .constraint_count = facts->constraint_count,
                     .wire_count = facts->wire_count,
                     .proof_memory_bytes = facts->proof_memory_bytes,
                     .public_signal_count = facts->public_count,
                     .setup_kind = judged->label,
                     .forgery_reason = std::move(judged->forgery_reason),
                     .warnings = std::move(judged->warnings)};
  if (program) checked.inputs = std::move(program->inputs);
  if (files.symbols) {
    ZKP_TRY(checked.public_names, name_public_signals(*files.symbols, checked));
  }
  return checked;
}

}  // namespace zkp::cluster::proofs
