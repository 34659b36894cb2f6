#include "cluster/coordinator/scheduler/setups.h"

#include <algorithm>

#include <fmt/format.h>

namespace zkp::cluster::coordinator::scheduler {
namespace {

bool contains(const std::vector<CircuitId>& circuits, const CircuitId& circuit) {
  return std::ranges::find(circuits, circuit) != circuits.end();
}

}  // namespace

void Setups::set_wanted(const std::vector<CircuitId>& circuits, LeaseTime not_before,
                        Effects& effects) {
  const std::set<CircuitId> wanted(circuits.begin(), circuits.end());
  std::erase_if(jobs_, [&](const auto& entry) {
    const auto& [circuit, job] = entry;
    if (wanted.contains(circuit)) return false;
    if (job.state == Job::State::checking || job.state == Job::State::failing) return false;
    if (job.state == Job::State::running) effects.push_back(SendCancelSetup{job.worker, circuit});
    return true;
  });
  for (const CircuitId& circuit : circuits) {
    const auto [job, is_new] = jobs_.try_emplace(circuit);
    if (is_new) job->second.not_before = not_before;
  }
}

void Setups::note_projects(const std::vector<task::QueuedTask>& heads) {
  wanted_by_.clear();
  for (const task::QueuedTask& queued : heads) {
    if (!queued.has_key) wanted_by_.emplace(queued.task.statement.circuit, queued.task.project);
  }
}

std::map<CircuitId, Setups::Job>::iterator Setups::take_turn(LeaseTime lease_now) {
  const auto is_due = [&](const auto& entry) {
    return entry.second.state == Job::State::waiting && entry.second.not_before <= lease_now;
  };
  auto next = std::ranges::find_if(jobs_, is_due);
  std::uint64_t* turn = nullptr;
  for (const auto& [circuit, project] : wanted_by_) {
    const auto job = jobs_.find(circuit);
    if (job == jobs_.end() || !is_due(*job)) continue;
    if (turn != nullptr && last_turns_[project] >= *turn) continue;
    next = job;
    turn = &last_turns_[project];
  }
  if (turn != nullptr) *turn = ++turns_;
  return next;
}

std::vector<WorkerId> Setups::busy_workers() const {
  std::vector<WorkerId> busy;
  for (const auto& [circuit, job] : jobs_) {
    if (job.state == Job::State::running) busy.push_back(job.worker);
  }
  return busy;
}

void Setups::place(const Workers& workers, LeaseTime lease_now, Effects& effects) {
  std::vector<WorkerId> busy = busy_workers();
  while (busy.size() < std::min(jobs_.size(), options_.max_at_a_time)) {
    const WorkerId* any = workers.choose_for_setup(busy, lease_now);
    const auto next = any == nullptr ? jobs_.end() : take_turn(lease_now);
    if (next == jobs_.end()) return;
    auto& [circuit, job] = *next;
    std::vector<WorkerId> avoided = busy;
    avoided.insert(avoided.end(), job.failed_on.begin(), job.failed_on.end());
    avoided.insert(avoided.end(), job.stalled_on.begin(), job.stalled_on.end());
    const WorkerId* worker = workers.choose_for_setup(avoided, lease_now);
    std::vector<WorkerId> tried(job.failed_on.begin(), job.failed_on.end());
    tried.insert(tried.end(), job.stalled_on.begin(), job.stalled_on.end());
    const Need need{.proof_system = statement::kGroth16,
                    .failed_on = tried,
                    .must_move = job.losses >= task::kLossesBeforeIsolation};
    if (worker == nullptr && workers.has_untried(need, lease_now)) {
      // Waits for a busy worker that has not failed this setup, and may have more memory.
      job.not_before = lease_now + options_.lease;
      continue;
    }
    if (worker == nullptr) worker = any;
    job.state = Job::State::running;
    job.worker = *worker;
    job.lease_until = lease_now + options_.delivery;
    busy.push_back(*worker);
    effects.push_back(SendSetup{*worker, circuit});
  }
}

void Setups::expire(LeaseTime lease_now, Effects& effects) {
  for (auto& [circuit, job] : jobs_) {
    if (job.state != Job::State::running || job.lease_until >= lease_now) continue;
    effects.push_back(SendCancelSetup{job.worker, circuit});
    job.state = Job::State::waiting;
  }
}

void Setups::on_joined(const WorkerJoined& event, LeaseTime lease_now, Effects& effects) {
  for (const CircuitId& circuit : event.setups_running) {
    const auto found = jobs_.find(circuit);
    const bool adopt =
        found != jobs_.end() &&
        (found->second.state == Job::State::waiting ||
         (found->second.state == Job::State::running && found->second.worker == event.worker));
    if (!adopt) {
      effects.push_back(SendCancelSetup{event.worker, circuit});
      continue;
    }
    found->second.state = Job::State::running;
    found->second.worker = event.worker;
    found->second.lease_until = lease_now + options_.lease;
  }
  for (auto& [circuit, job] : jobs_) {
    if (job.state == Job::State::running && job.worker == event.worker &&
        !contains(event.setups_running, circuit)) {
      count_loss(circuit, job, effects);
    }
  }
}

void Setups::on_heartbeat(const Heartbeat& event, LeaseTime lease_now, Effects& effects) {
  for (const CircuitId& circuit : event.setups) {
    if (Job* job = find_at_worker(circuit, event.worker)) {
      job->lease_until = lease_now + options_.lease;
    } else if (find_stalled_at(circuit, event.worker) == nullptr) {
      effects.push_back(SendCancelSetup{event.worker, circuit});
    }
  }
}

// Each stall quadruples the time that the next worker gets, because the setup may be the cause.
bool Setups::check_progress(const Heartbeat& event, const Workers& workers, LeaseTime lease_now) {
  const base::Duration stall_time = 2 * options_.lease;
  if (event.setup_idle < stall_time) return false;
  for (const CircuitId& circuit : event.setups) {
    Job* job = find_at_worker(circuit, event.worker);
    if (job == nullptr) continue;
    const std::size_t stalls = std::min<std::size_t>(job->stalled_on.size(), 4);
    if (event.setup_idle < stall_time * (1U << (2 * stalls))) continue;
    std::vector<WorkerId> tried(job->stalled_on.begin(), job->stalled_on.end());
    tried.push_back(event.worker);
    if (workers.choose_for_setup(tried, lease_now) == nullptr) continue;
    job->stalled_on.insert(event.worker);
    job->state = Job::State::waiting;
  }
  return true;
}

Setups::Job* Setups::find_stalled_at(const CircuitId& circuit, const WorkerId& worker) {
  const auto found = jobs_.find(circuit);
  if (found == jobs_.end() || !found->second.stalled_on.contains(worker)) return nullptr;
  const Job::State state = found->second.state;
  return state == Job::State::waiting || state == Job::State::running ? &found->second : nullptr;
}

void Setups::on_lost(const WorkerId& worker, Effects& effects) {
  for (auto& [circuit, job] : jobs_) {
    if (job.state == Job::State::running && job.worker == worker) count_loss(circuit, job, effects);
  }
}

void Setups::count_loss(const CircuitId& circuit, Job& job, Effects& effects) {
  job.state = Job::State::waiting;
  job.failed_on.insert(job.worker);
  if (++job.losses < task::kMaxLosses) return;
  job.state = Job::State::failing;
  effects.push_back(FailCircuit{
      circuit,
      task::Failure{task::FailureCode::internal,
                    fmt::format("no key for {} could be made: its worker was lost {} times",
                                circuit.to_string(), job.losses)}});
}

void Setups::take_from(const WorkerId& worker) {
  for (auto& [circuit, job] : jobs_) {
    job.stalled_on.erase(worker);
    if (job.state == Job::State::running && job.worker == worker) job.state = Job::State::waiting;
  }
}

Setups::Job* Setups::find_at_worker(const CircuitId& circuit, const WorkerId& worker) {
  const auto found = jobs_.find(circuit);
  if (found == jobs_.end() || found->second.state != Job::State::running) return nullptr;
  return found->second.worker == worker ? &found->second : nullptr;
}

void Setups::on_succeeded(const SetupSucceeded& event, Effects& effects) {
  Job* job = find_at_worker(event.circuit, event.worker);
  if (job == nullptr) job = find_stalled_at(event.circuit, event.worker);
  if (job == nullptr) return;
  job->state = Job::State::checking;
  effects.push_back(PublishSetup{event.circuit, event.worker, event.r1cs_digest, event.zkey_digest,
                                 event.secrets});
}

void Setups::on_failed(const SetupFailed& event, Effects& effects) {
  Job* job = find_at_worker(event.circuit, event.worker);
  if (job != nullptr) count_failure(event.circuit, *job, event.worker, event.message, effects);
}

bool Setups::on_checked(const SetupChecked& event, Effects& effects) {
  const auto found = jobs_.find(event.circuit);
  if (found == jobs_.end()) return event.problem.empty();
  if (event.problem.empty()) {
    jobs_.erase(found);
    return true;
  }
  count_failure(event.circuit, found->second, event.worker, event.problem, effects);
  return false;
}

void Setups::count_failure(const CircuitId& circuit, Job& job, const WorkerId& worker,
                           const std::string& message, Effects& effects) {
  job.failed_on.insert(worker);
  job.failures += 1;
  job.state = Job::State::waiting;
  if (job.failures < options_.max_failures) return;
  job.state = Job::State::failing;
  effects.push_back(FailCircuit{
      circuit,
      task::Failure{task::FailureCode::internal,
                    fmt::format("no key for {} could be made, in {} attempts; the last: {}",
                                circuit.to_string(), job.failures, message)}});
}

}  // namespace zkp::cluster::coordinator::scheduler
