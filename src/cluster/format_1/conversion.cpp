#include "cluster/format_1/conversion.h"

#include <fmt/format.h>

#include "base/log/log.h"

namespace zkp::cluster::format_1 {
namespace {

using base::Error;
using base::ErrorCode;
using statement::InputKind;
using task::TaskId;

base::Status find_inputs(const statement::CircuitId& id, const Dependencies& deps) {
  ZKP_TRY(const store::Circuit circuit, deps.store.circuits().find_circuit(id));
  ZKP_TRY(const base::Bytes program, read_artifact(deps.artifacts, circuit.program_digest));
  ZKP_TRY(const auto inputs, deps.checker.inputs_of(program));
  return deps.store.circuits().set_inputs(id, inputs);
}

// Re-encrypts the task's inputs, and resumes it. Fails with data_loss if the key is the wrong one.
base::Status resume(const TaskId& id, const SharedKey& key, const Dependencies& deps) {
  ZKP_TRY(const auto sealed, deps.unconverted->sealed_inputs(id));
  if (!sealed) return {};
  ZKP_TRY(const base::SecretBytes plain, key.open(id, *sealed));
  ZKP_TRY(const auto task, deps.store.tasks().find(id));
  ZKP_TRY(const store::Circuit circuit, deps.store.circuits().find_circuit(task.statement.circuit));

  store::Unconverted::Inputs inputs;
  if (base::as_text(plain.reveal()).starts_with("wtns")) inputs.kind = InputKind::witness;
  // If the inputs are wrong, the worker fails the task and says why.
  auto expected = deps.checker.expected_signals({circuit.id, inputs.kind}, plain.reveal(),
                                                {circuit.verification_key_json, circuit.inputs});
  inputs.expected = expected.ok() ? *std::move(expected) : statement::ExpectedSignals{"null"};
  const InputOwner owner{id, task.project, circuit.id, circuit.key_digest, circuit.program_digest};
  ZKP_TRY(inputs.sealed, deps.seal.encrypt(owner, plain.reveal(), deps.random));
  return deps.unconverted->resume(id, inputs);
}

base::Status resume_all(const Dependencies& deps, const std::stop_token& stop) {
  ZKP_TRY(const std::vector<TaskId> held, deps.unconverted->tasks());
  if (held.empty()) return {};
  if (!deps.key) {
    return Error{ErrorCode::failed_precondition,
                 fmt::format("{} unfinished tasks have inputs of format 1. Their key is needed: "
                             "--inputs-key, or for `zkp dev` the file inputs.key in its folder",
                             held.size())};
  }
  base::log_info("Converting the inputs of {} tasks from format 1", held.size());
  std::vector<TaskId> closed;
  for (const TaskId& id : held) {
    if (stop.stop_requested()) return Error{ErrorCode::cancelled, "the conversion was stopped"};
    base::Status resumed = resume(id, *deps.key, deps);
    if (resumed.ok()) continue;
    if (resumed.error().code != ErrorCode::data_loss) return resumed;
    closed.push_back(id);
  }
  if (!closed.empty()) {
    base::log_error(
        "The inputs key does not open the inputs of {} tasks, such as {}. They wait until a "
        "gateway starts with their key, or until they are cancelled",
        closed.size(), closed.front().to_string());
  }
  return {};
}

}  // namespace

base::Status finish_conversion(const Dependencies& deps, const std::stop_token& stop) {
  ZKP_TRY(const auto circuits, deps.unconverted->circuits());
  for (const statement::CircuitId& id : circuits) {
    base::Status found = find_inputs(id, deps);
    if (found.ok()) continue;
    if (found.error().code == ErrorCode::unavailable) return found;
    base::log_warning("Only workers can check the inputs of {}: {}", id.to_string(),
                      found.error().message);
  }
  return resume_all(deps, stop);
}

}  // namespace zkp::cluster::format_1
