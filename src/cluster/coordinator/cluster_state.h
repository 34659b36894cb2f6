#pragma once

#include "cluster/coordinator/coordinator.h"

namespace zkp::cluster::coordinator {

// Describes the cluster for status pages and operators, and converts the records of workers.

// Returns the state of the cluster as this coordinator sees it. `problem` says why this coordinator
// cannot act as the leader, and is empty if it can. `scheduler` is null unless this coordinator has
// taken over as the leader.
KnownCluster describe_cluster(const consensus::Consensus& consensus, std::string problem,
                              const scheduler::Scheduler* scheduler);

v1::ClusterDescription write_description(const KnownCluster& state);

// These convert between the scheduler's records of workers and those that Raft replicates.
consensus::WorkerRecord write_record(const scheduler::WorkerRecord& record);
scheduler::WorkerRecords read_records(const consensus::Agreement& agreement);
// Returns the commands that bring the replicated state up to date with the scheduler's records.
std::vector<consensus::Command> commands_to_sync(const consensus::Agreement& agreement,
                                                 const scheduler::WorkerRecords& records);

}  // namespace zkp::cluster::coordinator
