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
    count_ = set_aside_ = 0;
  }
  std::map<task::QueueId, std::size_t> listed;
  for (const task::QueuedTask& queued : heads) listed[queue_of(queued.task)] += 1;
  for (task::QueuedTask& queued : heads) {
    if (!queued.has_key) continue;
    const Id id(queue_of(queued.task), !queued.task.failed_on.empty());
    const auto [entry, is_new] = queues_[queued.task.project].try_emplace(id);
    if (is_new) count_ += 1;
    Queue& queue = entry->second;
    queue.project = queued.task.project;
    queue.has_more = listed[id.first] >= read.limit;
    queue.is_partial = queued.is_partial;
    if (!is_taken(queued.task.id)) queue.head.push_back(std::move(queued));
    if (id.second) set_aside_ = std::max(set_aside_, queue.head.size());
  }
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
