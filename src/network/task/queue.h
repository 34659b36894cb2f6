#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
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
inline std::uint64_t min_memory_bytes(std::uint64_t predicted_bytes, std::uint64_t floor_bytes) {
  return std::max(predicted_bytes, floor_bytes == 0 ? 0 : floor_bytes + 1);
}

// The memory that a worker needs for a task's inputs, beside that of the proof. It holds them encrypted,
// decrypted and parsed. The size of an upload is not in the task, but it is limited by its circuit.
inline std::uint64_t memory_for_inputs(const Task& task) {
  constexpr std::uint64_t kPerJsonByte = 32, kPerWitnessByte = 3;
  const bool is_json = task.statement.inputs == statement::InputKind::signals;
  return task.input_bytes * (is_json ? kPerJsonByte : kPerWitnessByte);
}

// For each proof system that a worker knows, the memory of the largest such worker.
using Abilities = std::map<std::string, std::uint64_t, std::less<>>;

inline bool can_run(const Abilities& abilities, std::string_view proof_system,
                    std::uint64_t memory_bytes) {
  const auto largest = abilities.find(proof_system);
  return largest != abilities.end() && largest->second >= memory_bytes;
}

// How much of the workers a project gets.
struct Allowance {
  std::uint64_t weight = 1;     // busy projects get slot time in proportion to it
  std::uint64_t max_slots = 0;  // at the same time; 0: no limit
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
  // The project has very many queues, so only its first tasks were read, whatever their queues are.
  bool is_partial = false;
};

}  // namespace zkp::network::task
