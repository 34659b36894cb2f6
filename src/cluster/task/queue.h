#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "cluster/task/task.h"
#include "statement/proof_systems.h"

// A queue consists of the pending tasks of one project that have the same requirements for a
// worker. If no worker can run the first task of a queue, no worker can run the others. The leader
// therefore reads only the heads of the queues, however long the queues are.
namespace zkp::cluster::task {

// The project, the circuit and the memory_floor_bytes that the tasks of a queue have in common.
using QueueId = std::tuple<ProjectId, CircuitId, std::uint64_t>;
inline QueueId queue_of(const Task& task) {
  return {task.project, task.statement.circuit, task.memory_floor_bytes};
}

// Returns the task's sort key. Within a project, the task with the lowest key runs first.
inline std::pair<std::int64_t, TaskId> place_of(const Task& task) {
  return {queue_rank(task.created_at, task.priority), task.id};
}

// Returns the minimum memory of a worker that can run a task. It needs the proof's predicted peak,
// and more than `floor_bytes`, the memory of a worker on which the task has run out of memory.
inline std::uint64_t min_memory_bytes(std::uint64_t predicted_bytes, std::uint64_t floor_bytes) {
  return std::max(predicted_bytes, floor_bytes == 0 ? 0 : floor_bytes + 1);
}

// Returns the memory that a worker needs for a task's inputs, in addition to the memory for the
// proof. The worker holds the inputs encrypted, decrypted and parsed. An upload is not counted: the
// task does not know its size, but its circuit limits that size.
inline std::uint64_t memory_for_inputs(const Task& task) {
  constexpr std::uint64_t kPerJsonByte = 32, kPerWitnessByte = 3;
  const bool is_json = task.statement.inputs == statement::InputKind::signals;
  return task.input_bytes * (is_json ? kPerJsonByte : kPerWitnessByte);
}

// Maps each proof system that some worker supports to the memory of the largest such worker.
using Abilities = std::map<std::string, std::uint64_t, std::less<>>;

inline bool can_run(const Abilities& abilities, std::string_view proof_system,
                    std::uint64_t memory_bytes) {
  const auto largest = abilities.find(proof_system);
  return largest != abilities.end() && largest->second >= memory_bytes;
}

// A project's quota of the workers' slots. A slot runs one task at a time.
struct Allowance {
  // Busy projects get slot time in proportion to their weights.
  std::uint64_t weight = 1;
  // The maximum number of slots in use at the same time, or 0 for no limit.
  std::uint64_t max_slots = 0;
  friend bool operator==(const Allowance&, const Allowance&) = default;
};

// Names some projects, directly or by one of their pending tasks.
struct SomeProjects {
  std::set<ProjectId> names;
  std::vector<TaskId> of_tasks;

  [[nodiscard]] std::size_t size() const { return names.size() + of_tasks.size(); }
};

// A task at the head of its queue, with what the leader must know of its circuit and project.
struct QueuedTask {
  Task task;
  bool has_key = true;  // Whether the circuit has a proving key. If not, the task must wait.
  std::string key_digest;
  // The predicted peak memory of one proof.
  std::uint64_t memory_bytes = 0;
  Allowance allowance;
  std::string proof_system = statement::kGroth16;
  // Whether the project has so many queues that only its first tasks were read, from any queue.
  bool is_partial = false;
};

}  // namespace zkp::cluster::task
