#pragma once

#include "cluster/store/sqlite/database.h"

// SQLite's implementation of AccountStore, and the steps that other writes take in its tables.
namespace zkp::cluster::store::sqlite {

// REQUIRES: the database outlives the result.
std::unique_ptr<AccountStore> make_accounts(Database& database);

base::Status log_change(DbConnection& connection, const AuditEntry& entry);
// REQUIRES: the task has just ended.
base::Status count_usage(DbConnection& connection, const task::TaskRecord& record);

}  // namespace zkp::cluster::store::sqlite
