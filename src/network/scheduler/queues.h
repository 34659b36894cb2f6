#pragma once

#include <deque>
#include <functional>
#include <map>
#include <vector>

#include "network/task/queue.h"

namespace zkp::network::scheduler {

// The heads of the store's queues, as of the last reading. Single-threaded.
class Queues {
 public:
  struct Queue {
    std::deque<task::QueuedTask> head;
    bool has_more = false;    // perhaps, in the store
    bool is_partial = false;  // see task::QueuedTask
  };

  // `heads`: see Store::queue_heads(). Leaves out the tasks for which `is_taken` is true, and those that
  // wait for a key.
  void replace(std::vector<task::QueuedTask> heads, std::size_t limit,
               const std::function<bool(const task::TaskId&)>& is_taken);

  // The number of queues, also of those that are used up.
  [[nodiscard]] std::size_t count() const { return count_; }
  // Those with tasks.
  [[nodiscard]] std::map<task::ProjectId, task::Allowance> projects() const;
  // The project's queues that have tasks, in the order of their first ones. Valid until replace().
  std::vector<Queue*> of(const task::ProjectId& project);

 private:
  std::map<task::ProjectId, std::map<task::QueueId, Queue>> queues_;
  std::size_t count_ = 0;
};

}  // namespace zkp::network::scheduler
