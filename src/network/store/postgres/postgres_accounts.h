#pragma once

#include "network/store/postgres/database.h"

// PostgreSQL's implementation of AccountStore.
namespace zkp::network::store::postgres {

// REQUIRES: the database outlives the result.
std::unique_ptr<AccountStore> make_accounts(Database& database);

}  // namespace zkp::network::store::postgres
