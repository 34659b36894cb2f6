#include "cluster/store/usage.h"

#include <algorithm>
#include <map>

#include "cluster/task/queue.h"
#include "statement/proof_systems.h"

namespace zkp::cluster::store {
namespace {

double seconds_per_task(const UnfinishedTasks& tasks) {
  if (tasks.proofs > 0) {
    const double ms = static_cast<double>(tasks.worker_ms) / static_cast<double>(tasks.proofs);
    return std::max(ms, 1.0) / 1000;
  }
  // Until the first proof, rough figures for two cores (docs/PERFORMANCE.md) give an estimate.
  constexpr double kMinSeconds = 0.1;
  const std::string_view protocol = statement::protocol_of(tasks.proof_system);
  const double factor_of_curve = protocol == tasks.proof_system ? 1 : 2;
  const double seconds_per_constraint =
      factor_of_curve * (protocol == statement::kGroth16 ? 1e-5 : 1e-4);
  return kMinSeconds + seconds_per_constraint * static_cast<double>(tasks.constraint_count);
}

base::Duration worker_time(const std::vector<task::AttemptRecord>& attempts) {
  base::Duration sum{0};
  for (const task::AttemptRecord& attempt : attempts) {
    const bool made_proof = attempt.outcome == name_of(task::Status::completed);
    if (!attempt.ended_at || (!attempt.started_at && !made_proof)) continue;
    if (attempt.outcome == name_of(task::FailureCode::declined)) continue;
    const base::Time start = attempt.started_at.value_or(attempt.assigned_at);
    // The difference can be negative, because the clocks of leaders can differ.
    sum += std::max(base::Duration(0), *attempt.ended_at - start);
  }
  return sum;
}

}  // namespace

void Usage::add(const Usage& more) {
  proofs += more.proofs;
  failed += more.failed;
  cancelled += more.cancelled;
  worker_ms += more.worker_ms;
  input_bytes += more.input_bytes;
}

Usage usage_of(const task::TaskRecord& record) {
  const task::Status status = record.task.status;
  return {.proofs = status == task::Status::completed ? 1U : 0U,
          .failed = status == task::Status::failed ? 1U : 0U,
          .cancelled = status == task::Status::cancelled ? 1U : 0U,
          .worker_ms = static_cast<std::uint64_t>(worker_time(record.attempts).count()),
          .input_bytes = record.task.input_bytes};
}

std::vector<Backlog> backlog_of(const std::vector<UnfinishedTasks>& unfinished) {
  std::map<std::uint64_t, Backlog> by_memory;
  for (const UnfinishedTasks& tasks : unfinished) {
    const auto bytes = task::min_memory_bytes(tasks.memory_bytes, tasks.memory_floor_bytes);
    Backlog& backlog = by_memory[bytes];
    backlog.memory_bytes = bytes;
    backlog.tasks += tasks.count;
    backlog.slot_seconds += static_cast<double>(tasks.count) * seconds_per_task(tasks);
  }
  std::vector<Backlog> all;
  all.reserve(by_memory.size());
  for (const auto& [bytes, backlog] : by_memory) all.push_back(backlog);
  return all;
}

}  // namespace zkp::cluster::store
