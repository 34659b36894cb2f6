#pragma once

#include "network/store/postgres/database.h"

namespace zkp::network::store::postgres {

// Returns PostgreSQL's implementation of ResultStore. REQUIRES: the database outlives the result.
std::unique_ptr<ResultStore> make_results(Database& database);

}  // namespace zkp::network::store::postgres
