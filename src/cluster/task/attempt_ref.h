#pragma once

#include <compare>

#include "base/log/log.h"
#include "base/trace.h"
#include "cluster/task/task.h"

namespace zkp::cluster::task {

// Identifies one attempt of one task. Comparisons ignore the trace, which is here only so that
// every event, effect and message about an attempt can be logged with it.
struct AttemptRef {
  TaskId task;
  Attempt attempt;
  base::Trace trace = {};

  friend bool operator==(const AttemptRef& a, const AttemptRef& b) { return (a <=> b) == 0; }
  friend std::strong_ordering operator<=>(const AttemptRef& a, const AttemptRef& b) {
    const auto by_task = a.task <=> b.task;
    return by_task != 0 ? by_task : a.attempt <=> b.attempt;
  }
};

inline AttemptRef latest_attempt(const Task& task) { return {task.id, task.attempt, task.trace}; }

// Returns the fields that every log line about an attempt contains.
inline base::LogFields log_fields(const AttemptRef& ref) {
  return {{"task_id", ref.task.to_string()},
          {"attempt", ref.attempt.value},
          {"trace_id", ref.trace.id()}};
}

}  // namespace zkp::cluster::task
