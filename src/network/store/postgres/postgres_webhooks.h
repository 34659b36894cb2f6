#pragma once

#include "network/store/postgres/database.h"

namespace zkp::network::store::postgres {

// Returns PostgreSQL's implementation of WebhookStore. REQUIRES: the database outlives the result.
std::unique_ptr<WebhookStore> make_webhooks(Database& database);

}  // namespace zkp::network::store::postgres
