#pragma once

#include "cluster/store/sqlite/database.h"

// SQLite's implementation of TaskStore.
namespace zkp::cluster::store::sqlite {

// REQUIRES: the database outlives the result.
std::unique_ptr<TaskStore> make_tasks(Database& database);

}  // namespace zkp::cluster::store::sqlite
