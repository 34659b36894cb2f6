#include "cluster/gateway/tasks/task_json.h"

#include <algorithm>

namespace zkp::cluster::gateway {
namespace {

using nlohmann::ordered_json;
using task::AttemptRecord;
using task::FailureCode;
using task::Task;

// Returns the proof, which the leader has verified, or the answer to a secret share, which only the
// client can verify.
ordered_json result_json(const statement::JsonProof& proof, statement::InputKind kind) {
  if (kind == statement::InputKind::share) {
    return {{"answer", ordered_json::parse(proof.proof_json, nullptr, false)}, {"verified", false}};
  }
  return {{"proof", ordered_json::parse(proof.proof_json, nullptr, false)},
          {"public_signals", ordered_json::parse(proof.public_signals_json, nullptr, false)},
          {"verified", true}};
}

void add_time(ordered_json& json, const char* name, const std::optional<base::Time>& time) {
  if (time) json[name] = base::to_rfc3339(*time);
}

// Returns what the client can do after a failure.
const char* advice_after(FailureCode code) {
  switch (code) {
    case FailureCode::invalid_input:
      return "Correct the inputs as the message says, and submit a new task.";
    case FailureCode::unsatisfied:
      return "The inputs break a rule of the circuit, so there is no proof for them: correct them, "
             "and submit a new task. If you sent a witness that `zkp wtns check` accepts, the "
             "circuit's key is damaged or of another circuit. `zkp wtns debug` explains a failed "
             "assertion.";
    case FailureCode::witness_error:
      return "Run the circuit's witness program with the same inputs on your machine "
             "(`zkp wtns debug`) to find its error, and correct the inputs or the circuit.";
    case FailureCode::wrong_constraints:
      return "Register the .r1cs that the key was made from, or make a key for this one.";
    case FailureCode::deadline_exceeded:
      return "Submit the task again with a longer deadline_s, or without one.";
    case FailureCode::attempts_exhausted:
      return "If the message is about the circuit's files, register the correct ones; otherwise "
             "submit the task again, and if it fails again, tell the operator of the network its "
             "id.";
    case FailureCode::out_of_memory:
      return "Ask the operator of the network for a worker with more memory, and then submit the "
             "task again.";
    case FailureCode::declined:
    case FailureCode::internal:
      return "Submit the task again, and if it fails again, tell the operator of the network its "
             "id.";
  }
  ZKP_ASSERT(false);
}

// Adds a reason and a subject if the client's files are at fault.
void add_reason(ordered_json& error, const Task& task) {
  using base::Reason;
  using base::Subject;
  const auto add = [&error](Reason reason, Subject subject) {
    error["reason"] = name_of(reason);
    error["subject"] = name_of(subject);
  };
  const bool has_signals = task.statement.inputs == statement::InputKind::signals;
  const Subject given = has_signals ? Subject::inputs : Subject::wtns;
  const FailureCode code = task.failure->code;
  if (code == FailureCode::unsatisfied) add(Reason::unsatisfied, given);
  if (code == FailureCode::witness_error) add(Reason::program_failed, Subject::wasm);
  if (code == FailureCode::wrong_constraints) add(Reason::mismatch, Subject::r1cs);
  if (code == FailureCode::invalid_input)
    add(has_signals ? Reason::wrong_input : Reason::malformed, given);
}

ordered_json attempt_json(const AttemptRecord& attempt, bool has_times) {
  ordered_json json{{"attempt", attempt.attempt.value}};
  if (!attempt.worker.value.empty()) json["worker_id"] = attempt.worker.value;
  if (has_times) {
    add_time(json, "assigned_at", attempt.assigned_at);
    add_time(json, "started_at", attempt.started_at);
    add_time(json, "ended_at", attempt.ended_at);
  }
  if (!attempt.outcome.empty()) json["outcome"] = attempt.outcome;
  return json;
}

// The worker has measured its stages. The time before and after them comes from the stored times.
void add_stages(ordered_json& json, const Task& task, const AttemptRecord& attempt) {
  using Duration = task::Stages::Duration;
  const task::Stages& stages = *attempt.stages;
  const Duration working =
      stages.key + stages.program + stages.witness + stages.proof + stages.verification;
  const base::Time started_at = attempt.started_at.value_or(attempt.assigned_at);
  const Duration after_start = attempt.ended_at.value_or(started_at) - started_at;
  // The leader hears of a start late, so the worker's stages can be longer than that.
  const Duration storing = std::max(after_start - working, Duration(0));
  const Duration waiting = started_at - task.created_at + after_start - working - storing;
  const auto ms = [](Duration time) {
    return std::chrono::duration<double, std::milli>(std::max(time, Duration(0))).count();
  };
  json["stages"] = {
      {"waiting_ms", ms(waiting)},        {"key_ms", ms(stages.key)},
      {"program_ms", ms(stages.program)}, {"witness_ms", ms(stages.witness)},
      {"proof_ms", ms(stages.proof)},     {"verification_ms", ms(stages.verification)},
      {"storing_ms", ms(storing)}};
  json["key_prepared"] = stages.is_key_prepared;
  json["references_used"] = stages.has_references;
}

void add_timing(ordered_json& json, std::optional<statement::Timing> timing,
                bool witness_time_varies) {
  if (!timing) return;
  json["timing"] = name_of(*timing);
  if (plan_work(*timing).is_uniform) json["witness_time_varies"] = witness_time_varies;
}

void withdraw_verdict(const std::string& reason, ordered_json& json) {
  add_warning({"/circuit_type", reason}, json);
  if (json.contains("result")) json["result"]["verified"] = false;
}

}  // namespace

std::string verification_key_path(const std::string& key_digest) {
  return "/api/v1/keys/" + key_digest + "/verification_key.json";
}

std::optional<base::Time> shown_end(const Task& task, const Caller& caller) {
  if (!task.finished_at || caller.sees_times_of(task)) return task.finished_at;
  const base::Duration took = std::max(*task.finished_at - task.created_at, base::Duration(0));
  return task.created_at + std::chrono::floor<std::chrono::minutes>(took);
}

ordered_json task_summary_json(const Task& task, const Caller& caller) {
  ordered_json json{{"task_id", task.id.to_string()},
                    {"status", name_of(task.status)},
                    {"circuit_type", task.statement.circuit.name().name},
                    {"circuit", task.statement.circuit.id_in_project()}};
  if (task.failure) {
    json["error"] = {{"code", name_of(task.failure->code)},
                     {"message", task.failure->message},
                     {"advice", advice_after(task.failure->code)}};
    add_reason(json["error"], task);
  }
  if (!task.labels.empty()) json["labels"] = task.labels;
  if (task.trace != base::Trace()) json["trace_id"] = task.trace.id();
  if (!task.circuit_digest.empty()) json["circuit_digest"] = task.circuit_digest;
  if (!task.key_digest.empty()) json["verification_key"] = verification_key_path(task.key_digest);
  if (!task.worker.value.empty()) json["worker_id"] = task.worker.value;
  json["attempts"] = task.attempt.value;
  json["progress"] = task.progress;
  add_timing(json, task.timing, task.witness_time_varies);
  json["created_at"] = base::to_rfc3339(task.created_at);
  add_time(json, "completed_at", shown_end(task, caller));
  // The start of a task is left out too, because it is the end of the worker's previous task.
  if (!caller.sees_times_of(task)) return json;
  add_time(json, "assigned_at", task.assigned_at);
  add_time(json, "started_at", task.started_at);
  // The clocks of a gateway and a coordinator can differ by a tenth of a second.
  const auto ms = [](base::Duration time) { return std::max(time, base::Duration(0)).count(); };
  if (task.started_at) json["queue_ms"] = ms(*task.started_at - task.created_at);
  if (task.started_at && task.proof && task.finished_at) {
    json["prove_ms"] = ms(*task.finished_at - *task.started_at);
  }
  return json;
}

ordered_json task_result_json(const Task& task, const Caller& caller) {
  ordered_json json = task_summary_json(task, caller);
  if (!task.proof) return json;
  json["result"] = result_json(*task.proof, task.statement.inputs);
  if (!task.proof->receipt.empty() && caller.sees_times_of(task))
    json["result"]["receipt"] = task.proof->receipt;
  return json;
}

ordered_json task_json(const Task& task, const std::vector<AttemptRecord>& history,
                       const Caller& caller) {
  const bool has_times = caller.sees_times_of(task);
  ordered_json json = task_result_json(task, caller);
  for (const AttemptRecord& attempt : history) {
    if (!attempt.stages) continue;
    if (has_times) add_stages(json, task, attempt);
    // Up to data format 5, only the attempt has the timing.
    add_timing(json, attempt.stages->timing, attempt.stages->witness_time_varies);
    if (!attempt.stages->witness_time_warning.empty())
      json["witness_time_warning"] = attempt.stages->witness_time_warning;
  }
  json["history"] = ordered_json::array();
  for (const AttemptRecord& attempt : history)
    json["history"].push_back(attempt_json(attempt, has_times));
  return json;
}

void add_warning(const base::ErrorDetail& warning, ordered_json& json) {
  const ordered_json added{{"pointer", warning.pointer}, {"detail", warning.detail}};
  ordered_json& all = json["warnings"];
  if (std::find(all.begin(), all.end(), added) == all.end()) all.push_back(added);
}

void add_named_signals(std::span<const std::string> names, ordered_json& json) {
  const ordered_json::json_pointer signals("/result/public_signals");
  if (names.empty() || !json.contains(signals) || json[signals].size() != names.size()) return;
  ordered_json::object_t named;  // Its operator[] would search all earlier names.
  for (std::size_t i = 0; i < names.size(); ++i) named.emplace_back(names[i], json[signals][i]);
  json["result"]["named_signals"] = std::move(named);
}

void add_insecure_key(ordered_json& json) {
  json["key_insecure"] = true;
  withdraw_verdict(kInsecureKeyWarning, json);
}

void add_unjudged_key(ordered_json& json) {
  withdraw_verdict("the key has not yet been checked again after an upgrade", json);
}

void add_revocation(const Task& task, ordered_json& json) {
  const std::string cause = "the key of " + task.statement.circuit.id_in_project() + " is revoked";
  json["key_revoked"] = true;
  if (task.proof) return withdraw_verdict(cause + ": do not rely on this proof", json);
  json["error"] = {{"code", "cancelled"},
                   {"message", "the task was cancelled, and " + cause},
                   {"advice", "Submit the task for a version with another key."},
                   {"reason", name_of(base::Reason::unsafe_key)}};
}

ordered_json counts_json(const store::Counts& counts) {
  return {{"pending", counts.pending}, {"assigned", counts.assigned},
          {"running", counts.running}, {"completed", counts.completed},
          {"failed", counts.failed},   {"cancelled", counts.cancelled}};
}

}  // namespace zkp::cluster::gateway
