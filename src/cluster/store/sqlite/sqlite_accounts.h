#pragma once

#include "cluster/store/sqlite/database.h"

// What other parts of the store do in the tables of SQLite's AccountStore.
namespace zkp::cluster::store::sqlite {

base::Status log_change(DbConnection& connection, const AuditEntry& entry);
// REQUIRES: the task has just ended.
base::Status count_usage(DbConnection& connection, const task::TaskRecord& record);

}  // namespace zkp::cluster::store::sqlite
