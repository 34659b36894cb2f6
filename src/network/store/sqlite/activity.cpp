#include "network/store/sqlite/activity.h"

#include "network/store/sqlite/rows.h"

namespace zkp::network::store::sqlite {
namespace {

base::Status add_tasks(Query& query, const Interval& interval, Activity& activity) {
  while (true) {
    ZKP_TRY(const bool there, query.next());
    if (!there) return {};
    ZKP_TRY(const task::Status status, task::parse_status(query.text(1)));
    add_task({query.text(0), status, query.time(2), query.optional_time(3), query.optional_time(4)},
             interval, activity);
  }
}

}  // namespace

#define TIMES "SELECT circuit_type, status, created_at, started_at, finished_at FROM tasks "

// Without INDEXED BY, SQLite would read all tasks of the project.
base::Result<Activity> activity(Connection& connection, const statement::ProjectId& project,
                                const Interval& interval) {
  const std::string first = task::TaskId::first_at(interval.from).to_string();
  const std::string end = task::TaskId::first_at(interval.end()).to_string();
  // While this query is open, the others read the same snapshot.
  Query submitted(connection,
                  "SELECT count(*) FROM tasks WHERE project = ? AND id >= ? AND id < ?");
  ZKP_CHECK(submitted.bind(project.value).bind(first).bind(end).next());
  Activity activity{.submitted = submitted.count(0)};
  Query ended(connection, TIMES
              "INDEXED BY tasks_by_end WHERE finished_at >= ? AND finished_at < ? AND project = ?");
  ended.bind(interval.from).bind(interval.end()).bind(project.value);
  ZKP_CHECK(add_tasks(ended, interval, activity));
  if (interval.until) return activity;
  ZKP_TRY(activity.waiting, pending_of(connection, project));
  Query in_flight(
      connection,
      TIMES "INDEXED BY tasks_in_flight WHERE project = ? AND status IN ('assigned', 'running')");
  ZKP_CHECK(add_tasks(in_flight.bind(project.value), interval, activity));
  return activity;
}

#undef TIMES

}  // namespace zkp::network::store::sqlite
