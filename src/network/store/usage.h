#pragma once

#include <chrono>
#include <cstdint>
#include <limits>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/time.h"
#include "network/task/transitions.h"
#include "statement/statement.h"

// What projects have used, and how much work waits. A task is counted once, for the day on which it
// ends. The counts outlive tasks and circuits.
namespace zkp::network::store {

using Day = std::chrono::sys_days;  // in UTC
inline Day day_of(base::Time time) { return std::chrono::floor<std::chrono::days>(time); }

struct Usage {
  std::uint64_t proofs = 0, failed = 0, cancelled = 0;  // tasks
  std::uint64_t worker_ms = 0;                          // of all their attempts
  std::uint64_t input_bytes = 0;

  void add(const Usage& more);
  friend bool operator==(const Usage&, const Usage&) = default;
};
// From the start of each attempt to its end. An attempt without a recorded start counts only if it
// made the proof, and then from its assignment. An attempt that its worker has declined does not count.
base::Duration worker_time(const std::vector<task::AttemptRecord>& attempts);
// REQUIRES: the task has ended.
Usage usage_of(const task::TaskRecord& record);

// Rows are in this order.
struct UsageKey {
  Day day{};
  std::string circuit;  // CircuitId::to_string()
  friend auto operator<=>(const UsageKey&, const UsageKey&) = default;
};
struct UsageFilter {
  statement::ProjectId project;
  Day first{}, last{};
  bool by_day = true;   // false: one row for each circuit, with the day `first`
  UsageKey after = {};  // the last row of the previous page
  std::size_t limit = std::numeric_limits<std::int32_t>::max();
};
struct UsagePage {
  std::vector<std::pair<UsageKey, Usage>> rows;
  // False while the store has many tasks left to count, as after an upgrade.
  bool is_complete = true;
};

// Of all days, and of all versions or sizes of a circuit.
struct UsageTotal {
  statement::ProjectId project;
  std::string circuit_type;
  Usage usage;
  friend bool operator==(const UsageTotal&, const UsageTotal&) = default;
};

// The files of a registered circuit, and how long the network has kept them.
struct Holding {
  statement::RegisteredCircuit circuit;
  std::set<std::string> files;  // digests; none after the deletion
  base::Time created_at{};
  std::optional<base::Time> deleted_at;
  std::uint64_t deleted_bytes = 0;  // see Deletion::versions
  friend bool operator==(const Holding&, const Holding&) = default;
};

// The unfinished tasks (pending and in flight) that need the same memory, and the time that they will
// take, from the usage of their circuit; estimated from its constraints if there is none.
struct Backlog {
  std::uint64_t memory_bytes = 0;  // see task::min_memory_bytes()
  std::uint64_t tasks = 0;
  double slot_seconds = 0;  // more than 0
};
// Unfinished tasks with the same circuit and memory floor, as drivers find them.
struct UnfinishedTasks {
  std::uint64_t count = 0, memory_floor_bytes = 0;
  // Of the circuit. Its usage is that of all days and projects.
  std::uint64_t memory_bytes = 0, constraint_count = 0, proofs = 0, worker_ms = 0;
  std::string proof_system;
};
// Smallest memory first.
std::vector<Backlog> backlog_of(const std::vector<UnfinishedTasks>& unfinished);

}  // namespace zkp::network::store
