#pragma once

#include "cluster/store/postgres/database.h"

// PostgreSQL's implementation of CircuitStore.
namespace zkp::cluster::store::postgres {

// REQUIRES: the database outlives the result.
std::unique_ptr<CircuitStore> make_circuits(PgDatabase& database);

}  // namespace zkp::cluster::store::postgres
