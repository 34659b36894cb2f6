#include "cluster/store/postgres/activity.h"

namespace zkp::cluster::store::postgres {
namespace {

#define MS(time) "(date_part('epoch', " time ") * 1000)::bigint"
// Rounds like to_three_digits().
#define THREE_DIGITS(ms)                                                                    \
  "CASE WHEN " ms " < 0 THEN 0 WHEN " ms " < 1000 THEN " ms " WHEN " ms " < 10000 THEN " ms \
  " / 10 * 10 WHEN " ms " < 100000 THEN " ms " / 100 * 100 ELSE " ms " / 1000 * 1000 END"
#define TIMES \
  "SELECT project, circuit_type, status, created_at, started_at, finished_at FROM tasks "

// A single statement ensures that all numbers describe the same moment. Each row counts tasks in
// one of these ways:
//   circuit    by circuit_type, status and the time of the proof
//   latency    by the time since submission
//   left       by the step in which tasks left the queue, or NULL if they are still waiting
//   submitted  all that were submitted in the interval
// If $3 is NULL, the tasks that have not ended are included. OFFSET 0 keeps the planner from
// calculating the times several times, and from reading all tasks of the project. (SELECT $2) keeps
// it from planning each call anew once the table is large.
constexpr PgQuery kActivity{
    "activity",
    "SELECT CASE 0 WHEN grouping(circuit_type) THEN 'circuit' WHEN grouping(latency) THEN 'latency' "
    "ELSE 'left' END, count(*), coalesce(prove, latency, left_in), circuit_type, status FROM ("
    "SELECT *, " THREE_DIGITS("prove_ms") " AS prove, " THREE_DIGITS("latency_ms") " AS latency FROM ("
    "SELECT circuit_type, status, "
    "CASE WHEN status = 'completed' THEN " MS("finished_at - started_at") " END AS prove_ms, "
    "CASE WHEN status = 'completed' THEN " MS("finished_at - created_at") " END AS latency_ms, "
    MS("coalesce(started_at, finished_at)") " / $4 AS left_in "
    "FROM (" TIMES "WHERE finished_at >= (SELECT $2::timestamptz) "
    "AND finished_at < coalesce($3::timestamptz, 'infinity') "
    "UNION ALL " TIMES "WHERE $3 IS NULL AND status IN ('assigned', 'running') OFFSET 0) t "
    "WHERE project = $1 OFFSET 0) exact) rounded "
    "GROUP BY GROUPING SETS ((circuit_type, status, prove), (latency), (left_in)) "
    "UNION ALL SELECT 'left', pending_of($1), NULL, NULL, NULL WHERE $3 IS NULL "
    "UNION ALL SELECT 'submitted', count(*), NULL, NULL, NULL FROM tasks "
    "WHERE project = $1 AND id >= $5::uuid AND id < $6::uuid"};

#undef TIMES
#undef THREE_DIGITS
#undef MS

base::Status add_row(const Rows& rows, int row, Activity& activity) {
  const std::string kind = rows.text(row, 0);
  const std::uint64_t count = rows.unsigned_number(row, 1);
  const bool has_value = !rows.is_null(row, 2);
  const std::int64_t value = rows.number(row, 2);
  if (kind == "circuit") {
    ZKP_TRY(const task::Status status, task::parse_status(rows.text(row, 4)));
    if (status != task::Status::completed && status != task::Status::failed) return {};
    Activity::Circuit& circuit = activity.circuits[rows.text(row, 3)];
    (status == task::Status::completed ? circuit.completed : circuit.failed) += count;
    if (has_value) circuit.prove_ms[value] += count;
  } else if (kind == "left") {
    (has_value ? activity.left_queue[value] : activity.waiting) += count;
  } else if (kind == "submitted") {
    activity.submitted = count;
  } else if (has_value) {
    activity.latency_ms[value] += count;
  }
  return {};
}

}  // namespace

base::Result<Activity> activity(PgConnection& connection, const statement::ProjectId& project,
                                const Interval& interval) {
  Params params;
  params.text(project.value).time(interval.from).time(interval.until).number(interval.step.count());
  params.id(task::TaskId::first_at(interval.from)).id(task::TaskId::first_at(interval.end()));
  ZKP_TRY(const Rows rows, connection.query(kActivity, params));
  Activity activity;
  for (int row = 0; row < rows.count(); ++row) ZKP_CHECK(add_row(rows, row, activity));
  return activity;
}

}  // namespace zkp::cluster::store::postgres
