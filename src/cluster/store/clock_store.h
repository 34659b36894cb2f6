#pragma once

#include <optional>
#include <vector>

#include "base/result.h"
#include "base/time.h"
#include "cluster/task/ids.h"

// What the store knows of the time. Any machine's clock can be wrong, so the leader keeps the
// network's time (network_clock.h) and marks it in the store every few seconds.
namespace zkp::cluster::store {

struct ClockMark {
  base::Time time;           // The network's time.
  base::Time database_time;  // What the database's clock showed at that moment.
  base::Time steady_since;   // The network's time when the two last moved against each other.
  friend bool operator==(const ClockMark&, const ClockMark&) = default;
};

struct ClockReading {
  base::Time database_time;
  std::optional<ClockMark> mark;  // The latest mark. The first leader writes one.
  // How long finished tasks are kept, once a leader has said so.
  std::optional<base::Duration> retention = {};
};

// A period without marks: the network did not run, or its time was set forward. The two cannot be
// told apart, so nothing ages during a gap.
struct ClockGap {
  base::Time began, ended;
  friend bool operator==(const ClockGap&, const ClockGap&) = default;
};
inline constexpr base::Duration kMinClockGap = std::chrono::seconds(50);

// Returns the time since which the network has run for `duration`, not counting the gaps.
// REQUIRES: the gaps are sorted, and do not overlap.
base::Time subtract_running_time(base::Time time, base::Duration duration,
                                 const std::vector<ClockGap>& gaps);

// store.h has the rules that hold for all calls.
class ClockStore {
 public:
  virtual ~ClockStore() = default;

  virtual base::Result<ClockReading> read() = 0;
  // Returns the gaps before the latest mark, oldest first.
  virtual base::Result<std::vector<ClockGap>> gaps() = 0;

  enum class Condition {
    always,
    // No attempt runs, and no unfinished task has a deadline or waits for a later time.
    if_no_task_depends_on_time,
  };
  // Replaces the mark, and returns false if the condition does not hold. At least kMinClockGap
  // since the previous mark is a gap, and open uploads that would have expired in it get its
  // length added. Without a previous mark, the gap begins when the last task ended.
  virtual base::Result<bool> write(task::Term term, const ClockMark& mark, Condition condition) = 0;
  virtual base::Status set_retention(task::Term term, base::Duration retention) = 0;
};

}  // namespace zkp::cluster::store
