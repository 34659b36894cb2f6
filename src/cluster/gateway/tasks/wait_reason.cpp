#include "cluster/gateway/tasks/wait_reason.h"

#include <fmt/format.h>

#include "cluster/gateway/lookup/problems.h"

namespace zkp::cluster::gateway {

// While one request waits for the coordinators, the others use what was read before.
std::shared_ptr<const WaitReasons::Network> WaitReasons::current() {
  std::unique_lock lock(mutex_);
  const bool is_recent =
      network_ && std::chrono::abs(clock_.now() - network_->read_at) < std::chrono::seconds(1);
  if (is_recent || std::exchange(is_reading_, true)) return network_;
  lock.unlock();
  auto allowances = store_.accounts().allowances();
  std::shared_ptr<const Network> read;
  if (allowances.ok()) {
    read = std::make_shared<Network>(
        Network{cluster_.cluster(), *std::move(allowances), clock_.now()});
  }
  lock.lock();
  is_reading_ = false;
  return network_ = read;
}

std::optional<WaitReason> WaitReasons::find(const task::Task& task,
                                            const std::vector<task::AttemptRecord>& history) {
  if (task.status != task::Status::pending) return std::nullopt;
  const auto known = current();
  const auto circuit = store_.circuits().find_circuit(task.statement.circuit);
  if (known == nullptr || !circuit.ok()) return std::nullopt;

  if (!known->cluster.leader || known->cluster.leader->problem) {
    return WaitReason{"no_leader", "no coordinator assigns tasks at present"};
  }
  if (!has_worker(known->cluster))
    return WaitReason{"no_worker", "no worker takes tasks at present"};
  const bool was_declined =
      !history.empty() && history.back().outcome == name_of(task::FailureCode::declined);
  if (was_declined || !circuit->ready) {
    auto problem = storage_problem_of(known->cluster, task, *circuit);
    if (problem) return WaitReason{"storage_unable", *std::move(problem)};
  }
  if (!circuit->ready) return WaitReason{"no_key", "a worker must make the circuit's key first"};
  const std::string& system = circuit->proof_system;
  const auto* largest = largest_worker(known->cluster, system);
  if (largest == nullptr) {
    return WaitReason{
        "needs_proof_system",
        fmt::format("the proof needs a worker that knows {}; none does at present", system)};
  }
  const std::uint64_t max = largest->memory_bytes;
  const std::uint64_t min = task::min_memory_bytes(circuit->memory_bytes, task.memory_floor_bytes);
  if (min > max) {
    return WaitReason{
        "needs_more_memory",
        fmt::format("the proof needs a worker with {}{} of memory; the largest has {}",
                    min > circuit->memory_bytes ? "more than " : "",
                    size_text(std::max(circuit->memory_bytes, task.memory_floor_bytes)),
                    size_text(max))};
  }
  if (was_declined) {
    return WaitReason{
        "declined",
        fmt::format("{} has stalled, or lacks a key, disk space or object storage for it",
                    task.worker.value)};
  }
  if (!history.empty() && task.not_before > clock_.now()) {
    return WaitReason{"retry", "the next attempt begins at " + base::to_rfc3339(task.not_before)};
  }
  const auto allowance = known->allowances.find(task.project);
  if (allowance == known->allowances.end() || allowance->second.max_slots == 0) {
    return WaitReason{"queued", "it waits for its turn"};
  }
  return WaitReason{"queued",
                    fmt::format("it waits for its turn. The project's limit of slots is {}",
                                allowance->second.max_slots)};
}

}  // namespace zkp::cluster::gateway
