#include "cluster/coordinator/cluster_state.h"

#include <algorithm>

namespace zkp::cluster::coordinator {
namespace {

using scheduler::Health;

std::size_t& count_of(KnownCluster::Workers& counts, Health health) {
  switch (health) {
    case Health::active:
      return counts.active;
    case Health::suspect:
      return counts.suspect;
    case Health::draining:
      return counts.draining;
    case Health::quarantined:
      return counts.quarantined;
    case Health::dead:
      return counts.dead;
  }
  ZKP_ASSERT(false);
}

v1::WorkerVitals write_vitals(const scheduler::WorkerView& view) {
  v1::WorkerVitals vitals;
  vitals.set_condition(name_of(view.condition));
  vitals.set_relative_speed(view.relative_speed.value_or(0));
  vitals.set_disk_delay_ms(static_cast<std::uint64_t>(view.disk_delay.count()));
  vitals.set_completed(view.counts.completed);
  vitals.set_failed(view.counts.failed);
  vitals.set_declined(view.counts.declined);
  vitals.set_stalled(view.counts.stalled);
  vitals.set_faults(view.faults);
  vitals.set_keys_in_memory(view.loaded_keys);
  vitals.set_last_heard_unix_ms(base::to_unix_ms(view.last_heard));
  return vitals;
}

}  // namespace

KnownCluster describe_cluster(const consensus::Consensus& consensus, std::string problem,
                              const scheduler::Scheduler* scheduler) {
  KnownCluster state{
      .raft = consensus.state(), .problem = std::move(problem), .agreement = consensus.agreement()};
  const bool leads = state.raft.role == consensus::Role::leader;
  if (leads && scheduler == nullptr && state.problem.empty()) {
    state.problem = "it has yet to take over";
  }
  if (scheduler == nullptr) {
    for (const auto& [id, record] : state.agreement->workers) {
      state.worker_counts.total += 1;
      if (record.quarantined) {
        state.worker_counts.quarantined += 1;
      } else if (record.draining) {
        state.worker_counts.draining += 1;
      }
    }
    return state;
  }
  state.scheduler = scheduler->counters();
  state.workers = scheduler->workers();
  for (const auto& worker : state.workers) {
    state.worker_counts.total += 1;
    count_of(state.worker_counts, worker.health) += 1;
    if (worker.health == Health::dead) continue;
    state.capacity.total += worker.slots;
    state.capacity.used += worker.used;
    if (worker.health == Health::active) {
      state.capacity.available += worker.slots - std::min(worker.slots, worker.used);
    }
  }
  return state;
}

v1::ClusterDescription write_description(const KnownCluster& state) {
  v1::ClusterDescription description;
  description.set_coordinator_id(state.raft.node_id);
  description.set_role(name_of(state.raft.role));
  description.set_term(state.raft.term);
  description.set_leader_id(state.raft.leader_id);
  description.set_problem(state.problem);
  description.set_problem_is_of_raft(state.problem_is_of_raft);
  description.set_without_vote(!state.raft.voter);
  for (const consensus::Member& member : state.agreement->members) {
    v1::CoordinatorAddress& coordinator = *description.add_coordinators();
    coordinator.set_id(member.id);
    coordinator.set_raft_address(member.raft_address);
    coordinator.set_worker_address(member.worker_address);
    coordinator.set_http_address(member.http_address);
    coordinator.set_voter(member.voter);
  }
  std::map<std::string, v1::WorkerDescription> workers;
  for (const auto& [id, record] : state.agreement->workers) {
    v1::WorkerDescription& worker = workers[id];
    worker.set_draining(record.draining);
    worker.set_quarantined(record.quarantined);
    worker.set_reason(record.reason);
  }
  for (const scheduler::WorkerView& view : state.workers) {
    v1::WorkerDescription& worker = workers[view.id.value];
    worker.set_draining(view.draining);
    worker.set_version(view.version);
    worker.set_kernels(view.kernels);
    worker.set_state(name_of(view.health));
    worker.set_slots(view.slots);
    worker.set_used(view.used);
    worker.set_memory_bytes(view.memory_bytes);
    *worker.mutable_vitals() = write_vitals(view);
    for (const std::string& system : view.proof_systems) worker.add_proof_systems(system);
  }
  for (auto& [id, worker] : workers) {
    worker.set_id(id);
    *description.add_workers() = std::move(worker);
  }
  return description;
}

task::WorkerRecord write_record(task::WorkerRecord record) {
  record.reason = record.reason.substr(0, consensus::kMaxReasonBytes);
  return record;
}

scheduler::WorkerRecords read_records(const consensus::Agreement& agreement) {
  scheduler::WorkerRecords records;
  for (const auto& [id, record] : agreement.workers) records[{id}] = record;
  return records;
}

std::vector<consensus::Command> commands_to_sync(const consensus::Agreement& agreement,
                                                 const scheduler::WorkerRecords& records) {
  std::vector<consensus::Command> changes;
  for (const auto& [id, record] : records) {
    const auto known = agreement.workers.find(id.value);
    if (known != agreement.workers.end() && known->second == write_record(record)) continue;
    changes.push_back({id.value, write_record(record)});
  }
  for (const auto& [id, record] : agreement.workers) {
    if (!records.contains({id})) changes.push_back({id, std::nullopt});
  }
  return changes;
}

}  // namespace zkp::cluster::coordinator
