#pragma once

#include "cluster/store/sqlite/database.h"

// SQLite's implementations of the parts of a Store, each in its own file sqlite_PART.cpp.
// REQUIRES: the database outlives them.
namespace zkp::cluster::store::sqlite {

std::unique_ptr<TaskStore> make_tasks(Database& database);
std::unique_ptr<CircuitStore> make_circuits(Database& database);
std::unique_ptr<AccountStore> make_accounts(Database& database);
std::unique_ptr<UploadStore> make_uploads(Database& database);
std::unique_ptr<ClockStore> make_clock(Database& database);
std::unique_ptr<ResultStore> make_results(Database& database);
std::unique_ptr<WebhookStore> make_webhooks(Database& database);

}  // namespace zkp::cluster::store::sqlite
