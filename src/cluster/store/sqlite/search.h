#pragma once

#include "cluster/store/sqlite/connection.h"

// SQLite's implementation of TaskStore::search(), and the index of labels that it reads.
namespace zkp::cluster::store::sqlite {

base::Result<TaskPage> search_tasks(DbConnection& connection, const TaskFilter& filter);
// REQUIRES: the task has just been inserted.
base::Status index_labels(DbConnection& connection, const task::Task& task);

}  // namespace zkp::cluster::store::sqlite
