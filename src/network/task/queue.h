#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <tuple>

#include "network/task/task.h"
#include "statement/proof_systems.h"

// A queue is the pending tasks of one project that need the same from a worker. If no worker can run its
// first task, none can run the others. So the leader reads only the heads of the queues, however long
// they are.
namespace zkp::network::task {

using QueueId = std::tuple<ProjectId, CircuitId, std::uint64_t>;
inline QueueId queue_of(const Task& task) {
  return {task.project, task.statement.circuit, task.memory_floor_bytes};
}

// Within a project, the task with the lowest place is first.
inline std::pair<std::int64_t, TaskId> place_of(const Task& task) {
  return {queue_rank(task.created_at, task.priority), task.id};
}

// The least memory of a worker for a task: see QueuedTask::memory_bytes and Task::memory_floor_bytes.
inline std::uint64_t least_memory_bytes(std::uint64_t predicted_bytes, std::uint64_t floor_bytes) {
  return std::max(predicted_bytes, floor_bytes == 0 ? 0 : floor_bytes + 1);
}

// How much of the workers a project gets.
struct Allowance {
  std::uint64_t weight = 1;      // busy projects get slot time in proportion to it
  std::uint64_t most_slots = 0;  // at the same time; 0: no limit
  friend bool operator==(const Allowance&, const Allowance&) = default;
};

// A task at the head of its queue, with what the leader must know about its circuit and its project.
struct QueuedTask {
  Task task;
  bool has_key = true;  // else the task cannot be proved yet
  std::string key_digest;
  std::uint64_t memory_bytes = 0;  // predicted peak of a proof
  Allowance allowance;
  std::string proof_system = statement::kGroth16;
};

}  // namespace zkp::network::task
