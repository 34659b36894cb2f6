#pragma once

#include "cluster/store/sqlite/database.h"

// SQLite's implementation of ResultStore.
namespace zkp::cluster::store::sqlite {

// REQUIRES: the database outlives the result.
std::unique_ptr<ResultStore> make_results(Database& database);

// Appends a task to its project's stream. REQUIRES: the task has just ended.
base::Status append_result(DbConnection& connection, const task::Task& task);

}  // namespace zkp::cluster::store::sqlite
