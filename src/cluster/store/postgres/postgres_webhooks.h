#pragma once

#include "cluster/store/postgres/database.h"

namespace zkp::cluster::store::postgres {

// Returns PostgreSQL's implementation of WebhookStore. REQUIRES: the database outlives the result.
std::unique_ptr<WebhookStore> make_webhooks(PgDatabase& database);

}  // namespace zkp::cluster::store::postgres
