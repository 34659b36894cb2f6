#pragma once

#include <functional>
#include <vector>

#include "cluster/store/sqlite/database.h"

// Applies the transitions of task/transitions.h to the tasks in SQLite. The rules are only there:
// this driver loads a task, lets a transition change it, and saves it.
namespace zkp::cluster::store::sqlite {

base::Result<task::Task> find_task(DbConnection& connection, const TaskId& id);
base::Result<std::vector<task::AttemptRecord>> attempts_of(DbConnection& connection,
                                                           const TaskId& id);

// Applies a transition to a task, and adds a notification. If the task ends, this also counts its
// usage, and may mark its circuit as proven or failed. A missing task gives `superseded`.
using Transition = std::function<base::Result<Outcome>(task::TaskRecord&)>;
base::Result<Outcome> change_task(DbConnection& connection, Notifications& notifications,
                                  const TaskId& id, const Transition& transition);

// Fails these tasks, whatever their attempts are.
base::Status fail_tasks(DbConnection& connection, Notifications& notifications,
                        const std::vector<TaskId>& ids, const task::Failure& failure,
                        base::Time now);

}  // namespace zkp::cluster::store::sqlite
