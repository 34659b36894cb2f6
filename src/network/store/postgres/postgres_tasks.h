#pragma once

#include "network/store/postgres/database.h"

// PostgreSQL's implementation of TaskStore.
namespace zkp::network::store::postgres {

// REQUIRES: the database outlives the result.
std::unique_ptr<TaskStore> make_tasks(Database& database);

}  // namespace zkp::network::store::postgres
