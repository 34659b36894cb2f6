#pragma once

#include <filesystem>

#include "cluster/store/sqlite/database.h"

// What other parts of the store do in the tables of SQLite's CircuitStore.
namespace zkp::cluster::store::sqlite {

// Fails with `conflict` if the circuit was deleted or revoked.
base::Status check_not_deleted(DbConnection& connection, const CircuitId& id);

// Fills in the sizes of circuits' files that a migration left NULL, from the folder `artifacts`.
base::Status fill_in_file_sizes(DbConnection& connection, const std::filesystem::path& artifacts);

}  // namespace zkp::cluster::store::sqlite
