#pragma once

#include <memory>

#include "cluster/store/postgres/postgres_options.h"
#include "cluster/store/store.h"

// The store for a cluster: a PostgreSQL database that all gateways and coordinators use.
namespace zkp::cluster::store {

// Opens the store in a database of PostgreSQL 14 or newer, and updates the schema. Fails with
// `unavailable` if no server responds, and with failed_precondition if the database belongs to a
// later protocol.
//
// One thread writes, and combines the writes of all waiting callers into one commit. Reads use
// other connections, and another thread exchanges notifications. While the server is unreachable,
// calls return `unavailable` after a short timeout, and later calls reconnect. An interrupted write
// may have been committed.
[[nodiscard]] base::Result<std::unique_ptr<Store>> open_postgres_store(
    const PostgresOptions& options);

// Fails with failed_precondition if no network has ever used the database. It creates nothing.
base::Status check_is_used(const PostgresOptions& options);

}  // namespace zkp::cluster::store
