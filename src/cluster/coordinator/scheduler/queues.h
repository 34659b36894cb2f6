#pragma once

#include <deque>
#include <functional>
#include <map>
#include <vector>

#include "cluster/coordinator/scheduler/effects.h"
#include "cluster/task/queue.h"

namespace zkp::cluster::coordinator::scheduler {

// A copy of the first tasks of the store's queues, as of the last read. It is not thread-safe.
//
// Tasks that have failed on a worker are set aside in a second queue, because they may wait for a
// busy worker while a free one could run the tasks behind them.
class Queues {
 public:
  struct Queue {
    task::ProjectId project;
    std::deque<task::QueuedTask> head;
    bool has_more = false;    // The store may hold more tasks of this queue.
    bool is_partial = false;  // The project has so many queues that some may not have been read.
  };

  // Replaces the contents with the answer to `read`: all of it, or that of the projects which the
  // read names or has found. Leaves out the tasks for which `is_taken` is true, and those that wait
  // for a key.
  void replace(std::vector<task::QueuedTask> heads, const ReadQueues& read,
               const std::function<bool(const task::TaskId&)>& is_taken);

  // Returns the number of queues, including those that have been emptied.
  [[nodiscard]] std::size_t count() const { return count_; }
  // Returns the highest number of tasks that reads have set aside from one queue, since the last
  // read of all projects began.
  [[nodiscard]] std::size_t set_aside() const { return set_aside_; }
  [[nodiscard]] std::map<task::ProjectId, task::Allowance> projects() const;
  // Returns the project's non-empty queues, sorted by their first tasks, valid until replace().
  std::vector<Queue*> sorted_queues(const task::ProjectId& project);

 private:
  using Id = std::pair<task::QueueId, bool>;  // The second member says whether it is set aside.
  std::map<task::ProjectId, std::map<Id, Queue>> queues_;
  std::size_t count_ = 0, set_aside_ = 0;
};

}  // namespace zkp::cluster::coordinator::scheduler
