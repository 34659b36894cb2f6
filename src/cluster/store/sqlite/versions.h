#pragma once

#include "cluster/store/sqlite/database.h"

// Keeps track of which versions of a circuit have failed, and of which one is current.
namespace zkp::cluster::store::sqlite {

// Returns the text for Circuit::failure, which must not be empty.
std::string text_of(const task::Failure& failure);
// Returns 0 if no version is current.
base::Result<std::uint64_t> current_version(DbConnection& connection, const CircuitName& name);
// The audit log records only the replacement of another version.
base::Status make_current(DbConnection& connection, const CircuitName& name,
                          const VersionChange& change);
// Chooses a current version if there is none or if it has failed (CircuitStore::current_circuit()).
base::Status replace_failed_version(DbConnection& connection, const CircuitName& name,
                                    base::Time now);
// Marks a circuit as proven or as failed, if the task that has just ended shows either.
base::Status rate_circuit(DbConnection& connection, const task::Task& task);

}  // namespace zkp::cluster::store::sqlite
