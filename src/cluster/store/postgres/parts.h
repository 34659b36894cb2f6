#pragma once

#include "cluster/store/postgres/database.h"

// PostgreSQL's implementations of the parts of a Store, each in its own file postgres_PART.cpp.
// REQUIRES: the database outlives them.
namespace zkp::cluster::store::postgres {

std::unique_ptr<TaskStore> make_tasks(PgDatabase& database);
std::unique_ptr<CircuitStore> make_circuits(PgDatabase& database);
std::unique_ptr<AccountStore> make_accounts(PgDatabase& database);
std::unique_ptr<UploadStore> make_uploads(PgDatabase& database);
std::unique_ptr<ClockStore> make_clock(PgDatabase& database);
std::unique_ptr<ResultStore> make_results(PgDatabase& database);
std::unique_ptr<WebhookStore> make_webhooks(PgDatabase& database);

}  // namespace zkp::cluster::store::postgres
