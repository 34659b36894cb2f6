#pragma once

#include "cluster/store/postgres/database.h"

// PostgreSQL's implementation of ClockStore.
namespace zkp::cluster::store::postgres {

// REQUIRES: the database outlives the result.
std::unique_ptr<ClockStore> make_clock(PgDatabase& database);

}  // namespace zkp::cluster::store::postgres
