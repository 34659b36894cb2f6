#pragma once

#include "cluster/store/postgres/database.h"

// PostgreSQL's implementation of TaskStore.
namespace zkp::cluster::store::postgres {

// REQUIRES: the database outlives the result.
std::unique_ptr<TaskStore> make_tasks(PgDatabase& database);

}  // namespace zkp::cluster::store::postgres
