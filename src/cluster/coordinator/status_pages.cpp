#include "cluster/coordinator/status_pages.h"

#include <nlohmann/json.hpp>

namespace zkp::cluster::coordinator {
namespace {

using base::Error;

base::Result<std::string> ready_json(const Coordinator& coordinator, store::Store& store) {
  ZKP_CHECK(store.check());
  const KnownCluster state = coordinator.cluster();
  const std::string& leader = state.raft.leader_id;
  if (state.raft.is_caught_up_voter()) {
    return nlohmann::ordered_json{{"status", "ready"}, {"leader_id", leader}}.dump();
  }
  if (state.problem_is_of_raft) return Error{base::ErrorCode::unavailable, state.problem};
  return Error{base::ErrorCode::unavailable, leader.empty()
                                                 ? "no coordinator leads at present"
                                                 : "it has not caught up with the leader"};
}

// Each worker has one series, so that an alert can name it, unless it has left on purpose. An
// unreliable worker keeps its series while it is away, so that each return does not end its alert.
void add_conditions(const KnownCluster& state, status::Metrics& metrics) {
  metrics.add(
      "zkp_worker_condition",
      "1 for each worker's condition: healthy, slow, declining, stalled, unreliable or lost",
      status::Metrics::Type::Gauge);
  for (const auto& worker : state.workers) {
    const bool is_dead = worker.health == scheduler::Health::dead;
    if (is_dead && worker.draining) continue;
    const bool is_lost = is_dead && worker.condition != scheduler::Condition::unreliable;
    metrics.value(1, {{"worker", worker.id.value},
                      {"condition", is_lost ? "lost" : name_of(worker.condition)}});
  }
}

}  // namespace

std::string health_json(const KnownCluster& state, const std::string& version) {
  const auto& workers = state.worker_counts;
  return nlohmann::ordered_json{{"status", "healthy"},
                                {"coordinator_id", state.raft.node_id},
                                {"version", version},
                                {"able_to_act", state.problem.empty()},
                                {"problem", state.problem},
                                {"raft",
                                 {{"state", name_of(state.raft.role)},
                                  {"is_leader", state.raft.role == consensus::Role::leader},
                                  {"leader_id", state.raft.leader_id},
                                  {"leader_address", state.raft.leader_address},
                                  {"node_id", state.raft.node_id},
                                  {"term", state.raft.term},
                                  {"commit_index", state.raft.commit_index},
                                  {"applied_index", state.raft.applied_index}}},
                                {"workers",
                                 {{"total", workers.total},
                                  {"active", workers.active},
                                  {"suspect", workers.suspect},
                                  {"draining", workers.draining},
                                  {"quarantined", workers.quarantined},
                                  {"dead", workers.dead}}},
                                {"capacity",
                                 {{"total", state.capacity.total},
                                  {"used", state.capacity.used},
                                  {"available", state.capacity.available}}},
                                {"scheduler",
                                 {{"tasks_assigned", state.scheduler.tasks_assigned},
                                  {"assignments_failed", state.scheduler.assignments_failed},
                                  {"poll_cycles", state.scheduler.poll_cycles},
                                  {"queue_depth", state.scheduler.queue_depth}}}}
      .dump();
}

status::Metrics metrics_of(const KnownCluster& state) {
  const auto& workers = state.worker_counts;
  using Type = status::Metrics::Type;
  status::Metrics metrics;
  metrics.add("zkp_raft_is_leader", "1 where this coordinator leads", Type::Gauge);
  metrics.value(state.raft.role == consensus::Role::leader ? 1 : 0);
  metrics.add("zkp_raft_is_voter", "1 if this coordinator votes, and has caught up with a leader",
              Type::Gauge);
  metrics.value(state.raft.is_caught_up_voter() ? 1 : 0);
  // Alerts treat the value 0 as a failure of the database, so problems of Raft do not count.
  metrics.add("zkp_able_to_act", "1 if the store lets this coordinator act as the leader",
              Type::Gauge);
  metrics.value(state.problem.empty() || state.problem_is_of_raft ? 1 : 0);
  metrics.add("zkp_raft_term", "Raft's present term", Type::Gauge);
  metrics.value(state.raft.term);
  metrics.add("zkp_raft_commit_index", "Last entry that is committed", Type::Gauge);
  metrics.value(state.raft.commit_index);
  metrics.add("zkp_raft_applied_index", "Last entry that is applied", Type::Gauge);
  metrics.value(state.raft.applied_index);
  metrics.add("zkp_workers", "Workers by state; the leader's are complete", Type::Gauge);
  metrics.value(workers.active, {{"state", "active"}});
  metrics.value(workers.suspect, {{"state", "suspect"}});
  metrics.value(workers.draining, {{"state", "draining"}});
  metrics.value(workers.quarantined, {{"state", "quarantined"}});
  metrics.value(workers.dead, {{"state", "dead"}});
  add_conditions(state, metrics);
  metrics.add("zkp_slots", "Slots of workers that are there", Type::Gauge);
  metrics.value(state.capacity.total, {{"state", "total"}});
  metrics.value(state.capacity.used, {{"state", "used"}});
  metrics.value(state.capacity.available, {{"state", "available"}});
  metrics.add("zkp_scheduler_queue_depth", "Pending tasks, as of the last poll", Type::Gauge);
  metrics.value(state.scheduler.queue_depth);
  metrics.add("zkp_scheduler_oldest_pending_seconds",
              "Age of the oldest pending task, as of the last poll", Type::Gauge);
  metrics.value(std::chrono::duration<double>(state.scheduler.oldest_pending_age).count());
  metrics.add("zkp_store_retries_total", "Calls of the store that were repeated", Type::Counter);
  metrics.value(state.store_retries);
  metrics.add("zkp_scheduler_tasks_assigned_total", "Attempts given to workers in this leadership",
              Type::Counter);
  metrics.value(state.scheduler.tasks_assigned);
  metrics.add("zkp_scheduler_assignments_failed_total",
              "Attempts that ended without a result in this leadership", Type::Counter);
  metrics.value(state.scheduler.assignments_failed);
  metrics.add("zkp_scheduler_poll_cycles_total", "Polls of the store in this leadership",
              Type::Counter);
  metrics.value(state.scheduler.poll_cycles);
  metrics.add("zkp_proofs_waiting", "Proofs that are being verified, or wait for it", Type::Gauge);
  metrics.value(state.proofs.waiting);
  metrics.add("zkp_proofs_verified_total", "Proofs that were verified, valid or not",
              Type::Counter);
  metrics.value(state.proofs.verified);
  metrics.add("zkp_proof_batches_total", "Batches in which they were verified", Type::Counter);
  metrics.value(state.proofs.batches);
  metrics.add(state.measured);
  return metrics;
}

status::StatusPages status_pages(const Coordinator& coordinator, store::Store& store,
                                 const status::Process& process) {
  return {
      .health = [&coordinator,
                 version = process.version] { return health_json(coordinator.cluster(), version); },
      .ready = [&coordinator, &store] { return ready_json(coordinator, store); },
      .metrics =
          [&coordinator, process] {
            status::Metrics metrics = metrics_of(coordinator.cluster());
            metrics.add(process_metrics(process).families());
            return metrics.text();
          }};
}

}  // namespace zkp::cluster::coordinator
