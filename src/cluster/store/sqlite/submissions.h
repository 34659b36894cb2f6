#pragma once

#include "cluster/store/sqlite/database.h"

// The submission of tasks in SQLite. The functions are those of TaskStore (../tasks.h).
namespace zkp::cluster::store::sqlite {

base::Result<Submitted> submit(DbConnection& connection, Notifications& notifications,
                               const Submission& submission, std::size_t max_pending);
base::Result<std::vector<base::Result<Submitted>>> submit_all(DbConnection& connection,
                                                              Notifications& notifications,
                                                              const Batch& batch,
                                                              std::size_t max_pending);
base::Result<AdmissionState> admission_state(DbConnection& connection, const ProjectId& project,
                                             const std::vector<std::string>& idempotency_keys);
base::Result<std::uint64_t> count_pending(DbConnection& connection, const ProjectId& project);

// Implements TaskStore::hash_keys() and hash_next_keys(). REQUIRES: a transaction is open.
base::Status hash_keys(DbConnection& connection, const ProjectId& project,
                       const std::vector<std::string>& plain_keys);
base::Result<bool> hash_next_keys(DbConnection& connection, std::size_t limit);

}  // namespace zkp::cluster::store::sqlite
