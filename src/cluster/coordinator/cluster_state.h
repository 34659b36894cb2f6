#pragma once

#include "cluster/consensus/consensus.h"
#include "cluster/coordinator/scheduler/scheduler.h"
#include "cluster/proofs/checker.h"
#include "cluster/rpc/administration.h"
#include "cluster/status/metrics.h"

// Describes the cluster for status pages and operators, and converts the records of workers.
namespace zkp::cluster::coordinator {

// What this coordinator knows about the cluster. Only the leader knows the capacity, the counters
// and the health of workers. Followers only know the records that Raft replicates (`agreement`).
struct KnownCluster {
  consensus::State raft;
  // The reason why this coordinator cannot act as the leader, or an empty string if it can.
  std::string problem;
  bool problem_is_of_raft = false;  // The problem is about Raft, and not about the store.
  std::shared_ptr<const consensus::Agreement> agreement;
  struct Workers {
    std::size_t total = 0, active = 0, suspect = 0, draining = 0, quarantined = 0, dead = 0;
  } worker_counts;
  struct Capacity {
    std::size_t total = 0, used = 0, available = 0;  // The numbers of slots on live workers.
  } capacity;
  scheduler::Counters scheduler;
  proofs::Checker::Counts proofs;
  std::uint64_t store_retries = 0;  // The number of retries since the process started.
  // The latencies of the store and of task stages, and the outcomes of tasks, in this process.
  status::Metrics::Families measured;
  std::vector<scheduler::WorkerView> workers;  // Only the leader fills this list.
};

// Returns the state of the cluster as this coordinator sees it. `problem` says why this coordinator
// cannot act as the leader, and is empty if it can. `scheduler` is null unless this coordinator has
// taken over as the leader.
KnownCluster describe_cluster(const consensus::Consensus& consensus, std::string problem,
                              const scheduler::Scheduler* scheduler);

v1::ClusterDescription write_description(const KnownCluster& state);

// These convert between the scheduler's records of workers and those that Raft replicates.
task::WorkerRecord write_record(task::WorkerRecord record);
scheduler::WorkerRecords read_records(const consensus::Agreement& agreement);
// Returns the commands that bring the replicated state up to date with the scheduler's records.
std::vector<consensus::Command> commands_to_sync(const consensus::Agreement& agreement,
                                                 const scheduler::WorkerRecords& records);

}  // namespace zkp::cluster::coordinator
