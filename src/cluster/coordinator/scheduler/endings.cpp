#include <algorithm>
#include <ranges>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cluster/coordinator/scheduler/scheduler.h"

// The part of Scheduler that tracks the phases of attempts and ends them.
namespace zkp::cluster::coordinator::scheduler {
namespace {

// From this attempt on, a declined task waits for the long pause, because each attempt is stored.
constexpr std::uint64_t kManyAttempts = 20;
constexpr base::Duration kPauseAfterManyAttempts = std::chrono::minutes(5);
// A worker's first timed quarantine lasts this long. Each further one doubles, up to the maximum.
constexpr base::Duration kFirstSuspension = std::chrono::minutes(1);
constexpr base::Duration kMaxSuspension = std::chrono::hours(1);

}  // namespace

Need Scheduler::need_of(const Flight& flight) {
  return {.proof_system = flight.proof_system,
          .memory_bytes = flight.key_memory_bytes,
          .memory_floor_bytes = flight.memory_floor_bytes,
          .key_digest = flight.key_digest,
          .previous_worker = flight.worker,
          .extra_memory_bytes = flight.extra_memory_bytes,
          .failed_on = flight.failed_on,
          .must_move = flight.losses >= task::kLossesBeforeIsolation};
}

Scheduler::Flight Scheduler::flight_of(const TaskInFlight& entry) {
  const task::Task& task = entry.task;
  Flight flight;
  flight.ref = latest_attempt(task);
  flight.input_bytes = task.input_bytes;
  flight.project = task.project;
  flight.memory_floor_bytes = task.memory_floor_bytes;
  flight.failures = task.failures;
  flight.losses = task.losses;
  flight.failed_on = task.failed_on;
  flight.extra_memory_bytes = extra_memory_bytes_of(task);
  flight.max_attempts = task.max_attempts;
  flight.key_digest = entry.key_digest;
  flight.proof_system = entry.proof_system;
  flight.key_memory_bytes = entry.key_memory_bytes;
  flight.kind = kind_of(task, entry.key_digest);
  flight.has_upload = task.has_upload;
  return flight;
}

std::uint64_t Scheduler::extra_memory_bytes_of(const task::Task& task) {
  return task.losses >= task::kLossesBeforeIsolation ? kAllMemory : task::memory_for_inputs(task);
}

bool Scheduler::occupies_slot(Phase phase) {
  return phase == Phase::claiming || phase == Phase::assigned || phase == Phase::running;
}

void Scheduler::set_phase(Flight& flight, Phase phase) {
  if (sends_inputs(flight.phase)) input_bytes_ -= flight.input_bytes;
  if (sends_inputs(phase)) input_bytes_ += flight.input_bytes;
  if (is_being_claimed(flight.phase)) open_claims_ -= 1;
  if (is_being_claimed(phase)) open_claims_ += 1;
  if (flight.phase == Phase::verifying) open_proofs_ -= 1;
  if (phase == Phase::verifying) open_proofs_ += 1;
  if (!occupies_slot(flight.phase) && occupies_slot(phase)) {
    fair_queuing_.take_slot(flight.project);
    flight.slot_since = lease_now_;
  } else if (occupies_slot(flight.phase) && !occupies_slot(phase)) {
    fair_queuing_.free_slot(flight.project, lease_now_ - flight.slot_since);
    workers_.free_slot(flight.worker, flight.memory_bytes());
  }
  flight.phase = phase;
}

bool Scheduler::connected(const WorkerId& worker) {
  const KnownWorker* found = workers_.find(worker);
  return found != nullptr && found->connected;
}

Scheduler::Flight* Scheduler::find(const AttemptRef& ref) {
  const auto found = flights_.find(ref.task);
  return found == flights_.end() || found->second.ref != ref ? nullptr : &found->second;
}

// Returns the attempt if it was sent to this worker and has not ended, or else null.
Scheduler::Flight* Scheduler::find_at_worker(const AttemptRef& ref, const WorkerId& worker) {
  Flight* flight = find(ref);
  return flight != nullptr && is_sent(flight->phase) && flight->worker == worker ? flight : nullptr;
}

std::vector<AttemptRef> Scheduler::attempts_at(const WorkerId& worker) const {
  std::vector<AttemptRef> refs;
  for (const auto& [task, flight] : flights_) {
    if (occupies_slot(flight.phase) && flight.worker == worker) refs.push_back(flight.ref);
  }
  return refs;
}

void Scheduler::drop(const TaskId& task) {
  set_phase(flights_.at(task), Phase::ending);
  if (compared_) dropped_since_compare_.insert(task);
  flights_.erase(task);
}

// Drops the attempt of a task that no longer needs one, and tells its worker to stop.
void Scheduler::withdraw(const TaskId& task) {
  cancel_strays(task);
  const auto found = flights_.find(task);
  if (found == flights_.end()) return;
  Flight& flight = found->second;
  if (is_being_claimed(flight.phase)) return set_phase(flight, Phase::given_up);
  if (is_sent(flight.phase))
    send_if_connected(flight.worker, SendCancel{flight.worker, flight.ref});
  drop(task);
}

void Scheduler::end(Flight& flight) {
  if (!flight.worker.value.empty()) counters_.assignments_failed += 1;
  set_phase(flight, Phase::ending);
}

void Scheduler::release(Flight& flight, base::Time not_before,
                        std::optional<task::Failure> failure) {
  if (is_being_claimed(flight.phase)) return set_phase(flight, Phase::given_up);
  end(flight);
  emit(Requeue{flight.ref, not_before, std::move(failure), flight.memory_floor_bytes});
}

void Scheduler::fail(Flight& flight, task::Failure failure) {
  cancel_strays(flight.ref.task);
  end(flight);
  emit(Fail{flight.ref, std::move(failure)});
}

// Handles a reported failure, which counts towards the task's limit unless the worker declined.
void Scheduler::end_with_failure(Flight& flight, task::Failure failure) {
  if (failure.code == task::FailureCode::declined) return end_declined(flight, std::move(failure));
  if (KnownWorker* worker = workers_.find(flight.worker)) worker->counts.failed += 1;
  if (!is_retryable(failure.code)) {
    fail(flight, std::move(failure));
    return;
  }
  const int failures = flight.failures + 1;
  if (failures >= flight.max_attempts) {
    fail(flight,
         {task::FailureCode::attempts_exhausted,
          fmt::format("failed attempts: {}; the last failure: {}", failures, failure.message)});
    return;
  }
  if (failure.code == task::FailureCode::out_of_memory) {
    const KnownWorker* worker = workers_.find(flight.worker);
    const std::uint64_t worker_memory_bytes = worker == nullptr ? 0 : worker->memory_bytes;
    flight.memory_floor_bytes = std::max(flight.memory_floor_bytes, worker_memory_bytes);
  }
  release(flight, now_ + task::back_off(failures, random_.next_u64()), std::move(failure));
}

void Scheduler::end_declined(Flight& flight, task::Failure failure) {
  workers_.avoid(need_of(flight), lease_now_);
  const std::uint64_t attempts = flight.ref.attempt.value;
  const base::Duration pause = attempts < kManyAttempts
                                   ? task::back_off(static_cast<int>(attempts), random_.next_u64())
                                   : kPauseAfterManyAttempts;
  if (KnownWorker* worker = workers_.find(flight.worker)) {
    worker->counts.declined += 1;
    worker->vitals.note_decline(flight.key_digest, pause, lease_now_);
  }
  release(flight, now_ + pause, std::move(failure));
}

// Ends an attempt that its worker no longer reports, which does not count as a failure of the task.
// If the worker is gone too, the task may have crashed it, so it fails after a few lost workers.
void Scheduler::lose(Flight& flight, bool has_lost_worker) {
  const auto earlier = static_cast<int>(std::min<std::uint64_t>(flight.ref.attempt.value, 64)) - 1;
  const base::Time not_before = now_ + task::back_off(earlier, random_.next_u64());
  if (!has_lost_worker || flight.phase != Phase::running) return release(flight, not_before);
  task::add_once(flight.failed_on, flight.worker);
  if (flight.losses + 1 >= task::kMaxLosses &&
      (flight.failed_on.size() >= task::kWorkersThatConvict ||
       !workers_.has_untried(need_of(flight), lease_now_))) {
    return blame_for_losses(flight);
  }
  end(flight);
  emit(Requeue{flight.ref, not_before, std::nullopt, flight.memory_floor_bytes, true});
}

// With only one worker, nobody can tell whether that worker or the task is the cause.
void Scheduler::blame_for_losses(Flight& flight) {
  std::string message = fmt::format(
      "the worker {} was lost {} times while it ran this task, and no other worker can run it. "
      "That worker may be faulty, or the task may need more memory than it has",
      flight.worker.value, flight.losses + 1);
  if (flight.failed_on.size() > 1) {
    workers_.excuse(flight.ref.task);
    message = fmt::format(
        "workers were lost {} times while they ran this task, which was tried on {}. It may need "
        "more memory than they have",
        flight.losses + 1,
        fmt::join(flight.failed_on | std::views::transform(&WorkerId::value), ", "));
  }
  fail(flight, {task::FailureCode::attempts_exhausted, std::move(message)});
}

// A reported failure counts against its worker only now, so that no client can discredit workers
// with tasks that fail everywhere.
void Scheduler::blame_for_failures(const Flight& flight, const WorkerId& prover) {
  if (flight.failures == 0) return;
  for (const WorkerId& id : flight.failed_on) {
    KnownWorker* worker = workers_.find(id);
    if (worker != nullptr && id != prover) worker->vitals.reliability().note_fault({}, lease_now_);
  }
}

void Scheduler::note_fault(const WorkerId& worker) {
  std::vector<TaskId> tasks;
  for (const AttemptRef& ref : attempts_at(worker)) tasks.push_back(ref.task);
  workers_.find(worker)->vitals.reliability().note_fault(std::move(tasks), lease_now_);
}

void Scheduler::lose_worker(const WorkerId& worker) {
  for (const AttemptRef& ref : attempts_at(worker)) lose(*find(ref), true);
  keep_strays(worker, {});
  setups_.on_lost(worker, effects_);
  if (connected(worker)) emit(Disconnect{worker, "it sent nothing for a whole lease"});
  workers_.lose(worker);
}

void Scheduler::quarantine(const WorkerId& worker, const std::string& reason) {
  KnownWorker* found = workers_.find(worker);
  if (found == nullptr || workers_.health(*found, lease_now_) == Health::quarantined) return;
  if (workers_.may_quarantine(worker)) {
    found->record.quarantined = true;
    found->record.reason = reason;
    emit(Quarantined{worker, reason, std::nullopt});
  } else {
    const base::Duration suspension =
        std::min(kFirstSuspension * (1 << std::min(found->suspensions++, 10)), kMaxSuspension);
    found->suspended_until = lease_now_ + suspension;
    emit(Quarantined{worker, reason, suspension});
  }
  setups_.take_from(worker);  // The worker's next heartbeat gets a CancelSetup.
  for (const AttemptRef& ref : attempts_at(worker)) {
    Flight& flight = *find(ref);
    if (flight.phase != Phase::claiming) send_if_connected(worker, SendCancel{worker, ref});
    release(flight, now_);
  }
}

}  // namespace zkp::cluster::coordinator::scheduler
