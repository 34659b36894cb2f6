#include "cluster/store/sqlite/search.h"

#include <algorithm>

#include "cluster/store/search.h"
#include "cluster/store/sqlite/transitions.h"

namespace zkp::cluster::store::sqlite {
namespace {

// Each query gives a task's id, its labels, and whether it meets the other conditions. ?4 is the
// value to look for in the index.
#define CANDIDATES(tables, id, condition)                                                  \
  "SELECT t.id, t.labels, t.status = ifnull(?5, t.status) AND ?6 IN ('', t.circuit_type) " \
  "AND ?7 IN ('', t.worker_id) AND t.created_at >= ?8 AND t.created_at < ?9 "              \
  "AND ?10 IN ('', t.circuit_id) AND substr(t.id, 37 - length(?11)) = ?11 FROM " tables    \
  " WHERE " id " >= ?2 AND " id " < ?3 AND " condition " ORDER BY " id " DESC"
const char* candidates_in(SearchIndex index) {
  switch (index) {
    case SearchIndex::labels:
      return CANDIDATES("task_labels l CROSS JOIN tasks t ON t.id = l.task_id", "l.task_id",
                        "l.project = ?1 AND l.label = ?4");
    case SearchIndex::status:
      return CANDIDATES("tasks t INDEXED BY tasks_by_status", "t.id",
                        "t.project = ?1 AND t.status = ?5");
    case SearchIndex::circuit_type:
      return CANDIDATES("tasks t INDEXED BY tasks_by_type", "t.id",
                        "t.project = ?1 AND t.circuit_type = ?6");
    case SearchIndex::project:
      return CANDIDATES("tasks t INDEXED BY tasks_by_project", "t.id", "t.project = ?1");
  }
  ZKP_ASSERT(false);
}
#undef CANDIDATES

// Returns the wanted label that the fewest tasks have, or an empty text if none is wanted.
base::Result<std::string> rarest_label(DbConnection& connection, const TaskFilter& filter,
                                       const std::string& end) {
  if (filter.labels.empty()) return std::string();
  if (filter.labels.size() == 1) return filter.labels.front();
  std::vector<std::pair<std::uint64_t, std::string>> counts;
  for (const std::string& label : filter.labels) {
    ZKP_TRY(const std::uint64_t tasks,
            connection.number("SELECT count(*) FROM (SELECT 1 FROM task_labels "
                              "WHERE project = ? AND label = ? AND task_id < ? LIMIT ?)",
                              filter.project, label, end, filter.max_skipped));
    counts.emplace_back(tasks, label);
  }
  return std::ranges::min(counts).second;
}

// Returns the least id that a matching task can have.
base::Result<std::string> min_id(DbConnection& connection, const TaskFilter& filter,
                                 const std::string& first) {
  if (!filter.created_from) return first;
  ZKP_TRY(
      const auto least,
      connection.first<std::string>(
          read_text,
          "SELECT ifnull(min(t.id), ?3) FROM (SELECT task_id FROM task_labels WHERE project = ?1 "
          "AND label = ?2 AND task_id < ?3 ORDER BY task_id DESC LIMIT ?4) l "
          "CROSS JOIN tasks t ON t.id = l.task_id WHERE t.created_at >= ?5",
          filter.project, kUploadLabel, first, filter.max_skipped, filter.created_from));
  return least.value_or(first);
}

}  // namespace

base::Result<TaskPage> search_tasks(DbConnection& connection, const TaskFilter& filter) {
  const IdRange range = id_range_of(filter);
  const std::string end = range.end.to_string();
  ZKP_TRY(const std::string first, min_id(connection, filter, range.first.to_string()));
  ZKP_TRY(const std::string label, rarest_label(connection, filter, end));
  std::optional<std::string_view> status;
  if (filter.status) status = name_of(*filter.status);
  // While this query is open, find_task() reads the same snapshot.
  Query candidate(
      connection, candidates_in(index_for(filter)), filter.project, first, end, label, status,
      filter.circuit_type, filter.worker.value, filter.created_from.value_or(base::Time::min()),
      filter.created_until.value_or(base::Time::max()), filter.circuit_id, filter.id_suffix);
  std::vector<task::Task> matches;
  std::optional<TaskId> stopped_at;
  for (std::size_t skipped = 0; matches.size() <= filter.limit && !stopped_at;) {
    ZKP_TRY(const bool found, candidate.next());
    if (!found) break;
    ZKP_TRY(const TaskId id, read_id(candidate));
    if (candidate.flag(2) &&
        task::has_labels(task::labels_from_text(candidate.text(1)), filter.labels)) {
      ZKP_TRY(matches.emplace_back(), find_task(connection, id));
    } else if (++skipped >= filter.max_skipped) {
      stopped_at = id;
    }
  }
  return page_of(filter, std::move(matches), stopped_at);
}

base::Status index_labels(DbConnection& connection, const task::Task& task) {
  std::vector<std::string> labels = task::label_lines(task.labels);
  if (task.has_upload) labels.emplace_back(kUploadLabel);
  for (const std::string& label : labels) {
    ZKP_CHECK(connection.run("INSERT INTO task_labels VALUES (?, ?, ?)", task.project, label,
                             task.id.to_string()));
  }
  return {};
}

}  // namespace zkp::cluster::store::sqlite
