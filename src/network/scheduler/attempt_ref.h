#pragma once

#include <compare>

#include "base/log/log.h"
#include "base/trace.h"
#include "network/task/task.h"

namespace zkp::network::scheduler {

// One attempt of one task. The trace is no part of its identity. It is here so that every event, effect and
// message about an attempt has it, for the logs.
struct AttemptRef {
  task::TaskId task;
  task::Attempt attempt;
  base::Trace trace = {};

  friend bool operator==(const AttemptRef& a, const AttemptRef& b) { return (a <=> b) == 0; }
  friend std::strong_ordering operator<=>(const AttemptRef& a, const AttemptRef& b) {
    const auto by_task = a.task <=> b.task;
    return by_task != 0 ? by_task : a.attempt <=> b.attempt;
  }
};

// The task's latest attempt.
inline AttemptRef latest_attempt(const task::Task& task) {
  return {task.id, task.attempt, task.trace};
}

// What each line of the log about an attempt contains.
inline base::LogFields log_fields(const AttemptRef& ref) {
  return {{"task_id", ref.task.to_string()},
          {"attempt", ref.attempt.value},
          {"trace_id", ref.trace.id()}};
}

}  // namespace zkp::network::scheduler
