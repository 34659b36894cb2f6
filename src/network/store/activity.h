#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "base/time.h"
#include "network/task/task.h"

// What happened to the tasks of a project in an interval. It is small, whatever the number of tasks:
// drivers count tasks with equal values. Activities of adjacent intervals add up to that of the whole.
namespace zkp::network::store {

// How many tasks took how long. Times are in ms, and rounded by to_three_digits().
using Durations = std::map<std::int64_t, std::uint64_t>;

// Rounds down: 1234 to 1230, and 56789 to 56700. Numbers below 1000 remain, and those from 100,000 are
// rounded to thousands. Negative numbers, which clocks that differ can cause, become 0.
std::int64_t to_three_digits(std::int64_t ms);

// The nearest rank: the smallest time that at least `percent` % of the tasks do not exceed. Nothing if
// there are no tasks. REQUIRES: 0 < percent <= 100.
std::optional<std::int64_t> percentile(const Durations& durations, unsigned percent);

struct Interval {
  base::Time from;
  // Exclusive. Without it, the interval has no end, and includes the tasks that have not ended.
  std::optional<base::Time> until;
  // The unit of Activity::left_queue. Steps are counted from 1970-01-01T00:00:00Z.
  base::Duration step;

  // The latest time that a TaskId can contain, if there is no end.
  [[nodiscard]] base::Time end() const {
    return until.value_or(base::from_unix_ms((std::int64_t{1} << 48) - 1));
  }
  [[nodiscard]] std::int64_t step_of(base::Time time) const {
    return time.time_since_epoch() / step;
  }
  [[nodiscard]] bool contains(base::Time time) const { return time >= from && time < end(); }
};

struct Activity {
  struct Circuit {
    std::uint64_t completed = 0, failed = 0;
    Durations prove_ms;  // from the start of the last attempt until completion
    friend bool operator==(const Circuit&, const Circuit&) = default;
  };

  std::uint64_t submitted = 0;
  std::uint64_t waiting = 0;  // now: pending or assigned. Only for an interval without an end
  // Of the tasks that ended in the interval:
  std::map<std::string, Circuit>
      circuits;          // by CircuitName::name; without those that only had cancellations
  Durations latency_ms;  // from submission until completion
  // In which step their last attempt started, or they ended without a start. That can be before the interval.
  std::map<std::int64_t, std::uint64_t> left_queue;

  void add(const Activity& other);
  friend bool operator==(const Activity&, const Activity&) = default;
};

// The times of a task that ended in the interval, or that has not ended.
struct TaskTimes {
  std::string circuit_type;
  task::Status status;
  base::Time created_at;
  std::optional<base::Time> started_at, finished_at;
};
void add_task(const TaskTimes& task, const Interval& interval, Activity& activity);

}  // namespace zkp::network::store
