#include "cluster/coordinator/scheduler/queues.h"

#include <algorithm>

namespace zkp::cluster::coordinator::scheduler {

void Queues::replace(std::vector<task::QueuedTask> heads, const ReadQueues& read,
                     const std::function<bool(const task::TaskId&)>& is_taken) {
  const auto forget = [this](const task::ProjectId& project) {
    if (const auto known = queues_.extract(project)) count_ -= known.mapped().size();
  };
  if (read.only) {
    std::ranges::for_each(read.only->names, forget);
    for (const task::QueuedTask& queued : heads) forget(queued.task.project);
  } else {
    queues_.clear();
    count_ = 0;
  }
  std::map<const Queue*, std::size_t> listed;
  for (task::QueuedTask& queued : heads) {
    if (!queued.has_key) continue;
    Queue& queue = queues_[queued.task.project][queue_of(queued.task)];
    queue.project = queued.task.project;
    queue.has_more = ++listed[&queue] >= read.limit;
    queue.is_partial = queued.is_partial;
    if (!is_taken(queued.task.id)) queue.head.push_back(std::move(queued));
  }
  count_ += listed.size();
}

std::map<task::ProjectId, task::Allowance> Queues::projects() const {
  std::map<task::ProjectId, task::Allowance> waiting;
  for (const auto& [project, queues] : queues_) {
    for (const auto& [id, queue] : queues) {
      if (!queue.head.empty())
        waiting.emplace_hint(waiting.end(), project, queue.head.front().allowance);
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

}  // namespace zkp::cluster::coordinator::scheduler
