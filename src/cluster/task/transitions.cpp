#include "cluster/task/transitions.h"

#include <algorithm>
#include <cmath>

namespace zkp::cluster::task {
namespace {

AttemptRecord* find(TaskRecord& record, Attempt attempt) {
  const auto found = std::ranges::find(record.attempts, attempt, &AttemptRecord::attempt);
  return found == record.attempts.end() ? nullptr : &*found;
}

// Records the end of the latest attempt, unless it has already ended.
void end_attempt(TaskRecord& record, const std::string& outcome, base::Time now) {
  AttemptRecord* latest = find(record, record.task.attempt);
  if (latest == nullptr || latest->ended_at) return;
  latest->ended_at = now;
  latest->outcome = outcome;
}

void finish(TaskRecord& record, Status status, const std::string& outcome, base::Time now) {
  end_attempt(record, outcome, now);
  record.task.status = status;
  record.task.finished_at = now;
}

}  // namespace

bool is_in_flight(const Task& task) {
  return task.status == Status::assigned || task.status == Status::running;
}

bool is_claimable(const Task& task, base::Time now) {
  const bool is_due = task.not_before <= now || task.not_before == task.created_at;
  return task.status == Status::pending && is_due && !is_overdue(task, now);
}

bool is_overdue(const Task& task, base::Time now) {
  return !is_terminal(task.status) && task.deadline_at && *task.deadline_at <= now;
}

double clamp_progress(double fraction) {
  return std::isnan(fraction) ? 0 : std::clamp(fraction, 0.0, 1.0);
}

Outcome claim(TaskRecord& record, Attempt attempt, const WorkerId& worker, Term term,
              base::Time now) {
  Task& task = record.task;
  if (task.status == Status::assigned && task.attempt == attempt && task.worker == worker) {
    return Outcome::applied;
  }
  if (!is_claimable(task, now) || task.attempt.next() != attempt) return Outcome::superseded;
  task.status = Status::assigned;
  task.attempt = attempt;
  task.assigned_at = now;
  task.worker = worker;
  record.attempts.push_back({attempt, worker, term, now, {}, {}, {}});
  return Outcome::applied;
}

Outcome start(TaskRecord& record, Attempt attempt, base::Time now) {
  Task& task = record.task;
  if (task.status != Status::assigned || task.attempt != attempt) return Outcome::superseded;
  task.status = Status::running;
  task.started_at = now;
  if (AttemptRecord* latest = find(record, attempt)) latest->started_at = now;
  return Outcome::applied;
}

Outcome report_progress(TaskRecord& record, Attempt attempt, double fraction) {
  Task& task = record.task;
  if (!is_in_flight(task) || task.attempt != attempt) return Outcome::superseded;
  task.progress = clamp_progress(fraction);
  return Outcome::applied;
}

Outcome complete(TaskRecord& record, Attempt attempt, const JsonProof& proof,
                 const FileDigests& files, base::Time now, const std::optional<Stages>& stages) {
  Task& task = record.task;
  if (is_terminal(task.status)) return Outcome::superseded;
  if (AttemptRecord* maker = find(record, attempt)) {
    maker->ended_at = now;  // Even an attempt that was released before ends now.
    maker->outcome = name_of(Status::completed);
    maker->stages = stages;
  }
  task.proof = proof;
  if (stages) task.timing = stages->timing;
  task.witness_time_varies = stages && stages->witness_time_varies;
  task.progress = 1;
  task.circuit_digest = files.circuit_digest;
  task.key_digest = files.key_digest;
  finish(record, Status::completed, "superseded", now);
  return Outcome::applied;
}

Outcome release(TaskRecord& record, Attempt attempt, const Release& release, Term term,
                base::Time now) {
  Task& task = record.task;
  if (!is_in_flight(task) || task.attempt != attempt) return Outcome::superseded;
  if (task.worker.value.empty()) record.attempts.push_back({attempt, {}, term, now, {}, {}, {}});
  end_attempt(record, release.outcome(), now);
  task.status = Status::pending;
  task.failures += release.counts() ? 1 : 0;
  task.losses += release.is_loss ? 1 : 0;
  if (release.may_be_fault_of_worker() && !task.worker.value.empty())
    add_once(task.failed_on, task.worker);
  task.not_before = release.not_before;
  task.memory_floor_bytes = std::max(task.memory_floor_bytes, release.memory_floor_bytes);
  task.assigned_at = task.started_at = std::nullopt;
  task.progress = 0;
  return Outcome::applied;
}

Outcome fail(TaskRecord& record, Attempt attempt, const Failure& failure, base::Time now) {
  if (is_terminal(record.task.status) || record.task.attempt != attempt) return Outcome::superseded;
  record.task.failure = failure;
  finish(record, Status::failed, name_of(failure.code), now);
  return Outcome::applied;
}

Outcome cancel(TaskRecord& record, base::Time now) {
  if (is_terminal(record.task.status)) return Outcome::superseded;
  finish(record, Status::cancelled, "cancelled", now);
  return Outcome::applied;
}

}  // namespace zkp::cluster::task
