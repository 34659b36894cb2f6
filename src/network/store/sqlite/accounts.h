#pragma once

#include <optional>
#include <string>
#include <vector>

#include "network/store/sqlite/connection.h"
#include "network/store/store.h"

// Deleted circuits and usage. store.h describes the functions.
namespace zkp::network::store::sqlite {

base::Status delete_circuits(Connection& connection, const Deletion& deletion);
// The error of Store::submit() if the circuit was deleted.
base::Status check_not_deleted(Connection& connection, const CircuitId& id);
base::Result<Circuit> deleted_circuit(Connection& connection, const ProjectId& project,
                                      const std::string& id_or_digest);
base::Result<std::vector<Holding>> holdings(Connection& connection,
                                            const std::optional<ProjectId>& project,
                                            base::Time since);

// Adds a task to the usage, if it has ended. REQUIRES: its attempts have ended; called once.
base::Status count_usage(Connection& connection, const std::string& task_id);
base::Result<UsagePage> usage(Connection& connection, const UsageFilter& filter);
base::Result<std::vector<UsageTotal>> usage_totals(Connection& connection, std::size_t limit,
                                                   const std::optional<ProjectId>& project);
base::Result<std::vector<Backlog>> backlog(Connection& connection);

}  // namespace zkp::network::store::sqlite
