#pragma once

#include "cluster/store/postgres/database.h"

// PostgreSQL's implementation of AccountStore.
namespace zkp::cluster::store::postgres {

// REQUIRES: the database outlives the result.
std::unique_ptr<AccountStore> make_accounts(PgDatabase& database);

}  // namespace zkp::cluster::store::postgres
