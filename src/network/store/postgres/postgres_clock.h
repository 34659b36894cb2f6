#pragma once

#include "network/store/postgres/database.h"

// PostgreSQL's implementation of ClockStore.
namespace zkp::network::store::postgres {

// REQUIRES: the database outlives the result.
std::unique_ptr<ClockStore> make_clock(Database& database);

}  // namespace zkp::network::store::postgres
