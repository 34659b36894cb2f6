#pragma once

#include <deque>
#include <vector>

#include "cluster/coordinator/scheduler/lease_time.h"
#include "cluster/task/ids.h"

namespace zkp::cluster::coordinator::scheduler {

// The recent faults of a worker, across its restarts. It is a fault if the worker's lease ends, if
// it restarts without having drained, if its connection keeps breaking, or if it fails a task that
// another worker then proves.
//
// One fault can happen to any machine. From the second on, the worker is unreliable, and rests for
// a time that doubles with each fault. It is reliable again with its first proof after the rest, or
// when its faults are old. It is not thread-safe.
class Reliability {
 public:
  // Continues the count of an earlier leader. `open_faults` is its result of open_faults().
  static Reliability resumed(std::uint32_t open_faults, LeaseTime lease_now);

  // `tasks` were running on the worker, so one of them may turn out to be the cause.
  void note_fault(std::vector<task::TaskId> tasks, LeaseTime lease_now);
  void note_reconnection(LeaseTime lease_now);
  void note_proof();
  // Forgets the faults that this task may have caused.
  void excuse(const task::TaskId& cause);
  void expire(LeaseTime lease_now);

  [[nodiscard]] std::size_t faults() const { return faults_.size(); }
  // Returns the count for the next leader. A worker that has recovered keeps only one fault.
  [[nodiscard]] std::uint32_t open_faults() const;
  [[nodiscard]] bool is_unreliable() const { return faults_.size() >= 2 && !has_recovered_; }
  // Returns whether it should get no task that another worker can run, as of the last expire().
  [[nodiscard]] bool rests() const { return is_unreliable() && !has_rested_; }

 private:
  struct Fault {
    LeaseTime at;
    std::vector<task::TaskId> tasks;
  };
  std::deque<Fault> faults_;  // The newest comes last.
  std::deque<LeaseTime> reconnections_;
  bool has_rested_ = false, has_recovered_ = false;  // Both refer to the newest fault.
};

}  // namespace zkp::cluster::coordinator::scheduler
