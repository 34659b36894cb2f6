#include "network/scheduler/queues.h"

#include <algorithm>

namespace zkp::network::scheduler {

void Queues::replace(std::vector<task::QueuedTask> heads, std::size_t limit,
                     const std::function<bool(const task::TaskId&)>& is_taken) {
  queues_.clear();
  std::map<const Queue*, std::size_t> listed;
  for (task::QueuedTask& queued : heads) {
    if (!queued.has_key) continue;
    Queue& queue = queues_[queued.task.project][queue_of(queued.task)];
    queue.has_more = ++listed[&queue] >= limit;
    queue.is_partial = queued.is_partial;
    if (!is_taken(queued.task.id)) queue.head.push_back(std::move(queued));
  }
  count_ = listed.size();
}

std::map<task::ProjectId, task::Allowance> Queues::projects() const {
  std::map<task::ProjectId, task::Allowance> waiting;
  for (const auto& [project, queues] : queues_) {
    for (const auto& [id, queue] : queues) {
      if (!queue.head.empty()) waiting[project] = queue.head.front().allowance;
    }
  }
  return waiting;
}

std::vector<Queues::Queue*> Queues::sorted_queues(const task::ProjectId& project) {
  std::vector<Queue*> found;
  for (auto& [id, queue] : queues_[project]) {
    if (!queue.head.empty()) found.push_back(&queue);
  }
  std::ranges::sort(found, {},
                    [](const Queue* queue) { return place_of(queue->head.front().task); });
  return found;
}

}  // namespace zkp::network::scheduler
