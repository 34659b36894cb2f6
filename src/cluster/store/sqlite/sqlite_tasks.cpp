#include <algorithm>

#include "cluster/store/sqlite/parts.h"
#include "cluster/store/sqlite/search.h"
#include "cluster/store/sqlite/submissions.h"
#include "cluster/store/sqlite/transitions.h"

namespace zkp::cluster::store::sqlite {
namespace {

using base::Time;
using task::Task;
using task::TaskRecord;

#define PENDING "FROM tasks t INDEXED BY queued_in_order WHERE t.status = 'pending' AND "
#define QUEUE "t.project, t.circuit_id, t.memory_floor_bytes"
// Jumps through the index to the queue after the given one.
constexpr const char* kNextQueue =
    "SELECT t.*, c.proof_system, c.memory_bytes FROM (SELECT " QUEUE " " PENDING "(" QUEUE
    ") >= (?, ?, ? + 1) ORDER BY " QUEUE " LIMIT 1) t JOIN circuits c ON c.id = t.circuit_id";
// The conditions on the time ?4 match task::is_claimable().
constexpr const char* kHeadOfQueue =
    "SELECT " ZKP_TASK_COLUMNS
    ", c.ready, c.key_digest, c.memory_bytes, ifnull(a.weight, 1), ifnull(a.most_slots, "
    "0), c.proof_system, 0 FROM (SELECT * " PENDING "(" QUEUE
    ") = (?1, ?2, ?3) AND (t.not_before <= ?4 OR t.not_before = t.created_at) "
    "AND (t.deadline_at IS NULL OR t.deadline_at > ?4) ORDER BY t.queue_rank, t.id LIMIT ?5) t "
    "JOIN circuits c ON c.id = ?2 LEFT JOIN allowances a ON a.project = ?1";
#undef QUEUE
#undef PENDING

// Adds the heads of the queues of one project, or of all projects if `only_project` is empty.
base::Status add_heads(DbConnection& connection, const std::string& only_project, std::size_t limit,
                       Time now, const std::optional<task::Abilities>& abilities,
                       std::vector<task::QueuedTask>& heads) {
  std::string project = only_project, circuit;
  std::uint64_t floor = 0;
  while (true) {
    {
      Query next(connection, kNextQueue, project, circuit, floor);
      ZKP_TRY(const bool found, next.next());
      if (!found || (!only_project.empty() && next.text(0) != only_project)) return {};
      std::tie(project, circuit, floor) =
          std::tuple(next.text(0), next.text(1), next.unsigned_number(2));
      const std::uint64_t needed = task::min_memory_bytes(next.unsigned_number(4), floor);
      if (abilities && !task::can_run(*abilities, next.text(3), needed)) continue;
    }
    ZKP_TRY(auto head, connection.all<task::QueuedTask>(read_queued_task, kHeadOfQueue, project,
                                                        circuit, floor, now, limit));
    std::ranges::move(head, std::back_inserter(heads));
  }
}

base::Result<std::set<ProjectId>> names_of(DbConnection& connection,
                                           const task::SomeProjects& projects) {
  std::set<ProjectId> names = projects.names;
  for (const TaskId& id : projects.of_tasks) {
    constexpr const char* kSql = "SELECT project FROM tasks WHERE id = ? AND status = 'pending'";
    ZKP_TRY(const auto name, connection.first<std::string>(read_text, kSql, id.to_string()));
    if (name) names.insert({*name});
  }
  return names;
}

base::Result<std::vector<task::QueuedTask>> read_queue_heads(
    DbConnection& connection, std::size_t limit, Time now,
    const std::optional<task::Abilities>& abilities,
    const std::optional<task::SomeProjects>& only) {
  std::set<ProjectId> projects{ProjectId{""}};
  if (only) {
    ZKP_TRY(projects, names_of(connection, *only));
  }
  std::vector<task::QueuedTask> heads;
  for (const ProjectId& project : projects) {
    ZKP_CHECK(add_heads(connection, project.value, limit, now, abilities, heads));
  }
  std::ranges::sort(heads, {}, [](const task::QueuedTask& head) { return place_of(head.task); });
  return heads;
}

// Without INDEXED BY, SQLite would read all tasks of the project.
base::Result<Activity> read_activity(DbConnection& connection, const ProjectId& project,
                                     const Interval& interval) {
  const std::string first = TaskId::first_at(interval.from).to_string();
  const std::string end = TaskId::first_at(interval.end()).to_string();
  // While this query is open, the others read the same snapshot.
  Query submitted(connection, "SELECT count(*) FROM tasks WHERE project = ? AND id >= ? AND id < ?",
                  project, first, end);
  ZKP_CHECK(submitted.next());
  Activity activity{.submitted = submitted.unsigned_number(0)};
  const auto add_tasks = [&](const char* sql, const auto&... values) -> base::Status {
    Query row(connection, sql, project, values...);
    while (true) {
      ZKP_TRY(const bool found, row.next());
      if (!found) return {};
      ZKP_TRY(const task::Status status, task::parse_status(row.text(1)));
      add_task({row.text(0), status, row.time(2), row.optional_time(3), row.optional_time(4)},
               interval, activity);
    }
  };
#define TIMES "SELECT circuit_type, status, created_at, started_at, finished_at FROM tasks "
  ZKP_CHECK(add_tasks(
      TIMES "INDEXED BY tasks_by_end WHERE project = ? AND finished_at >= ? AND finished_at < ?",
      interval.from, interval.end()));
  if (interval.until) return activity;
  ZKP_TRY(activity.waiting, count_pending(connection, project));
  ZKP_CHECK(add_tasks(
      TIMES "INDEXED BY tasks_in_flight WHERE project = ? AND status IN ('assigned', 'running')"));
#undef TIMES
  return activity;
}

base::Result<std::optional<base::Bytes>> find_inputs(DbConnection& connection, const TaskId& id) {
  return connection.first<base::Bytes>([](const Row& row) { return row.bytes(0); },
                                       "SELECT sealed FROM task_inputs WHERE task_id = ?",
                                       id.to_string());
}

// A circuit keeps its row after its deletion, so every task has one.
base::Result<task::FileDigests> files_for(DbConnection& connection, const Task& task) {
  const std::string circuit = task.statement.circuit.to_string();
  Query query(connection, "SELECT circuit_digest, key_digest FROM circuits WHERE id = ?", circuit);
  ZKP_CHECK(query.next());
  return task::FileDigests{query.text(0), query.text(1)};
}

class SqliteTasks final : public TaskStore {
 public:
  explicit SqliteTasks(Database& database) : database_(database) {}

  base::Result<Submitted> submit(const Submission& submission, std::size_t max_pending) override {
    return database_.write([&](DbConnection& c, Notifications& notifications) {
      return sqlite::submit(c, notifications, submission, max_pending);
    });
  }
  base::Result<std::vector<base::Result<Submitted>>> submit_all(const Batch& batch,
                                                                std::size_t max_pending) override {
    return database_.write([&](DbConnection& c, Notifications& notifications) {
      return sqlite::submit_all(c, notifications, batch, max_pending);
    });
  }
  base::Result<AdmissionState> admission_state(const ProjectId& project,
                                               const std::vector<std::string>& keys) override {
    return database_.read(
        [&](DbConnection& c) { return sqlite::admission_state(c, project, keys); });
  }
  base::Result<Task> cancel(const TaskId& id, Time now) override {
    return database_.write([&](DbConnection& c,
                               Notifications& notifications) -> base::Result<Task> {
      const Transition transition = [&](TaskRecord& record) { return task::cancel(record, now); };
      ZKP_TRY(const Outcome outcome, change_task(c, notifications, id, transition));
      ZKP_TRY(Task task, find_task(c, id));
      if (outcome == Outcome::superseded) return task_has_ended(task);
      return task;
    });
  }

  base::Result<Task> find(const TaskId& id) override {
    return database_.read([&](DbConnection& c) { return find_task(c, id); });
  }
  base::Result<std::vector<task::AttemptRecord>> attempts_of(const TaskId& id) override {
    return database_.read([&](DbConnection& c) { return sqlite::attempts_of(c, id); });
  }
  base::Result<base::Bytes> sealed_inputs(const TaskId& id) override {
    ZKP_TRY(auto inputs, database_.read([&](DbConnection& c) { return find_inputs(c, id); }));
    if (!inputs) return no_inputs(id);
    return *std::move(inputs);
  }
  base::Result<std::map<TaskId, Unfinished>> find_unfinished(
      const std::vector<TaskId>& ids) override {
    std::map<TaskId, Unfinished> unfinished;
    for (const TaskId& id : ids) {
      constexpr const char* kSql =
          "SELECT " ZKP_TASK_COLUMNS ", i.expected_signals, " ZKP_READY_KEY_COLUMN
          " FROM tasks t "
          "JOIN task_inputs i ON i.task_id = t.id WHERE t.id = ?";
      ZKP_TRY(auto found, database_.all<Unfinished>(read_unfinished, kSql, id.to_string()));
      if (!found.empty()) unfinished[id] = std::move(found.front());
    }
    return unfinished;
  }
  base::Result<std::vector<Task>> find_all(const ProjectId& project,
                                           const std::vector<TaskId>& ids) override {
    return read_each<Task>(
        read_task, "SELECT " ZKP_TASK_COLUMNS " FROM tasks t WHERE t.id = ? AND t.project = ?",
        project, ids);
  }
  base::Result<std::vector<TaskOutline>> outlines(const ProjectId& project,
                                                  const std::vector<TaskId>& ids) override {
    constexpr const char* kSql =
        "SELECT " ZKP_OUTLINE_COLUMNS("length") " FROM tasks t WHERE t.id = ? AND t.project = ?";
    return read_each<TaskOutline>(read_outline, kSql, project, ids);
  }
  base::Result<TaskPage> search(const TaskFilter& filter) override {
    return database_.read([&](DbConnection& c) { return search_tasks(c, filter); });
  }
  base::Result<std::vector<Task>> in_flight() override {
    return database_.all<Task>(
        read_task, "SELECT " ZKP_TASK_COLUMNS
                   " FROM tasks t WHERE t.status IN ('assigned', 'running') ORDER BY t.id");
  }
  base::Result<std::vector<task::QueuedTask>> queue_heads(
      std::size_t limit, Time now, const std::optional<task::Abilities>& abilities,
      const std::optional<task::SomeProjects>& only) override {
    return database_.read(
        [&](DbConnection& c) { return read_queue_heads(c, limit, now, abilities, only); });
  }
  base::Result<std::optional<Time>> next_due(Time now) override {
    return query_time(
        "SELECT min(at) FROM (SELECT min(deadline_at) AS at FROM tasks "
        "WHERE finished_at IS NULL AND deadline_at IS NOT NULL UNION ALL "
        "SELECT min(not_before) FROM tasks WHERE status = 'pending' AND not_before > ? "
        "AND not_before <> created_at)",
        now);
  }

  base::Result<Counts> counts() override {
    constexpr const char* kSql =
        "SELECT sum(tasks * (status = 'pending')), sum(tasks * (status = 'assigned')), "
        "sum(tasks * (status = 'running')), sum(tasks * (status = 'completed')), "
        "sum(tasks * (status = 'failed')), sum(tasks * (status = 'cancelled')) FROM task_counts";
    ZKP_TRY(const auto rows, database_.all<Counts>(read_counts, kSql));
    return rows.front();
  }
  // The order of the ids is the order of submission.
  base::Result<std::optional<Time>> oldest_pending() override {
    return query_time(
        "SELECT created_at FROM tasks INDEXED BY queued_by_id "
        "WHERE status = 'pending' ORDER BY id LIMIT 1");
  }
  base::Result<Activity> activity(const ProjectId& project, const Interval& interval) override {
    return database_.read([&](DbConnection& c) { return read_activity(c, project, interval); });
  }
  base::Result<std::vector<Backlog>> backlog() override {
    constexpr const char* kSql =
        "SELECT n.tasks, n.memory_floor_bytes, c.memory_bytes, c.constraint_count, u.proofs, "
        "u.worker_ms, c.proof_system FROM (SELECT *, count(*) AS tasks FROM ("
        "SELECT circuit_id, memory_floor_bytes FROM tasks WHERE status = 'pending' UNION ALL "
        "SELECT circuit_id, memory_floor_bytes FROM tasks "
        "WHERE status IN ('assigned', 'running')) GROUP BY 1, 2) n "
        "JOIN circuits c ON c.id = n.circuit_id LEFT JOIN (SELECT circuit_id, "
        "sum(proofs) AS proofs, sum(worker_ms) AS worker_ms FROM ("
        "SELECT circuit_id, proofs, worker_ms FROM usage_days UNION ALL "
        "SELECT circuit_id, 0, -worker_ms FROM background_totals) GROUP BY 1) u "
        "ON u.circuit_id = c.id";
    ZKP_TRY(const auto unfinished, database_.all<UnfinishedTasks>(read_unfinished_tasks, kSql));
    return backlog_of(unfinished);
  }

  base::Result<std::map<TaskId, base::Bytes>> claim_all(Term term, const std::vector<Claim>& claims,
                                                        Time now) override {
    ZKP_TRY(const auto claimed,
            change_all(term, claims, [&](DbConnection&, TaskRecord& record, const Claim& claim) {
              return task::claim(record, claim.attempt, claim.worker, term, now);
            }));
    // The inputs are read after the commit, because they are large and other writes would wait.
    std::map<TaskId, base::Bytes> all_inputs;
    for (const TaskId& id : claimed) {
      ZKP_TRY(auto inputs, database_.read([&](DbConnection& c) { return find_inputs(c, id); }));
      if (inputs) all_inputs[id] = *std::move(inputs);
    }
    return all_inputs;
  }
  base::Result<std::set<TaskId>> start_all(Term term, const std::vector<Start>& starts) override {
    return change_all(term, starts, [&](DbConnection&, TaskRecord& record, const Start& start) {
      return task::start(record, start.attempt, start.at);
    });
  }
  base::Status report_progress(Term term, const std::vector<Progress>& progress) override {
    ZKP_CHECK(
        change_all(term, progress, [](DbConnection&, TaskRecord& record, const Progress& report) {
          return task::report_progress(record, report.attempt, report.fraction);
        }));
    return {};
  }
  base::Result<std::set<TaskId>> complete_all(Term term, const std::vector<Completion>& completions,
                                              Time now) override {
    const auto complete = [&](DbConnection& c, TaskRecord& record,
                              const Completion& completion) -> base::Result<Outcome> {
      ZKP_TRY(const task::FileDigests files, files_for(c, record.task));
      if (completion.started_at) task::start(record, completion.attempt, *completion.started_at);
      return task::complete(record, completion.attempt, completion.proof, files, now,
                            completion.stages);
    };
    return change_all(term, completions, complete);
  }
  base::Result<Outcome> release(Term term, const TaskId& id, Attempt attempt,
                                const task::Release& release, Time now) override {
    return change_one(term, id, [&](TaskRecord& record) {
      return task::release(record, attempt, release, term, now);
    });
  }
  base::Result<Outcome> fail(Term term, const TaskId& id, Attempt attempt,
                             const task::Failure& failure, Time now) override {
    return change_one(
        term, id, [&](TaskRecord& record) { return task::fail(record, attempt, failure, now); });
  }
  base::Result<std::vector<TaskId>> fail_overdue(Term term, std::size_t limit, Time now) override {
    const auto fail_some = [&](DbConnection& c,
                               Notifications& notifications) -> base::Result<std::vector<TaskId>> {
      constexpr const char* kSql =
          "SELECT id FROM tasks WHERE finished_at IS NULL "
          "AND deadline_at <= ? ORDER BY deadline_at LIMIT ?";
      ZKP_TRY(auto ids, c.all<TaskId>(read_id, kSql, now, limit));
      ZKP_CHECK(fail_tasks(c, notifications, ids, deadline_failure(), now));
      return ids;
    };
    return database_.write_as_leader(term, fail_some);
  }
  base::Status hash_keys(const ProjectId& project,
                         const std::vector<std::string>& plain_keys) override {
    return database_.write(
        [&](DbConnection& c, Notifications&) { return sqlite::hash_keys(c, project, plain_keys); });
  }
  base::Result<bool> hash_next_keys(std::size_t limit) override {
    return database_.write(
        [&](DbConnection& c, Notifications&) { return sqlite::hash_next_keys(c, limit); });
  }
  base::Result<std::size_t> remove_finished(Term term, Time before, std::size_t limit) override {
    constexpr const char* kSql =
        "DELETE FROM tasks WHERE id IN (SELECT id FROM tasks WHERE finished_at < ? "
        "ORDER BY finished_at LIMIT ?) RETURNING id";
    ZKP_TRY(const auto removed,
            database_.write_as_leader(term, [&](DbConnection& c, Notifications&) {
              return c.all<std::string>(read_text, kSql, before, limit);
            }));
    return removed.size();
  }

 private:
  // Runs a query with each id and the project, and returns the rows that it finds.
  template <class T, class Read>
  base::Result<std::vector<T>> read_each(Read read, const char* sql, const ProjectId& project,
                                         const std::vector<TaskId>& ids) {
    return database_.read([&](DbConnection& c) -> base::Result<std::vector<T>> {
      std::vector<T> items;
      for (const TaskId& id : ids) {
        ZKP_TRY(auto item, c.first<T>(read, sql, id.to_string(), project));
        if (item) items.push_back(*std::move(item));
      }
      return items;
    });
  }

  // Returns the time in the first row of a query, or nullopt if it is NULL or there is no row.
  template <class... Values>
  base::Result<std::optional<Time>> query_time(const char* sql, const Values&... values) {
    const auto read_time = [](const Row& row) { return row.optional_time(0); };
    ZKP_TRY(const auto times, database_.all<std::optional<Time>>(read_time, sql, values...));
    return times.empty() ? std::nullopt : times.front();
  }

  base::Result<Outcome> change_one(Term term, const TaskId& id, const Transition& transition) {
    return database_.write_as_leader(term, [&](DbConnection& c, Notifications& notifications) {
      return change_task(c, notifications, id, transition);
    });
  }
  // Applies change(connection, record, request) to the task of each request, with one commit.
  // Returns the tasks to which it was applied.
  template <class Request, class Change>
  base::Result<std::set<TaskId>> change_all(Term term, const std::vector<Request>& requests,
                                            Change change) {
    std::set<TaskId> applied;
    if (requests.empty()) return applied;
    const auto change_each = [&](DbConnection& c, Notifications& notifications) -> base::Status {
      for (const Request& request : requests) {
        const Transition transition = [&](TaskRecord& record) {
          return change(c, record, request);
        };
        ZKP_TRY(const Outcome outcome, change_task(c, notifications, request.id, transition));
        if (outcome == Outcome::applied) applied.insert(request.id);
      }
      return {};
    };
    ZKP_CHECK(database_.write_as_leader(term, change_each));
    return applied;
  }

  Database& database_;
};

}  // namespace

std::unique_ptr<TaskStore> make_tasks(Database& database) {
  return std::make_unique<SqliteTasks>(database);
}

}  // namespace zkp::cluster::store::sqlite
