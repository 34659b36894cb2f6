#pragma once

#include <string>
#include <vector>

#include "cluster/task/stages.h"
#include "cluster/task/task.h"

// The state machine of a task, as pure functions without I/O, clocks or threads. SQLite's driver
// calls them. PostgreSQL's driver has the same rules in SQL, and the conformance suite
// (cluster/store/testing) compares it with these functions.
namespace zkp::cluster::task {

// An attempt in a task's history.
struct AttemptRecord {
  Attempt attempt;
  // The worker is empty in old attempts that were claimed, but found no worker.
  WorkerId worker;
  // The term of the leader that assigned or released the attempt.
  Term term;
  base::Time assigned_at{};
  std::optional<base::Time> started_at, ended_at;
  // How the attempt ended, such as "completed", "released" or a failure code, or else empty.
  std::string outcome;
  std::optional<Stages> stages = {};  // Only the attempt that made the proof can have these.
  friend bool operator==(const AttemptRecord&, const AttemptRecord&) = default;
};

struct TaskRecord {
  Task task;
  std::vector<AttemptRecord> attempts;  // The attempts in order, numbered from 1 without gaps.
  friend bool operator==(const TaskRecord&, const TaskRecord&) = default;
};

// Whether a transition took place. `superseded` means that nothing has changed, because the task is
// in another state or has a later attempt.
enum class Outcome : std::uint8_t { applied, superseded };

// Why an attempt ended without a result, and when the task may be claimed again.
struct Release {
  base::Time not_before;
  // The failure that the worker has reported, if any.
  std::optional<Failure> failure;
  // A new value for Task::memory_floor_bytes. A lower value than the task's has no effect.
  std::uint64_t memory_floor_bytes = 0;
  bool is_loss = false;  // The worker was lost during the attempt.

  // Returns whether the attempt counts towards Task::max_attempts.
  [[nodiscard]] bool counts() const { return failure && failure->code != FailureCode::declined; }
  [[nodiscard]] bool may_be_fault_of_worker() const {
    return is_loss || (failure && failure->code == FailureCode::internal);
  }
  // Returns the text for AttemptRecord::outcome.
  [[nodiscard]] const char* outcome() const {
    return failure ? name_of(failure->code) : "released";
  }
};

// The digests of the files with which a proof was made.
struct FileDigests {
  std::string circuit_digest, key_digest;
};

// Returns whether the task is assigned or running.
bool is_in_flight(const Task& task);
// Returns whether the task is pending, not_before has come, and the deadline has not passed. A new
// task does not wait for not_before, because that time comes from a gateway's clock.
bool is_claimable(const Task& task, base::Time now);
bool is_overdue(const Task& task, base::Time now);
// Clamps `fraction` to the range from 0 to 1. NaN becomes 0.
double clamp_progress(double fraction);

// Begins the next attempt of a claimable task on this worker. Until the attempt starts, the same
// call returns `applied` again, because a leader repeats it if the response was lost.
Outcome claim(TaskRecord& record, Attempt attempt, const WorkerId& worker, Term term,
              base::Time now);
// Records that the worker has begun the latest attempt.
Outcome start(TaskRecord& record, Attempt attempt, base::Time now);
// Sets the task's progress to clamp_progress(fraction), if this attempt is in flight.
Outcome report_progress(TaskRecord& record, Attempt attempt, double fraction);
// Completes the task with a proof from any attempt, even an old one, unless the task is terminal.
Outcome complete(TaskRecord& record, Attempt attempt, const JsonProof& proof,
                 const FileDigests& files, base::Time now,
                 const std::optional<Stages>& stages = {});
// Ends the attempt without a result. The task is pending again.
Outcome release(TaskRecord& record, Attempt attempt, const Release& release, Term term,
                base::Time now);
// Fails the task, unless it is terminal or `attempt` is not its latest attempt.
Outcome fail(TaskRecord& record, Attempt attempt, const Failure& failure, base::Time now);
Outcome cancel(TaskRecord& record, base::Time now);

}  // namespace zkp::cluster::task
