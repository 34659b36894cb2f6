#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "base/time.h"
#include "cluster/task/task.h"

// A summary of what happened to the tasks of a project in an interval, for statistics. It stays
// small however many tasks there are, because it holds only counters and histograms. The summaries
// of adjacent intervals add up to the summary of their union.
namespace zkp::cluster::store {

// A histogram: it maps a duration in ms, rounded by to_three_digits(), to a number of tasks.
using Durations = std::map<std::int64_t, std::uint64_t>;

// Rounds down to three significant digits, or to whole seconds if that is finer: 56789 becomes
// 56700, and 1234567 becomes 1234000. Negative numbers, which differing clocks can cause, become 0.
std::int64_t to_three_digits(std::int64_t ms);

// Returns the smallest duration that at least `percent` % of the tasks do not exceed (the
// nearest-rank method), or nullopt if there are no tasks.
// REQUIRES: `percent` is between 1 and 100.
std::optional<std::int64_t> percentile(const Durations& durations, unsigned percent);

struct Interval {
  base::Time from;
  // The exclusive end. An interval without an end also includes the tasks that have not ended.
  std::optional<base::Time> until;
  // The length of the time steps in Activity::left_queue. Step 0 begins at 1970-01-01T00:00:00Z.
  base::Duration step;

  // Returns `until` or, if there is no end, the latest time that a TaskId can contain.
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
    // The times from the start of the last attempt until completion.
    Durations prove_ms;
    friend bool operator==(const Circuit&, const Circuit&) = default;
  };

  std::uint64_t submitted = 0;
  // The number of tasks that now wait for an attempt to start, or 0 if the interval has an end.
  std::uint64_t waiting = 0;
  // `circuits` and `latency_ms` describe the tasks that ended in the interval. The map is keyed by
  // CircuitName::name, and leaves out the circuits that only had cancellations.
  std::map<std::string, Circuit> circuits;
  // The times from submission until completion.
  Durations latency_ms;
  // For each step, the number of tasks that left the queue in it: their last attempt started, or
  // they ended without a start. The step can be before the interval.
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

}  // namespace zkp::cluster::store
