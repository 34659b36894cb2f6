#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "base/bytes.h"
#include "base/log/log.h"
#include "base/time.h"
#include "base/trace.h"
#include "network/task/ids.h"
#include "statement/statement.h"

// A task, its states and its retry rules. Pure functions and values: no I/O, no clock, no threads.
namespace zkp::network::task {

//   pending -> assigned -> running -> completed | failed | cancelled
//
// A task returns to pending when an attempt ends without a result. The last three states are
// terminal: they never change. transitions.h defines the transitions.
enum class Status : std::uint8_t { pending, assigned, running, completed, failed, cancelled };

const char* name_of(Status status);
base::Result<Status> parse_status(std::string_view text);
bool is_terminal(Status status);

// Why a task or an attempt failed.
enum class FailureCode : std::uint8_t {
  invalid_input,
  unsatisfied,
  witness_error,
  deadline_exceeded,
  attempts_exhausted,
  out_of_memory,
  internal,
  // Of attempts only: the worker lacks a key, or disk space. This does not count against the task.
  declined,
};
// Those with which a task can end.
inline constexpr std::array kFailureCodes = {
    FailureCode::invalid_input,     FailureCode::unsatisfied,        FailureCode::witness_error,
    FailureCode::deadline_exceeded, FailureCode::attempts_exhausted, FailureCode::out_of_memory,
    FailureCode::internal,
};
const char* name_of(FailureCode code);
base::Result<FailureCode> parse_failure_code(std::string_view text);
// Whether another attempt can succeed. False for errors in the inputs, for example.
bool is_retryable(FailureCode code);

struct Failure {
  FailureCode code = FailureCode::internal;
  std::string message;  // for people; contains no private inputs
  friend bool operator==(const Failure&, const Failure&) = default;
};

struct Options {
  static constexpr int kMinPriority = 0, kMaxPriority = 9, kMaxAttempts = 10;
  int priority = 5;
  int max_attempts = 3;  // counts only failures that workers report, not lost workers
  std::optional<base::Duration> deadline;  // from submission to a terminal state
};

// A task may be what kills its workers. After kLossesBeforeIsolation lost workers, it gets a worker
// for itself, so that no other task shares the blame. It fails when it has lost kMaxLosses.
inline constexpr int kLossesBeforeIsolation = 2, kMaxLosses = 4;

using statement::CircuitId;
using statement::ProjectId;
using statement::Proof;

// A task as the store keeps it, without its inputs.
struct Task {
  TaskId id;
  ProjectId project;
  statement::Statement statement;
  base::Trace trace;  // of the request that submitted it; none if an old gateway accepted it
  bool is_of_visitor = false;  // a website's visitor has submitted it with a token
  bool has_upload = false;     // its inputs are the upload with the same id
  Status status = Status::pending;
  int priority = 5;
  int max_attempts = 3;
  Attempt attempt;      // the latest one
  int failures = 0;     // reported by workers; the task fails when it reaches max_attempts
  int losses = 0;       // attempts whose worker was lost; the task fails at kMaxLosses
  WorkerId worker;      // of the latest attempt; empty until a worker gets it
  double progress = 0;  // 0 to 1
  base::Time created_at{};
  base::Time not_before{};  // a pending task is not claimed earlier
  std::optional<base::Time> deadline_at, assigned_at, started_at, finished_at;
  std::uint64_t input_bytes = 0;         // size of the encrypted inputs
  std::uint64_t memory_floor_bytes = 0;  // the task needs a worker with more memory than this
  // If completed:
  std::optional<Proof> proof;
  std::string circuit_digest, key_digest;  // "sha256:..."
  // If failed:
  std::optional<Failure> failure;
  friend bool operator==(const Task&, const Task&) = default;
};

// What each line of the log about a task contains.
base::LogFields log_fields(const Task& task);

// The position in the queue: the lowest rank is claimed first. The rank is the time of submission
// in ms, minus one minute for each step of priority. A task therefore waits at most (difference of
// priorities) minutes for later tasks with a higher priority, and never starves.
std::int64_t queue_rank(base::Time created_at, int priority);

// The delay before the next attempt after this number of failures. It doubles from 200 ms up to 30
// s, and is multiplied by a factor in [0.5, 1) that depends on `jitter` (64 random bits). Zero if
// there was no failure.
base::Duration back_off(int failures, std::uint64_t jitter);

}  // namespace zkp::network::task
