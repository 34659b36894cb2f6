#pragma once

#include "cluster/store/sqlite/database.h"

// SQLite's implementation of ClockStore.
namespace zkp::cluster::store::sqlite {

// REQUIRES: the database outlives the result.
std::unique_ptr<ClockStore> make_clock(Database& database);

}  // namespace zkp::cluster::store::sqlite
