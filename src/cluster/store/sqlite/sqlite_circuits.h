#pragma once

#include <filesystem>

#include "cluster/store/sqlite/database.h"

// SQLite's implementation of CircuitStore, and the steps that other writes take in its tables.
namespace zkp::cluster::store::sqlite {

// REQUIRES: the database outlives the result.
std::unique_ptr<CircuitStore> make_circuits(Database& database);

// Fails with `conflict` if the circuit was deleted or revoked.
base::Status check_not_deleted(DbConnection& connection, const CircuitId& id);
// Marks a circuit as proven or as failed, if the task that has just ended shows either.
base::Status rate_circuit(DbConnection& connection, const task::Task& task);

// Fills in the sizes of circuits' files that a migration left NULL, from the folder `artifacts`.
base::Status fill_in_file_sizes(DbConnection& connection, const std::filesystem::path& artifacts);

}  // namespace zkp::cluster::store::sqlite
