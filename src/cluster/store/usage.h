#pragma once

#include <chrono>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/time.h"
#include "cluster/task/transitions.h"
#include "statement/statement.h"

// What projects have used, and how much work is waiting. A task is counted once, for the day on
// which it ends. The counts outlive tasks and circuits.
namespace zkp::cluster::store {

using Day = std::chrono::sys_days;  // Days are in UTC.
inline Day day_of(base::Time time) { return std::chrono::floor<std::chrono::days>(time); }

struct Usage {
  // The numbers of tasks by their final state.
  std::uint64_t proofs = 0, failed = 0, cancelled = 0;
  // The worker time of all their attempts.
  std::uint64_t worker_ms = 0;
  std::uint64_t input_bytes = 0;

  void add(const Usage& more);
  friend bool operator==(const Usage&, const Usage&) = default;
};
// Returns what a task adds to the usage. An attempt counts from its start to its end. One without a
// recorded start counts only if it made the proof, and then from its assignment. One that its
// worker has declined does not count.
// REQUIRES: the task has ended.
Usage usage_of(const task::TaskRecord& record);

// The key by which the rows of a UsagePage are sorted.
struct UsageKey {
  Day day{};
  std::string circuit;  // The result of CircuitId::to_string().
  friend auto operator<=>(const UsageKey&, const UsageKey&) = default;
};
struct UsageFilter {
  statement::ProjectId project;
  Day first{}, last{};
  // If this is false, each circuit has only one row, with the day `first`.
  bool by_day = true;
  // The key of the last row of the previous page.
  UsageKey after = {};
  std::size_t limit = std::numeric_limits<std::int32_t>::max();
};
struct UsagePage {
  std::vector<std::pair<UsageKey, Usage>> rows;
  // False while the store has many tasks left to count, as after an upgrade.
  bool is_complete = true;
};

struct ProjectsUsage {
  std::map<statement::ProjectId, Usage> projects;
  bool is_complete = true;  // It has the same meaning as in a UsagePage.
};

// A project's usage over all days, and over all versions or shapes of a circuit.
struct UsageTotal {
  statement::ProjectId project;
  std::string circuit_type;
  Usage usage;
  friend bool operator==(const UsageTotal&, const UsageTotal&) = default;
};

// The files of a registered circuit, and how long the network has kept them.
struct Holding {
  statement::RegisteredCircuit circuit;
  // The digests of the files. A deleted circuit has none.
  std::set<std::string> files;
  base::Time created_at{};
  std::optional<base::Time> deleted_at;
  // The size that the files had at the deletion.
  std::uint64_t deleted_bytes = 0;
  friend bool operator==(const Holding&, const Holding&) = default;
};

// The unfinished tasks that need the same memory, and the time that they will take. The time is
// predicted from the usage of their circuits or, for a circuit without any, from its constraints.
struct Backlog {
  std::uint64_t memory_bytes = 0;  // The minimum memory of a worker that can run these tasks.
  std::uint64_t tasks = 0;
  double slot_seconds = 0;  // The time that one slot needs for all of them; never 0.
};
// A group of unfinished tasks with the same circuit and the same Task::memory_floor_bytes.
struct UnfinishedTasks {
  std::uint64_t count = 0, memory_floor_bytes = 0;
  // These describe the circuit. `proofs` and `worker_ms` are sums over all days and all projects.
  std::uint64_t memory_bytes = 0, constraint_count = 0, proofs = 0, worker_ms = 0;
  std::string proof_system;
};
// Groups the tasks by the memory that they need, smallest first.
std::vector<Backlog> backlog_of(const std::vector<UnfinishedTasks>& unfinished);

}  // namespace zkp::cluster::store
