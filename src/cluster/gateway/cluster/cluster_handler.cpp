#include "cluster/gateway/cluster/cluster_handler.h"

#include <algorithm>
#include <cmath>

#include "cluster/gateway/requests/caller.h"
#include "cluster/gateway/requests/replies.h"
#include "cluster/gateway/tasks/task_json.h"
#include "io/certificates/x509.h"

namespace zkp::cluster::gateway {
namespace {

using nlohmann::ordered_json;

constexpr std::size_t kMaxCircuits = 1000;

ordered_json coordinators_json(const ClusterState& cluster) {
  ordered_json json = ordered_json::array();
  for (const auto& node : cluster.coordinators) {
    json.push_back({{"id", node.id},
                    {"address", node.address},
                    {"role", name_of(node.role)},
                    {"problem", node.problem.value_or("")}});
    if (node.version) json.back()["version"] = *node.version;
  }
  return json;
}

ordered_json vitals_json(const ClusterState::Vitals& vitals) {
  ordered_json json{{"condition", name_of(vitals.condition)},
                    {"disk_delay_ms", vitals.disk_delay.count()},
                    {"attempts",
                     {{"completed", vitals.completed},
                      {"failed", vitals.failed},
                      {"declined", vitals.declined},
                      {"stalled", vitals.stalled}}},
                    {"recent_faults", vitals.faults},
                    {"keys_in_memory", vitals.keys_in_memory},
                    {"last_heard_at", base::to_rfc3339(vitals.last_heard)}};
  if (vitals.relative_speed)
    json["relative_speed"] = std::ceil(*vitals.relative_speed * 1000) / 1000;
  return json;
}

ordered_json capacity_json(const ClusterState& cluster) {
  std::uint64_t total = 0, used = 0;
  for (const auto& worker : cluster.workers) {
    if (worker.state != WorkerState::active) continue;
    total += worker.slots;
    used += worker.used_slots;
  }
  return {{"total", total}, {"used", used}, {"available", total - std::min(used, total)}};
}

ordered_json problems_json(const NetworkState& state) {
  ordered_json json = ordered_json::array();
  for (const Problem& problem : find_problems(state)) {
    json.push_back({{"code", problem.code},
                    {"severity", name_of(problem.severity)},
                    {"message", problem.message},
                    {"advice", problem.advice}});
    if (!problem.workers.empty()) json.back()["workers"] = problem.workers;
  }
  return json;
}

// Returns how far ahead a clock is that showed `time` at some moment between `before` and `after`.
// Returns 0 if the clock may be right.
base::Duration clock_offset(base::Time time, base::Time before, base::Time after) {
  return time < before ? time - before : std::max(time - after, base::Duration(0));
}

std::optional<ClusterState::Certificate> read_certificate(
    const std::optional<std::filesystem::path>& file) {
  if (!file) return std::nullopt;
  const auto expires = io::certificates::expiry_of(*file);
  if (!expires.ok()) return std::nullopt;  // The server has logged the error.
  return ClusterState::Certificate{"this gateway for HTTPS", *expires};
}

}  // namespace

ordered_json workers_json(const ClusterState& cluster) {
  ordered_json json = ordered_json::array();
  for (const auto& worker : cluster.workers) {
    json.push_back({{"id", worker.id},
                    {"state", name_of(worker.state)},
                    {"slots", worker.slots},
                    {"used", worker.used_slots},
                    {"version", worker.version.value_or("")},
                    {"kernels", worker.kernels},
                    {"memory_bytes", worker.memory_bytes},
                    {"proof_systems", worker.proof_systems}});
    if (worker.quarantine_reason) json.back()["reason"] = *worker.quarantine_reason;
    if (worker.vitals) json.back().update(vitals_json(*worker.vitals));
  }
  return json;
}

ClusterHandler::Reply ClusterHandler::get(const http::Request& request,
                                          std::chrono::steady_clock::time_point arrived) {
  const statement::ProjectId& project = project_of(request);
  std::unique_lock lock(mutex_);
  Answer& answer = answers_[project];
  lock.unlock();
  if (!answer.reply || answer.begun_at < arrived) {
    answer.begun_at = std::chrono::steady_clock::now();
    answer.reply = read(project);
  }
  return *answer.reply;
}

ClusterHandler::Reply ClusterHandler::read(const statement::ProjectId& project) {
  ZKP_TRY(const NetworkState state, read_state(project));
  const ClusterState& cluster = state.cluster;
  return json_reply(200, {{"leader_id", cluster.leader ? cluster.leader->id : ""},
                          {"term", cluster.term},
                          {"problems", problems_json(state)},
                          {"coordinators", coordinators_json(cluster)},
                          {"workers", workers_json(cluster)},
                          {"capacity", capacity_json(cluster)},
                          {"queue_depth", state.tasks.pending},
                          {"tasks", counts_json(state.tasks)}});
}

base::Result<NetworkState> ClusterHandler::read_state(const statement::ProjectId& project) {
  NetworkState state{.max_pending = options_.max_pending,
                     .has_pools = options_.has_pools,
                     .is_open = options_.is_open,
                     .store_problem = deps_.submissions.store_problem(),
                     .gateway_version = options_.version,
                     .https_certificate = read_certificate(options_.https_certificate)};
  const auto now = [] { return base::SystemClock().now(); };
  base::Time before = now();
  state.cluster = deps_.cluster.cluster();
  for (const auto& node : state.cluster.coordinators) {
    if (node.time) state.clocks.push_back({node.id, clock_offset(*node.time, before, now())});
  }
  before = now();
  ZKP_TRY(const auto reading, deps_.store.clock().read());
  state.now = now();
  state.clocks.push_back({"the database", clock_offset(reading.database_time, before, state.now)});
  const base::Time network_time = deps_.clock.now();
  state.network_ahead = network_time - state.now;

  ZKP_TRY(state.tasks, deps_.store.tasks().counts());
  ZKP_TRY(const auto heads, deps_.store.tasks().queue_heads(1, network_time));
  for (const auto& head : heads) {
    std::uint64_t& wanted = state.wanted_memory_bytes[head.proof_system];
    wanted =
        std::max(wanted, task::min_memory_bytes(head.memory_bytes, head.task.memory_floor_bytes));
  }
  // This call may write, so it can fail even though the database can be read.
  const auto restored_at = deps_.store.restored_at();
  if (restored_at.ok()) state.restored_at = *restored_at;
  if (!restored_at.ok()) state.store_problem = store_problem_of(restored_at.error());
  ZKP_TRY(state.problems_of_webhooks, deps_.webhooks.problems_of(project));
  // Only one version of each name is checked, because a replaced version is not a problem.
  ZKP_TRY(state.failed_circuits_of_project, deps_.store.circuits().registered_circuits(
                                                {.project = project, .name = ""}, kMaxCircuits));
  std::erase_if(state.failed_circuits_of_project,
                [](const store::Circuit& circuit) { return circuit.failure.empty(); });
  return state;
}

}  // namespace zkp::cluster::gateway
