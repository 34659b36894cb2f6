#pragma once

#include "network/store/postgres/database.h"

// PostgreSQL's implementation of CircuitStore.
namespace zkp::network::store::postgres {

// REQUIRES: the database outlives the result.
std::unique_ptr<CircuitStore> make_circuits(Database& database);

}  // namespace zkp::network::store::postgres
