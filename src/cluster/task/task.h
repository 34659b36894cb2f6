#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "base/log/log.h"
#include "base/time.h"
#include "base/trace.h"
#include "cluster/task/ids.h"
#include "cluster/task/labels.h"
#include "statement/statement.h"
#include "statement/timing.h"

// A task is a request for one proof. This header has its states and its retry rules, as pure
// functions and values without I/O, clocks or threads.
namespace zkp::cluster::task {

//   pending -> assigned -> running -> completed | failed | cancelled
//
// A task returns to pending when an attempt ends without a result. Completed, failed and cancelled
// are terminal: they never change. transitions.h defines the transitions.
enum class Status : std::uint8_t { pending, assigned, running, completed, failed, cancelled };

const char* name_of(Status status);
base::Result<Status> parse_status(std::string_view text);
bool is_terminal(Status status);

// Why a task or an attempt failed.
enum class FailureCode : std::uint8_t {
  invalid_input,      // The inputs do not have the form that the circuit expects.
  unsatisfied,        // The inputs violate a constraint or an assertion of the circuit.
  witness_error,      // The witness program failed or exceeded a limit.
  wrong_constraints,  // The key has proved a witness that breaks the registered .r1cs.
  deadline_exceeded,
  attempts_exhausted,
  out_of_memory,
  internal,
  // The worker lacks a key or disk space. This ends only the attempt, and does not count against
  // the task.
  declined,
};
// The codes with which a task can end.
inline constexpr std::array kFailureCodes = {
    FailureCode::invalid_input,     FailureCode::unsatisfied,        FailureCode::witness_error,
    FailureCode::deadline_exceeded, FailureCode::attempts_exhausted, FailureCode::out_of_memory,
    FailureCode::internal,          FailureCode::wrong_constraints,
};
const char* name_of(FailureCode code);
base::Result<FailureCode> parse_failure_code(std::string_view text);
// Returns whether another attempt can succeed. It cannot after an error in the inputs, for example.
bool is_retryable(FailureCode code);

struct Failure {
  FailureCode code = FailureCode::internal;
  // An explanation for people. It contains no private inputs.
  std::string message;
  friend bool operator==(const Failure&, const Failure&) = default;
};

struct Options {
  static constexpr int kMinPriority = 0, kMaxPriority = 9, kMaxAttempts = 10;
  int priority = 5;
  // Only the failures that workers report count towards this limit; lost workers do not.
  int max_attempts = 3;
  // The maximum time from the submission to a terminal state.
  std::optional<base::Duration> deadline;
  Labels labels = {};
};

// A task can be the reason why its workers crash. After kLossesBeforeIsolation losses, it runs alone
// on a worker, so that no other task is blamed. It fails with kMaxLosses losses, if it was tried on
// kWorkersThatConvict different workers or there is no further one.
inline constexpr int kLossesBeforeIsolation = 2, kMaxLosses = 4;
inline constexpr std::size_t kWorkersThatConvict = 3;

using statement::CircuitId;
using statement::JsonProof;
using statement::ProjectId;

// A task as the store keeps it, without its inputs.
struct Task {
  TaskId id;
  ProjectId project;
  statement::Statement statement;
  // The trace of the request that submitted the task. Old tasks have none.
  base::Trace trace;
  Labels labels = {};
  // The id of the API key that has submitted the task, or has issued the visitor's token. It is
  // empty for old tasks, and on a network without API keys.
  std::string submitter = {};
  bool is_from_visitor = false;  // A website's visitor has submitted the task with a token.
  bool has_upload = false;       // The inputs are the upload that has the task's id.
  Status status = Status::pending;
  int priority = 5;
  int max_attempts = 3;
  // The latest attempt.
  Attempt attempt;
  // The number of failures that workers have reported. The task fails at max_attempts.
  int failures = 0;
  // The number of attempts whose worker was lost.
  int losses = 0;
  // The different workers that were lost while they ran the task, or had an internal error.
  std::vector<WorkerId> failed_on = {};
  // The worker of the latest attempt, or empty before the first one.
  WorkerId worker;
  double progress = 0;  // A fraction from 0 to 1.
  base::Time created_at{};
  base::Time not_before{};  // A pending task is not claimed earlier.
  std::optional<base::Time> deadline_at, assigned_at, started_at, finished_at;
  // The size of the encrypted inputs.
  std::uint64_t input_bytes = 0;
  std::uint64_t memory_floor_bytes = 0;  // The task needs a worker with more memory than this.
  // A completed task has its proof, and the digests of the files with which the proof was made.
  std::optional<JsonProof> proof;
  std::string circuit_digest, key_digest;
  // These are from the Stages of the attempt that has made the proof. Old tasks have no timing.
  std::optional<statement::Timing> timing = {};
  bool witness_time_varies = false;
  // Only a failed task has a failure.
  std::optional<Failure> failure;
  friend bool operator==(const Task&, const Task&) = default;
};

// Returns whether the task's next attempt belongs on a worker that it has not failed on. The same
// worker gets a second chance, unless that would be the task's last attempt.
bool must_move(const Task& task);
void add_once(std::vector<WorkerId>& workers, const WorkerId& worker);

// Returns the fields that every log line about a task contains.
base::LogFields log_fields(const Task& task);

// Returns a task's position in the queue; the lowest rank is claimed first. The rank is the time of
// submission in ms, minus one minute for each step of priority. Later tasks with a higher priority
// can therefore overtake a task for at most a few minutes, and no task starves.
std::int64_t queue_rank(base::Time created_at, int priority);

// Returns the delay before the next attempt after this number of failures, or zero if there was
// none. The delay doubles from 200 ms up to 30 s, and is multiplied by a factor in [0.5, 1) that
// depends on `jitter`, which has 64 random bits.
base::Duration back_off(int failures, std::uint64_t jitter);

}  // namespace zkp::cluster::task
