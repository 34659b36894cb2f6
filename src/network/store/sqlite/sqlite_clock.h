#pragma once

#include "network/store/sqlite/database.h"

// SQLite's implementation of ClockStore.
namespace zkp::network::store::sqlite {

// REQUIRES: the database outlives the result.
std::unique_ptr<ClockStore> make_clock(Database& database);

}  // namespace zkp::network::store::sqlite
