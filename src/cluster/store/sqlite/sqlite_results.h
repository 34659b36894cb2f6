#pragma once

#include "cluster/store/sqlite/database.h"

// What other parts of the store do in the tables of SQLite's ResultStore.
namespace zkp::cluster::store::sqlite {

// Appends a task to its project's stream. REQUIRES: the task has just ended.
base::Status append_result(DbConnection& connection, const task::Task& task);

}  // namespace zkp::cluster::store::sqlite
