#pragma once

#include "cluster/store/postgres/database.h"

namespace zkp::cluster::store::postgres {

// Returns PostgreSQL's implementation of ResultStore. REQUIRES: the database outlives the result.
std::unique_ptr<ResultStore> make_results(PgDatabase& database);

}  // namespace zkp::cluster::store::postgres
