#pragma once

#include "cluster/store/activity.h"
#include "cluster/store/postgres/connection.h"
#include "statement/statement.h"

namespace zkp::cluster::store::postgres {

// Summarizes a project's tasks in an interval, with one query so that the server does the counting.
base::Result<Activity> activity(PgConnection& connection, const statement::ProjectId& project,
                                const Interval& interval);

}  // namespace zkp::cluster::store::postgres
