#include "cluster/simulation/simulation.h"

// The checks of Simulation. The numbers in parentheses refer to the list in simulation.h.
namespace zkp::cluster::simulation {
namespace {

using task::Status;

// Limits on how long something may be wrong while a leader is able to act.
constexpr auto kMaxTimeToNotice = 2s;  // The leader must notice an ended lease, and tell the store.
constexpr auto kMaxTimeToFindAttempts = coordinator::scheduler::Policy{}.compare;
constexpr auto kMaxTimeInQueue = 3s + kMaxTimeToNotice;
constexpr auto kMaxTimeWithoutProgress = 10min;  // No backoff is this long.

}  // namespace

void Simulation::run_until_all_ended() {  // (1)
  std::size_t ended = 0;
  Schedule::Moment since = schedule_.now();
  while (violation_.empty() && promises_.ended.size() < promises_.accepted.size()) {
    if (std::exchange(ended, promises_.ended.size()) != promises_.ended.size()) {
      since = schedule_.now();
    }
    if (schedule_.now() - since > kMaxTimeWithoutProgress) {
      report_violation(fmt::format("{} tasks do not end", promises_.accepted.size() - ended));
    }
    schedule_.run_for(500ms);
    check();
  }
}

void Simulation::check() {
  const auto leader = find_leader();
  if (!leader) {
    unattended_.clear();
    queued_since_.clear();
    idle_since_.clear();
    return;
  }
  check_attempts(*leader);
  check_queued_attempts(*leader);
  check_queue(*leader);
}

std::optional<Simulation::Leader> Simulation::find_leader() {
  const auto machine = std::ranges::find(machines_, raft_.leader(), &Machine::id);
  if (machine == machines_.end() || !machine->coordinator) return std::nullopt;
  coordinator::KnownCluster state = machine->coordinator->cluster();
  if (!state.problem.empty() || state.raft.role != consensus::Role::leader) return std::nullopt;
  if (std::exchange(leaders_term_, state.raft.term) != state.raft.term) {
    leader_since_ = schedule_.now();
  }
  return Leader{std::move(state), leader_since_};
}

void Simulation::check_attempts(const Leader& leader) {  // (2)
  std::map<AttemptRef, Schedule::Moment> unattended;
  const auto in_flight = store_->tasks().in_flight().value();
  for (const task::Task& task : in_flight) {
    const AttemptRef ref{task.id, task.attempt};
    const auto& chosen = *std::ranges::find(workers_, task.worker.value, &SimulatedWorker::name);
    const std::string system =
        store_->circuits().find_circuit(task.statement.circuit)->proof_system;
    if (!chosen.traits().proof_systems.contains(system))
      report_violation(chosen.name() + " lacks " + system);  // (7)
    const bool attended = std::ranges::any_of(workers_, [&](const SimulatedWorker& worker) {
      return worker.has(ref) || (worker.name() == task.worker.value && worker.is_receiving());
    });
    if (attended) continue;
    const auto known = unattended_.find(ref);
    const Schedule::Moment since = known == unattended_.end() ? schedule_.now() : known->second;
    unattended[ref] = since;
    if (schedule_.now() - std::max(since, leader.since) >
        kMaxTimeToFindAttempts + kMaxTimeToNotice) {
      report_violation(fmt::format("no worker has {}#{}, which is {}", task.id.to_string(),
                                   task.attempt.value, name_of(task.status)));
    }
  }
  unattended_ = std::move(unattended);
}

void Simulation::check_queued_attempts(const Leader& leader) {  // (8)
  const auto in_flight = store_->tasks().in_flight().value();
  for (const task::Task& task : in_flight) {
    const AttemptRef ref{task.id, task.attempt};
    const auto& worker = *std::ranges::find(workers_, task.worker.value, &SimulatedWorker::name);
    if (!worker.has_queued(ref) || worker.is_receiving()) continue;
    const auto since = queued_since_.try_emplace(ref, schedule_.now()).first->second;
    if (schedule_.now() - std::max(since, leader.since) > kMaxTimeInQueue) {
      report_violation(fmt::format("{} waits at {}", task.id.to_string(), worker.name()));
    }
  }
}

void Simulation::check_queue(const Leader& leader) {  // (3) and (4)
  for (const auto& view : leader.state.workers) {
    const SimulatedWorker& worker =
        *std::ranges::find(workers_, view.id.value, &SimulatedWorker::name);
    const bool is_quarantined = view.health == coordinator::scheduler::Health::quarantined;
    if (is_quarantined && worker.traits().honest)
      report_violation(worker.name() + " is quarantined");
    const bool is_healthy = view.condition == coordinator::scheduler::Condition::healthy;
    if (is_quarantined || !is_healthy || worker.is_receiving() || !could_run_more(worker)) {
      idle_since_.erase(worker.name());
      continue;
    }
    const auto since = idle_since_.try_emplace(worker.name(), schedule_.now()).first->second;
    if (schedule_.now() - std::max(since, leader.since) > kMaxTimeToNotice) {
      report_violation(worker.name() + " idles beside a task that it could run");
    }
  }
}

bool Simulation::could_run_more(const SimulatedWorker& worker) const {
  std::size_t slots = 0;
  std::uint64_t bytes = 0;
  std::map<statement::ProjectId, std::size_t> slots_of;
  const auto in_flight = store_->tasks().in_flight().value();
  for (const task::Task& task : in_flight) {
    slots_of[task.project] += 1;
    if (task.worker.value != worker.name()) continue;
    if (task.losses >= task::kLossesBeforeIsolation) return false;
    slots += 1;
    bytes += store_->circuits().find_circuit(task.statement.circuit)->memory_bytes +
             task::memory_for_inputs(task);
  }
  if (slots >= SimulatedWorker::kSlots) return false;
  bool could = false;
  const auto heads = store_->tasks().queue_heads(1, true_time_.now()).value();
  for (const task::QueuedTask& head : heads) {
    const std::uint64_t limit = head.allowance.max_slots, max = worker.traits().memory_bytes;
    if (!head.has_key || head.memory_bytes > max) continue;
    if (must_move(head.task) &&
        std::ranges::count(head.task.failed_on, task::WorkerId{worker.name()}) > 0)
      continue;
    if (!worker.traits().proof_systems.contains(head.proof_system)) continue;
    if (limit != 0 && slots_of[head.task.project] >= limit) continue;
    if (slots > 0 && head.task.losses >= task::kLossesBeforeIsolation) return false;
    const std::uint64_t for_inputs = slots > 0 ? task::memory_for_inputs(head.task) : 0;
    if (bytes + head.memory_bytes + for_inputs > max)
      return false;  // The worker may be reserved for this task.
    could = true;
  }
  return could;
}

void Simulation::check_end(const task::Task& task) {
  const auto attempts = store_->tasks().attempts_of(task.id).value();
  std::vector<base::Time> times{task.finished_at.value_or(began_at_)};
  for (const auto& attempt : attempts) {
    times.insert(times.end(), {attempt.assigned_at, attempt.started_at.value_or(began_at_),
                               attempt.ended_at.value_or(began_at_)});
  }
  if (std::ranges::min(times) < began_at_ - 1s || std::ranges::max(times) > true_time_.now() + 1s) {
    report_violation(task.id.to_string() + " has the time of a wrong clock");  // (10)
  }
  const auto proofs = std::ranges::count(attempts, "completed", &task::AttemptRecord::outcome);
  // A proof can come from an attempt that the backup does not have.
  const bool has_its_proof = proofs == 1 || (proofs == 0 && was_restored_ && task.proof);
  if (is_allowed_end(task) && (task.status == Status::completed ? has_its_proof : proofs == 0))
    return;
  report_violation(fmt::format("{} is {} after {} proofs and {} failures: {}", task.id.to_string(),
                               name_of(task.status), proofs, task.failures,
                               task.failure ? task.failure->message : ""));
}

bool Simulation::is_allowed_end(const task::Task& task) const {
  switch (task.status) {
    case Status::completed:
      return true;
    case Status::cancelled:
      return promises_.cancelled.contains(task.id);
    case Status::failed:
      return task.failure->code == task::FailureCode::deadline_exceeded
                 ? task.deadline_at <= task.finished_at
                 : task.failure->code == task::FailureCode::attempts_exhausted &&
                       task.failures + 1 == task.max_attempts;
    default:
      return false;
  }
}

}  // namespace zkp::cluster::simulation
