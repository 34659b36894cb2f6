#pragma once

#include "network/store/sqlite/database.h"

namespace zkp::network::store::sqlite {

// Returns SQLite's implementation of WebhookStore. REQUIRES: the database outlives the result.
std::unique_ptr<WebhookStore> make_webhooks(Database& database);

}  // namespace zkp::network::store::sqlite
