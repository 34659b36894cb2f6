#pragma once

#include "network/store/activity.h"
#include "network/store/postgres/connection.h"
#include "statement/statement.h"

namespace zkp::network::store::postgres {

// Summarizes a project's tasks in an interval, with one query so that the server does the counting.
base::Result<Activity> activity(Connection& connection, const statement::ProjectId& project,
                                const Interval& interval);

}  // namespace zkp::network::store::postgres
