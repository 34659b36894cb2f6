#pragma once

#include "services/coordinator/coordinator.h"

namespace zkp::services::coordinator {

// Describes the cluster for status pages and operators, and converts the records of workers.

// Returns the state of the cluster as this coordinator sees it. `problem` says why this coordinator
// cannot act as the leader, and is empty if it can. `scheduler` is null unless this coordinator has
// taken over as the leader.
ClusterState describe_cluster(const network::consensus::Consensus& consensus, std::string problem,
                              const network::scheduler::Scheduler* scheduler);

v1::ClusterDescription write_description(const ClusterState& state);

// These convert between the scheduler's records of workers and those that Raft replicates.
network::consensus::WorkerRecord write_record(const network::scheduler::WorkerRecord& record);
network::scheduler::WorkerRecords read_records(const network::consensus::Agreement& agreement);
// Returns the commands that bring the replicated state up to date with the scheduler's records.
std::vector<network::consensus::Command> commands_to_sync(
    const network::consensus::Agreement& agreement,
    const network::scheduler::WorkerRecords& records);

}  // namespace zkp::services::coordinator
