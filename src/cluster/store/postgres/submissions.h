#pragma once

#include "cluster/store/postgres/database.h"

// The submission of tasks in PostgreSQL. The functions are those of TaskStore (../tasks.h).
namespace zkp::cluster::store::postgres {

// Stores a task. A single submission shares its commit with the writes of other projects, so it
// must never wait for a project's lock. A batch takes that lock, and has its own transaction.
base::Result<Submitted> submit(PgDatabase& database, const Submission& submission,
                               std::size_t max_pending);
base::Result<std::vector<base::Result<Submitted>>> submit_all(PgDatabase& database,
                                                              const Batch& batch,
                                                              std::size_t max_pending);
base::Result<AdmissionState> admission_state(PgDatabase& database, const ProjectId& project,
                                             const std::vector<std::string>& idempotency_keys);

// Returns a task, or fails with not_found.
base::Result<task::Task> find_task(PgDatabase& database, const TaskId& id);

}  // namespace zkp::cluster::store::postgres
