#pragma once

#include "cluster/store/sqlite/database.h"

namespace zkp::cluster::store::sqlite {

// Returns SQLite's implementation of WebhookStore. REQUIRES: the database outlives the result.
std::unique_ptr<WebhookStore> make_webhooks(Database& database);

}  // namespace zkp::cluster::store::sqlite
