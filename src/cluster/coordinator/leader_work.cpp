#include "cluster/coordinator/leader_work.h"

#include <algorithm>
#include <iterator>

#include "cluster/coordinator/messages.h"
#include "cluster/rpc/statement_message.h"

namespace zkp::cluster::coordinator {
namespace {

using base::ErrorCode;
using base::Result;
using task::FailureCode;
using task::Term;

constexpr const char* kCompleted = "completed";

// An unused file is kept this long, far longer than it takes to store the circuit that will use it.
constexpr base::Duration kUnusedFileRetention = std::chrono::days(1);

Answers answer(scheduler::Event event) {
  Answers answers;
  answers.push_back(std::move(event));
  return answers;
}

// Returns whether the store refused the call because a newer leader has taken over.
bool is_fenced(const base::Error& error) { return error.code == ErrorCode::failed_precondition; }

std::vector<task::CircuitId> ids_of(const std::vector<store::Circuit>& circuits) {
  std::vector<task::CircuitId> ids;
  for (const store::Circuit& circuit : circuits) ids.push_back(circuit.id);
  return ids;
}

// A Groth16 key does not show its linear constraints, so only a witness can be compared with them.
bool needs_constraint_check(const scheduler::Claim& claim, const store::Circuit& circuit) {
  return (claim.is_trial || !circuit.proven) && !circuit.circuit_digest.empty() &&
         statement::protocol_of(circuit.proof_system) == statement::kGroth16 &&
         claim.statement.inputs != statement::InputKind::share;
}

// Builds the message that assigns a task to a worker. The inputs stay encrypted.
std::shared_ptr<v1::Instruction> write_assign(const scheduler::Claim& effect,
                                              const ReadyCircuit& circuit,
                                              base::ByteView sealed_inputs) {
  auto instruction = std::make_shared<v1::Instruction>();
  v1::Assign& assign = *instruction->mutable_assign();
  *assign.mutable_ref() = write_ref(effect.ref);
  assign.set_project(effect.project.value);
  *assign.mutable_statement() = rpc::write_statement(effect.statement);
  assign.set_zkey_digest(circuit.circuit.key_digest);
  assign.set_program_digest(circuit.circuit.program_digest);
  if (effect.statement.circuit.registered() != nullptr) {
    assign.set_r1cs_digest(circuit.circuit.circuit_digest);
    assign.set_references_digest(circuit.circuit.references_digest);
    assign.set_checks_constraints(needs_constraint_check(effect, circuit.circuit));
    assign.set_timing(std::string(name_of(circuit.circuit.timing)));
  }
  assign.set_memory_bytes(circuit.circuit.memory_bytes);
  assign.set_inputs(sealed_inputs.data(), sealed_inputs.size());
  return instruction;
}

// Files have the times of the database's clock, so none is removed for a day after it has jumped.
Result<std::size_t> remove_old_files(store::Store& store, store::ArtifactStore& artifacts) {
  ZKP_TRY(const auto used, store.circuits().files_of_circuits());
  ZKP_TRY(const store::ClockReading clock, store.clock().read());
  if (!clock.mark || clock.mark->time - clock.mark->steady_since < kUnusedFileRetention) {
    return std::size_t{0};
  }
  const base::Time now = std::min(clock.mark->database_time, clock.database_time);
  return artifacts.remove_unused(used, now - kUnusedFileRetention);
}

}  // namespace

// All counters exist from the start. Otherwise Prometheus would miss the first increment of each.
EndedTasks::EndedTasks()
    : counts_("zkp_tasks_ended_total", "Tasks that this coordinator has ended, by outcome", {}) {
  counts_.Add({{"outcome", kCompleted}});
  for (const auto code : task::kFailureCodes) {
    counts_.Add({{"outcome", name_of(code)}});
  }
}

void EndedTasks::completed(const base::LogFields& task, const task::WorkerId& worker) {
  base::log_info(task, "Task completed by worker {}", worker.value);
  count(kCompleted);
}

void EndedTasks::failed(const base::LogFields& task, const task::Failure& failure) {
  base::log_info(task, "Task failed: {}: {}", name_of(failure.code), failure.message);
  count(name_of(failure.code));
}

void EndedTasks::failed(const std::vector<task::TaskId>& ids, store::TaskStore& store) {
  for (const auto& id : ids) {
    const auto task = store.find(id);
    if (task.ok() && task->failure) failed(log_fields(*task), *task->failure);
  }
}

Result<scheduler::TookOver> LeaderWork::take_over(Term term) {
  ZKP_CHECK(store_.take_leadership(term));
  scheduler::TookOver event;
  ZKP_TRY(std::vector<task::Task> in_flight, store_.tasks().in_flight());
  std::set<statement::CircuitId> needed;
  for (const task::Task& task : in_flight) needed.insert(task.statement.circuit);
  ZKP_TRY(const CircuitLookup::Found circuits, lookup_.find_all(needed));
  for (task::Task& task : in_flight) {
    const auto& found = circuits.at(task.statement.circuit);
    const store::Circuit circuit = found.ok() ? found->circuit : store::Circuit{};
    event.in_flight.push_back(
        {std::move(task), circuit.key_digest, circuit.memory_bytes, circuit.proof_system});
  }
  ZKP_TRY(const auto wanted, store_.circuits().wanted_circuits());
  event.wanted = ids_of(wanted);
  return event;
}

Result<Answers> LeaderWork::claim(Term term, const std::vector<scheduler::Claim>& claims) {
  using ClaimResult = scheduler::Claimed::Result;
  std::set<statement::CircuitId> needed;
  for (const scheduler::Claim& e : claims) needed.insert(e.statement.circuit);
  ZKP_TRY(const CircuitLookup::Found circuits, lookup_.find_all(needed));
  std::vector<store::TaskStore::Claim> with_key;
  for (const scheduler::Claim& e : claims) {
    const auto& circuit = circuits.at(e.statement.circuit);
    if (!circuit.ok() && circuit.error().code == ErrorCode::not_found) continue;
    with_key.push_back({e.ref.task, e.ref.attempt, e.worker});
  }
  ZKP_TRY(const auto inputs, store_.tasks().claim_all(term, with_key, clock_.now()));

  Answers answers;
  for (const scheduler::Claim& e : claims) {
    const auto& circuit = circuits.at(e.statement.circuit);
    const auto sealed = inputs.find(e.ref.task);
    scheduler::Claimed event{e.ref, ClaimResult::superseded, {}, {}};
    if (sealed != inputs.end() && !circuit.ok()) {
      event = {e.ref, ClaimResult::unusable, {FailureCode::internal, circuit.error().message}, {}};
    } else if (sealed != inputs.end()) {
      base::log_info(log_fields(e.ref), "Scheduling task");
      // The result can be negative, because the two times may come from different clocks.
      const base::Duration waited = clock_.now() - e.due_since;
      stages_.observe(std::max(waited, base::Duration(0)), {{"stage", "waiting"}});
      event = {e.ref, ClaimResult::claimed, {}, write_assign(e, *circuit, sealed->second)};
    }
    answers.emplace_back(std::move(event));
  }
  return answers;
}

Result<std::vector<AttemptStart>> LeaderWork::record_starts(
    Term term, const std::vector<AttemptStart>& starts) {
  std::vector<store::TaskStore::Start> starting;
  for (const auto& [ref, at] : starts) starting.push_back({ref.task, ref.attempt, at});
  ZKP_CHECK(store_.tasks().start_all(term, starting));
  return starts;
}

Result<Answers> LeaderWork::report_progress(Term term,
                                            const std::vector<scheduler::Progress>& reports) {
  std::vector<store::TaskStore::Progress> progress;
  for (const auto& [ref, fraction] : reports) progress.push_back({ref.task, ref.attempt, fraction});
  const base::Status status = store_.tasks().report_progress(term, progress);
  if (!status.ok() && is_fenced(status.error())) return status.error();
  return Answers{};
}

Result<std::vector<ProofCheck>> LeaderWork::begin_checks(
    const std::vector<scheduler::Verify>& proofs) {
  return load_checks(proofs, store_.tasks(), lookup_);
}

CheckedProof LeaderWork::check(const ProofCheck& proof) {
  return {proof.ref, proof.worker,
          stages_.measure({{"stage", "verification"}}, [&] { return check_proof(proof); }),
          proof.stages};
}

Result<Answers> LeaderWork::store_verdicts(Term term, const std::vector<CheckedProof>& proofs) {
  std::vector<store::TaskStore::Completion> valid;
  for (const auto& [ref, worker, result, stages, started_at] : proofs) {
    if (result.verdict != ProofCheckResult::Verdict::valid) continue;
    valid.push_back({ref.task, ref.attempt, result.proof, started_at, stages});
  }
  const auto began = std::chrono::steady_clock::now();
  ZKP_TRY(const auto completed, store_.tasks().complete_all(term, valid, clock_.now()));
  const auto took = std::chrono::steady_clock::now() - began;
  for (const CheckedProof& proof : proofs) {
    if (!completed.contains(proof.ref.task)) continue;
    stages_.observe(took, {{"stage", "storing"}});
    ended_.completed(log_fields(proof.ref), proof.worker);
  }

  Answers answers;
  for (const CheckedProof& proof : proofs) {
    ZKP_TRY(const auto verdict, verdict_on(proof, completed.contains(proof.ref.task)));
    answers.emplace_back(
        scheduler::ProofVerified{proof.worker, proof.ref, verdict, proof.result.reason});
  }
  return answers;
}

Result<scheduler::ProofVerified::Verdict> LeaderWork::verdict_on(const CheckedProof& proof,
                                                                 bool has_completed) {
  using Verdict = scheduler::ProofVerified::Verdict;
  using Checked = ProofCheckResult::Verdict;
  if (has_completed) return Verdict::completed;
  switch (proof.result.verdict) {
    case Checked::valid:
    case Checked::not_needed:
      base::log_info(log_fields(proof.ref), "The task had ended before its proof was stored");
      return Verdict::superseded;
    case Checked::rejected: {
      base::log_warning(log_fields(proof.ref), "The proof of worker {} is rejected: {}",
                        proof.worker.value, proof.result.reason);
      ZKP_TRY(const auto attempts, store_.tasks().attempts_of(proof.ref.task));
      const bool is_known = std::ranges::any_of(attempts, [&](const auto& known) {
        return known.attempt == proof.ref.attempt && known.worker == proof.worker;
      });
      return is_known ? Verdict::rejected : Verdict::ignored;
    }
    case Checked::no_key:
      return Verdict::ignored;
    case Checked::unusable:
      return Verdict::unusable;
  }
  ZKP_ASSERT(false);
}

void LeaderWork::remove_unused_files() {
  const Result<std::size_t> removed = remove_old_files(store_, artifacts_);
  if (!removed.ok()) {
    base::log_warning("unused files could not be removed: {}", removed.error().message);
  } else if (*removed > 0) {
    base::log_info("Removed {} files to which no circuit refers", *removed);
  }
}

struct LeaderWork::EffectVisitor {
  LeaderWork& work;
  Term term;

  store::Store& store() const { return work.store_; }
  base::Time now() const { return work.clock_.now(); }

  Result<Answers> operator()(const scheduler::ReadQueues& e) const {
    auto heads = store().tasks().queue_heads(e.limit, now(), e.abilities, e.only);
    if (heads.ok()) return answer(scheduler::QueuesRead{*std::move(heads)});
    base::log_warning("The queues cannot be read: {}", heads.error().message);
    return answer(scheduler::QueuesRead{});
  }

  Result<Answers> operator()(const scheduler::ListInFlight&) const {
    auto tasks = store().tasks().in_flight();
    if (!tasks.ok()) return answer(scheduler::ListFailed{});
    return answer(scheduler::InFlightListed{*std::move(tasks)});
  }

  Result<Answers> operator()(const scheduler::Requeue& e) const {
    ZKP_CHECK(store().tasks().release(term, e.ref.task, e.ref.attempt,
                                      {e.not_before, e.failure, e.memory_floor_bytes, e.is_loss},
                                      now()));
    base::log_info(log_fields(e.ref), "The attempt ended without a result; the task waits again{}",
                   e.failure ? ": " + e.failure->message : "");
    return answer(scheduler::AttemptClosed{e.ref});
  }

  Result<Answers> operator()(const scheduler::Fail& e) const {
    ZKP_TRY(const store::Outcome outcome,
            store().tasks().fail(term, e.ref.task, e.ref.attempt, e.failure, now()));
    if (outcome == store::Outcome::applied) work.ended_.failed(log_fields(e.ref), e.failure);
    return answer(scheduler::AttemptClosed{e.ref});
  }

  Result<Answers> operator()(const scheduler::Survey& e) const {
    scheduler::Surveyed event;
    const auto due = store().tasks().next_due(e.due_after);
    const auto wanted = store().circuits().wanted_circuits();
    if (!due.ok() || !wanted.ok()) return answer(scheduler::Surveyed{.ok = false});
    event.next_due = *due;
    event.wanted = ids_of(*wanted);
    if (e.count_pending) {
      const auto counts = store().tasks().counts();
      const auto oldest = store().tasks().oldest_pending();
      if (counts.ok() && oldest.ok()) {
        event.pending_count = counts->pending;
        event.oldest_pending = *oldest;
      }
    }
    return answer(std::move(event));
  }

  Result<Answers> operator()(const scheduler::FailOverdue& e) const {
    ZKP_TRY(auto tasks, store().tasks().fail_overdue(term, e.limit, now()));
    work.ended_.failed(tasks, store().tasks());
    return answer(scheduler::OverdueFailed{std::move(tasks)});
  }

  Result<Answers> operator()(const scheduler::PublishSetup& e) const {
    scheduler::SetupChecked event{.circuit = e.circuit, .worker = e.worker};
    auto circuit = check_setup(e.circuit, {e.r1cs_digest, e.zkey_digest, e.secrets}, work.checker_,
                               work.artifacts_);
    if (!circuit.ok()) {
      if (circuit.error().code == ErrorCode::unavailable) return circuit.error();
      event.problem = circuit.error().message;
      event.is_missing = circuit.error().code == ErrorCode::not_found;
      return answer(std::move(event));
    }
    circuit->created_at = now();
    ZKP_CHECK(store().circuits().publish_circuit(term, *circuit));
    base::log_info("Circuit {} has its key: {} constraints", e.circuit.to_string(),
                   circuit->constraint_count);
    return answer(std::move(event));
  }

  Result<Answers> operator()(const scheduler::FailCircuit& e) const {
    ZKP_TRY(const auto failed, store().circuits().fail_circuit(term, e.circuit, e.failure, now()));
    base::log_error("{}; {} tasks that waited for it failed", e.failure.message, failed.size());
    work.ended_.failed(failed, store().tasks());
    return answer(scheduler::CircuitFailed{e.circuit});
  }

  Result<Answers> operator()(const scheduler::RemoveFinished& e) const {
    // The mark is read first, so that every gap before it is known.
    ZKP_TRY(const store::ClockReading clock, store().clock().read());
    if (clock.retention != e.retention) ZKP_CHECK(store().clock().set_retention(term, e.retention));
    if (!clock.mark) return answer(scheduler::FinishedRemoved{0});
    ZKP_TRY(const auto gaps, store().clock().gaps());
    const base::Time before =
        store::subtract_running_time(std::min(clock.mark->time, now()), e.retention, gaps);
    ZKP_TRY(const std::size_t count, store().tasks().remove_finished(term, before, e.limit));
    if (count > 0) {
      base::log_info("Removed {} tasks that ended before {}", count, base::to_rfc3339(before));
    }
    return answer(scheduler::FinishedRemoved{count});
  }

  Result<Answers> operator()(const auto&) const {
    ZKP_ASSERT(false);  // This effect does not concern the store.
  }
};

status::Metrics::Families LeaderWork::measured() const {
  auto families = stages_.collect();
  std::ranges::move(ended_.collect(), std::back_inserter(families));
  return families;
}

Result<Answers> LeaderWork::carry_out(Term term, const scheduler::Effect& effect) {
  return std::visit(EffectVisitor{*this, term}, effect);
}

}  // namespace zkp::cluster::coordinator
