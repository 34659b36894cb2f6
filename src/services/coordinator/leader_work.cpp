#include "services/coordinator/leader_work.h"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "base/log/log.h"
#include "network/rpc/statement_message.h"
#include "services/coordinator/messages.h"
#include "services/coordinator/proof_check.h"
#include "services/coordinator/setup_check.h"

namespace zkp::services::coordinator {
namespace {

using base::ErrorCode;
using base::Result;
using network::store::Outcome;
using network::task::FailureCode;
using network::task::Term;
namespace scheduler = network::scheduler;
namespace store = network::store;

// Far longer than it takes to store the files of a circuit and then the circuit.
constexpr base::Duration kUnusedFilesStay = std::chrono::days(1);

Answer answer(scheduler::Event event) { return event; }

// Whether the store refused the call because a newer leader has taken over.
bool is_fenced(const base::Error& error) { return error.code == ErrorCode::failed_precondition; }

std::vector<network::task::CircuitId> ids_of(const std::vector<store::Circuit>& circuits) {
  std::vector<network::task::CircuitId> ids;
  for (const store::Circuit& circuit : circuits) ids.push_back(circuit.id);
  return ids;
}

// Passes the inputs on as they are: encrypted.
std::shared_ptr<v1::Instruction> write_assign(const scheduler::Claim& effect,
                                              const ReadyCircuit& circuit,
                                              base::ByteView sealed_inputs) {
  auto instruction = std::make_shared<v1::Instruction>();
  v1::Assign& assign = *instruction->mutable_assign();
  *assign.mutable_ref() = write_ref(effect.ref);
  assign.set_project(effect.project.value);
  *assign.mutable_statement() = network::rpc::write_statement(effect.statement);
  assign.set_zkey_digest(circuit.circuit.key_digest);
  assign.set_program_digest(circuit.circuit.program_digest);
  if (effect.statement.circuit.registered() != nullptr) {
    assign.set_r1cs_digest(circuit.circuit.circuit_digest);
  }
  assign.set_memory_bytes(circuit.circuit.memory_bytes);
  assign.set_inputs(sealed_inputs.data(), sealed_inputs.size());
  return instruction;
}

}  // namespace

Result<scheduler::TookOver> LeaderWork::take_over(Term term) {
  ZKP_CHECK(store_.take_leadership(term));
  scheduler::TookOver event;
  ZKP_TRY(std::vector<network::task::Task> in_flight, store_.in_flight());
  for (network::task::Task& task : in_flight) {
    const auto found = book_.find(task.statement.circuit);
    const store::Circuit circuit = found.ok() ? found->circuit : store::Circuit{};
    event.in_flight.push_back(
        {std::move(task), circuit.key_digest, circuit.memory_bytes, circuit.proof_system});
  }
  ZKP_TRY(const auto wanted, store_.wanted_circuits());
  event.wanted = ids_of(wanted);
  return event;
}

struct LeaderWork::Act {
  LeaderWork& work;
  Term term;

  store::Store& store() const { return work.store_; }
  base::Time now() const { return work.clock_.now(); }

  Result<Answer> operator()(const scheduler::ReadQueues& e) const {
    auto heads = store().queue_heads(e.limit, now());
    if (heads.ok()) return answer(scheduler::QueuesRead{*std::move(heads)});
    base::log_warning("The queues cannot be read: {}", heads.error().message);
    return answer(scheduler::QueuesRead{});
  }

  Result<Answer> operator()(const scheduler::ListInFlight&) const {
    auto tasks = store().in_flight();
    if (!tasks.ok()) return answer(scheduler::ListFailed{});
    return answer(scheduler::InFlightListed{*std::move(tasks)});
  }

  Result<Answer> operator()(const scheduler::Claim& e) const {
    using How = scheduler::Claimed::Result;
    const scheduler::Claimed superseded{e.ref, How::superseded, {}, {}};
    const auto circuit = work.book_.find(e.statement.circuit);
    if (!circuit.ok() && circuit.error().code == ErrorCode::not_found) return answer(superseded);
    if (!circuit.ok() && circuit.error().code != ErrorCode::data_loss) return circuit.error();
    ZKP_TRY(const auto sealed, store().claim(term, e.ref.task, e.ref.attempt, e.worker, now()));
    if (!sealed) return answer(superseded);
    if (!circuit.ok()) {
      return answer(scheduler::Claimed{
          e.ref, How::unusable, {FailureCode::internal, circuit.error().message}, {}});
    }
    base::log_info(log_fields(e.ref), "Scheduling task");
    const base::Duration waited = now() - e.due_since;  // the clocks can differ
    work.stages_.observe(std::max(waited, base::Duration(0)), {{"stage", "waiting"}});
    return answer(scheduler::Claimed{e.ref, How::claimed, {}, write_assign(e, *circuit, *sealed)});
  }

  Result<Answer> operator()(const scheduler::RecordStart& e) const {
    ZKP_CHECK(store().start(term, e.ref.task, e.ref.attempt, now()));
    return Answer{};
  }

  Result<Answer> operator()(const scheduler::ReportProgress& e) const {
    std::vector<store::Store::Progress> progress;
    for (const auto& [ref, fraction] : e.progress) {
      progress.push_back({ref.task, ref.attempt, fraction});
    }
    const base::Status status = store().report_progress(term, progress);
    if (!status.ok() && is_fenced(status.error())) return status.error();
    return Answer{};
  }

  Result<Answer> operator()(const scheduler::Verify& e) const {
    using Verdict = scheduler::ProofVerified::Verdict;
    using Opinion = ProofOpinion::Verdict;
    scheduler::ProofVerified event{.worker = e.worker, .ref = e.ref};
    ZKP_TRY(ProofOpinion opinion, work.stages_.measure({{"stage", "verification"}}, [&] {
      return check_proof(e.ref.task, e.proof, store(), work.book_);
    }));
    event.reason = std::move(opinion.reason);
    switch (opinion.verdict) {
      case Opinion::valid: {
        ZKP_TRY(const Outcome outcome, work.stages_.measure({{"stage", "storing"}}, [&] {
          return store().complete(term, e.ref.task, e.ref.attempt, opinion.proof, now());
        }));
        event.verdict = outcome == Outcome::applied ? Verdict::completed : Verdict::superseded;
        if (outcome == Outcome::applied) work.ended_.completed(log_fields(e.ref), e.worker);
        break;
      }
      case Opinion::settled:
        event.verdict = Verdict::superseded;
        break;
      case Opinion::rejected: {
        base::log_warning(log_fields(e.ref), "The proof of worker {} is rejected: {}",
                          e.worker.value, event.reason);
        ZKP_TRY(const auto attempts, store().attempts_of(e.ref.task));
        const bool is_known = std::ranges::any_of(attempts, [&](const auto& known) {
          return known.attempt == e.ref.attempt && known.worker == e.worker;
        });
        event.verdict = is_known ? Verdict::rejected : Verdict::ignored;
        break;
      }
      case Opinion::no_key:
        event.verdict = Verdict::ignored;
        break;
      case Opinion::unusable:
        event.verdict = Verdict::unusable;
        break;
    }
    if (event.verdict == Verdict::superseded) {
      base::log_info(log_fields(e.ref), "The task had ended before its proof was stored");
    }
    return answer(std::move(event));
  }

  Result<Answer> operator()(const scheduler::Release& e) const {
    ZKP_CHECK(store().release(term, e.ref.task, e.ref.attempt,
                              {e.not_before, e.failure, e.memory_floor_bytes}, now()));
    base::log_info(log_fields(e.ref), "The attempt ended without a result; the task waits again{}",
                   e.failure ? ": " + e.failure->message : "");
    return answer(scheduler::AttemptEnded{e.ref});
  }

  Result<Answer> operator()(const scheduler::Fail& e) const {
    ZKP_TRY(const Outcome outcome, store().fail(term, e.ref.task, e.ref.attempt, e.failure, now()));
    if (outcome == Outcome::applied) work.ended_.failed(log_fields(e.ref), e.failure);
    return answer(scheduler::AttemptEnded{e.ref});
  }

  Result<Answer> operator()(const scheduler::Survey& e) const {
    scheduler::Surveyed event;
    const auto due = store().next_due(e.due_after);
    const auto wanted = store().wanted_circuits();
    if (!due.ok() || !wanted.ok()) return answer(scheduler::Surveyed{.ok = false});
    event.next_due = *due;
    event.wanted = ids_of(*wanted);
    if (e.count_pending) {
      const auto counts = store().counts();
      const auto oldest = store().oldest_pending();
      if (counts.ok() && oldest.ok()) {
        event.pending_count = counts->pending;
        event.oldest_pending = *oldest;
      }
    }
    return answer(std::move(event));
  }

  Result<Answer> operator()(const scheduler::FailOverdue& e) const {
    ZKP_TRY(auto tasks, store().fail_overdue(term, e.limit, now()));
    work.ended_.failed(tasks, store());
    return answer(scheduler::OverdueFailed{std::move(tasks)});
  }

  Result<Answer> operator()(const scheduler::PublishSetup& e) const {
    scheduler::SetupChecked event{.circuit = e.circuit, .worker = e.worker};
    auto circuit =
        check_setup(e.circuit, {e.r1cs_digest, e.zkey_digest}, work.proofs_, work.artifacts_);
    if (!circuit.ok()) {
      if (circuit.error().code == ErrorCode::unavailable) return circuit.error();
      event.problem = circuit.error().message;
      event.is_missing = circuit.error().code == ErrorCode::not_found;
      return answer(std::move(event));
    }
    circuit->created_at = now();
    ZKP_CHECK(store().publish_circuit(term, *circuit));
    base::log_info("Circuit {} has its key: {} constraints", e.circuit.to_string(),
                   circuit->constraint_count);
    return answer(std::move(event));
  }

  Result<Answer> operator()(const scheduler::FailCircuit& e) const {
    ZKP_TRY(const auto failed, store().fail_circuit(term, e.circuit, e.failure, now()));
    base::log_error("{}; {} tasks that waited for it failed", e.failure.message, failed.size());
    work.ended_.failed(failed, store());
    return answer(scheduler::CircuitFailed{e.circuit});
  }

  Result<Answer> operator()(const scheduler::RemoveFinished& e) const {
    ZKP_TRY(const std::size_t count, store().remove_finished(term, e.before, e.limit));
    if (count == e.limit) return answer(scheduler::FinishedRemoved{count});  // more in a moment
    const auto files = remove_unused_files();
    if (!files.ok()) {
      base::log_warning("unused files could not be removed: {}", files.error().message);
    } else if (*files > 0) {
      base::log_info("Removed {} files to which no circuit refers", *files);
    }
    return answer(scheduler::FinishedRemoved{count});
  }

  // Registrations that were refused leave such files, and workers that made a key in vain.
  Result<std::size_t> remove_unused_files() const {
    ZKP_TRY(const auto used, store().files_of_circuits(std::nullopt));
    return work.artifacts_.remove_unused(used, now() - kUnusedFilesStay);
  }

  Result<Answer> operator()(const auto&) const {
    ZKP_ASSERT(false);  // not an effect on the store
  }
};

status::Metrics::Families LeaderWork::measured() const {
  auto families = stages_.collect();
  std::ranges::move(ended_.collect(), std::back_inserter(families));
  return families;
}

Result<Answer> LeaderWork::carry_out(Term term, const scheduler::Effect& effect) {
  return std::visit(Act{*this, term}, effect);
}

}  // namespace zkp::services::coordinator
