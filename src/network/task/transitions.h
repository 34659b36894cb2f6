#pragma once

#include <string>
#include <vector>

#include "network/task/task.h"

// The state machine of a task. These functions define what every store must do: the memory store
// calls them, and the conformance suite compares the SQL stores with them. Pure: no I/O, no clock,
// no threads.
namespace zkp::network::task {

// An attempt in a task's history.
struct AttemptRecord {
  Attempt attempt;
  WorkerId worker;  // empty if a leader of release 2 claimed it, and found no worker
  Term term;        // of the leader that assigned or released it
  base::Time assigned_at{};
  std::optional<base::Time> started_at, ended_at;
  std::string outcome;  // "completed", "released", a failure code, ...; empty until it ends
  friend bool operator==(const AttemptRecord&, const AttemptRecord&) = default;
};

struct TaskRecord {
  Task task;
  std::vector<AttemptRecord> attempts;  // numbered from 1 without gaps, oldest first
  friend bool operator==(const TaskRecord&, const TaskRecord&) = default;
};

// Whether a transition took place. `superseded` means that nothing has changed, because the task is
// in another state or has a later attempt.
enum class Outcome : std::uint8_t { applied, superseded };

// Why an attempt ended without a result, and when the task may be claimed again.
struct Release {
  base::Time not_before;
  std::optional<Failure> failure;        // that the worker has reported
  std::uint64_t memory_floor_bytes = 0;  // see Task; never lowers the task's value
  bool is_loss = false;                  // the worker was lost while it had the attempt

  // Towards max_attempts.
  [[nodiscard]] bool counts() const { return failure && failure->code != FailureCode::declined; }
};

// The digests of the files with which a proof was made.
struct CircuitFiles {
  std::string circuit_digest, key_digest;
};

bool is_in_flight(const Task& task);  // assigned or running
// Whether the task is pending, not_before has come, and the deadline has not passed. A new task does not
// wait for not_before, because that is from a gateway's clock.
bool is_claimable(const Task& task, base::Time now);
bool is_overdue(const Task& task, base::Time now);

// Begins the next attempt of a claimable task on this worker. Until the attempt starts, the same call
// returns `applied` again, because a leader repeats it if the response was lost.
Outcome claim(TaskRecord& record, Attempt attempt, const WorkerId& worker, Term term,
              base::Time now);
Outcome start(TaskRecord& record, Attempt attempt, base::Time now);
// Clamps `fraction` to 0..1. NaN becomes 0.
Outcome report_progress(TaskRecord& record, Attempt attempt, double fraction);
// Accepts a proof from any attempt, unless the task is terminal.
Outcome complete(TaskRecord& record, Attempt attempt, const Proof& proof, const CircuitFiles& files,
                 base::Time now);
// Ends the attempt without a result. The task is pending again.
Outcome release(TaskRecord& record, Attempt attempt, const Release& release, Term term,
                base::Time now);
Outcome fail(TaskRecord& record, Attempt attempt, const Failure& failure, base::Time now);
Outcome cancel(TaskRecord& record, base::Time now);

}  // namespace zkp::network::task
