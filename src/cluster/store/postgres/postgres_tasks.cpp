#include <algorithm>
#include <array>

#include "cluster/store/postgres/activity.h"
#include "cluster/store/postgres/parts.h"
#include "cluster/store/postgres/submissions.h"
#include "cluster/store/row.h"
#include "cluster/store/search.h"

namespace zkp::cluster::store::postgres {
namespace {

using base::Time;
using task::Status;
using task::Task;

constexpr PgQuery kCancel{"cancel",
                          "SELECT " ZKP_TASK_COLUMNS
                          ", c.applied FROM cancel_task($1, $2) c, LATERAL (SELECT (c.task).*) t"};
constexpr PgQuery kAttempts{
    "attempts", "SELECT " ZKP_ATTEMPT_COLUMNS " FROM attempts WHERE task_id = $1 ORDER BY attempt"};
constexpr PgQuery kHistory{"history",
                           "SELECT " ZKP_TASK_COLUMNS
                           ", a.* FROM tasks t LEFT JOIN (SELECT " ZKP_ATTEMPT_COLUMNS
                           " FROM attempts WHERE task_id = $1) a ON true WHERE t.id = $1"};
constexpr PgQuery kInputsOf{"inputs_of", "SELECT task_id::text, sealed FROM inputs_of($1)"};
constexpr PgQuery kUnfinishedOf{
    "unfinished_of", "SELECT " ZKP_TASK_COLUMNS ", u.expected_signals, " ZKP_READY_KEY_COLUMN
                     " FROM unfinished_of($1) u, LATERAL (SELECT (u.task).*) t"};

constexpr PgQuery kFindAll{"find_all", "SELECT " ZKP_TASK_COLUMNS " FROM tasks_with_ids($1, $2) t"};
// This query does not call tasks_with_ids(), because a function would read the proofs.
constexpr PgQuery kOutlines{
    "outlines", "SELECT " ZKP_OUTLINE_COLUMNS("octet_length") " FROM unnest($2::uuid[]) wanted, "
    "LATERAL (SELECT * FROM tasks o WHERE o.id = wanted OFFSET 0) t WHERE t.project = $1"};
constexpr PgQuery kSearch{
    "search",
    "SELECT " ZKP_TASK_COLUMNS
    ", s.is_match FROM search_tasks($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14) "
    "s, LATERAL (SELECT (s.task).*) t ORDER BY t.id DESC"};
// This scan is much quicker for each task that does not match, but has no limit on their number.
constexpr PgQuery kSearchStatusAndType{
    "search_status_and_type",
    "SELECT " ZKP_TASK_COLUMNS
    " FROM tasks t WHERE (t.status, t.id) < ($4, $2) AND t.status >= $4 "
    "AND t.project = $1 AND t.circuit_type = $5 ORDER BY t.status DESC, t.id DESC LIMIT $3"};
// The names are in the order of SearchIndex.
constexpr std::array kIndexNames = {"labels", "status", "circuit_type", "project"};

constexpr PgQuery kInFlight{"in_flight", "SELECT " ZKP_TASK_COLUMNS
                                         " FROM tasks t WHERE t.status IN ('assigned', 'running') "
                                         "ORDER BY t.id"};
#define HEADS(source)                                                                   \
  "SELECT " ZKP_TASK_COLUMNS                                                            \
  ", h.has_key, h.key_digest, h.memory_bytes, h.weight, h.most_slots, h.proof_system, " \
  "h.is_partial FROM " source " h, LATERAL (SELECT (h.task).*) t ORDER BY t.queue_rank, t.id"
constexpr PgQuery kQueueHeads{"queue_heads", HEADS("heads_of(NULL, $1, $2, $3, $4)")};
constexpr PgQuery kHeadsOfProjects{
    "heads_of_projects",
    HEADS("(SELECT unnest($5::text[]) UNION SELECT (SELECT q.project COLLATE \"default\" FROM "
          "queued_tasks q WHERE q.id = given.id) FROM unnest($6::uuid[]) given (id)) p (name), "
          "heads_of(coalesce(p.name, ''), $1, $2, $3, $4)")};
#undef HEADS
constexpr PgQuery kNextDue{
    "next_due",
    "SELECT least((SELECT min(deadline_at) FROM tasks WHERE finished_at IS NULL AND deadline_at IS "
    "NOT NULL), (SELECT min(not_before) FROM tasks WHERE status = 'pending' AND not_before > $1 "
    "AND not_before <> created_at))"};
constexpr PgQuery kCount{
    "count",
    "SELECT total_count('pending'), total_count('assigned'), total_count('running'), "
    "total_count('completed'), total_count('failed'), total_count('cancelled')"};
// The order of the ids is the order of submission.
constexpr PgQuery kOldestPending{
    "oldest_pending",
    "SELECT created_at FROM tasks WHERE id = (SELECT id FROM queued_tasks ORDER BY id LIMIT 1)"};
constexpr PgQuery kUnfinished{
    "unfinished",
    "SELECT n.tasks, n.memory_floor_bytes, c.memory_bytes, c.constraint_count, u.proofs, "
    "u.worker_ms, c.proof_system FROM (SELECT circuit_id, memory_floor_bytes, count(*) AS tasks "
    "FROM (SELECT circuit_id, memory_floor_bytes FROM queued_tasks UNION ALL "
    "SELECT circuit_id COLLATE \"C\", memory_floor_bytes FROM tasks "
    "WHERE status IN ('assigned', 'running')) t GROUP BY 1, 2) n "
    "JOIN circuits c ON c.id = n.circuit_id COLLATE \"default\", "
    "LATERAL (SELECT sum(proofs)::bigint AS proofs, sum(worker_ms)::bigint - coalesce(("
    "SELECT b.worker_ms FROM background_totals b WHERE b.circuit_id = n.circuit_id), 0) AS "
    "worker_ms "
    "FROM usage_totals WHERE circuit_id = n.circuit_id) u"};

constexpr PgQuery kClaimAll{"claim_all", "SELECT id::text FROM claim_all($1, $2, $3, $4, $5) id"};
constexpr PgQuery kStartAll{"start_tasks", "SELECT id::text FROM start_tasks($1, $2, $3, $4) id"};
constexpr PgQuery kProgress{"progress",
                            "SELECT task_id::text, task_status FROM note_progress($1, $2, $3, $4)"};
constexpr PgQuery kCompleteAll{
    "complete_tasks", "SELECT id::text FROM complete_tasks($1, $2, $3, $4, $5, $6, $7, $8, $9) id"};
constexpr PgQuery kRelease{"release", "SELECT release_task($1, $2, $3, $4, $5, $6, $7, $8)"};
constexpr PgQuery kLose{"lose", "SELECT lose_task($1, $2, $3, $4, $5, $6, $7, $8)"};
constexpr PgQuery kFail{"fail", "SELECT fail_task($1, $2, $3, $4, $5, $6)"};
constexpr PgQuery kFailOverdue{"fail_overdue",
                               "SELECT id::text FROM fail_overdue($1, $2, $3, $4, $5) id"};
constexpr PgQuery kHashKeys{"hash_keys",
                            "SELECT hash_keys_of(ARRAY(SELECT t.id FROM unnest($2::text[]) k, "
                            "task_with_key($1, k) t))"};
constexpr PgQuery kHashNextKeys{"hash_next_keys", "SELECT hash_next_keys($1)"};
constexpr PgQuery kRemoveFinished{"remove_finished", "SELECT remove_finished($1, $2, $3)"};

// Begins the call of a transition with the term, the ids and the attempts of these requests.
//
// A statement for several tasks locks them in order, but two such statements in one transaction
// would not. Such a statement therefore gets its own transaction.
template <class Request>
Call call_for_all(const PgQuery& query, Term term, const std::vector<Request>& requests) {
  std::vector<TaskId> ids;
  std::vector<std::uint64_t> attempts;
  for (const Request& request : requests) {
    ids.push_back(request.id);
    attempts.push_back(request.attempt.value);
  }
  Call call{&query, {}, Call::Turn::alone, {}};
  if (ids.size() == 1) call = {&query, {}, Call::Turn::one_task, ids.front().to_string()};
  call.params.count(term.value).ids(ids).counts(attempts);
  return call;
}

Call call_for_one(const PgQuery& query, Term term, const TaskId& id, Attempt attempt) {
  Call call{&query, {}, Call::Turn::one_task, id.to_string()};
  call.params.count(term.value).id(id).count(attempt.value);
  return call;
}

base::Result<Notification> read_changed_task(const Row& row) {
  ZKP_TRY(const TaskId id, read_id(row));
  ZKP_TRY(const Status status, task::parse_status(row.text(1)));
  return Notification{Notification::Kind::task_changed, id, status};
}

class PostgresTasks final : public TaskStore {
 public:
  explicit PostgresTasks(PgDatabase& database) : database_(database) {}

  base::Result<Submitted> submit(const Submission& submission, std::size_t max_pending) override {
    return postgres::submit(database_, submission, max_pending);
  }
  base::Result<std::vector<base::Result<Submitted>>> submit_all(const Batch& batch,
                                                                std::size_t max_pending) override {
    return postgres::submit_all(database_, batch, max_pending);
  }
  base::Result<AdmissionState> admission_state(const ProjectId& project,
                                               const std::vector<std::string>& keys) override {
    return postgres::admission_state(database_, project, keys);
  }
  base::Result<Task> cancel(const TaskId& id, Time now) override {
    const Call call{&kCancel, Params().id(id).time(now), Call::Turn::one_task, id.to_string()};
    ZKP_TRY(const Rows rows, database_.writer.run(call));
    if (rows.empty()) return no_task(id);
    ZKP_TRY(Task task, read_task(rows[0]));
    if (!rows.flag(0, kTaskColumns)) return task_has_ended(task);
    database_.announce({{Notification::Kind::task_changed, id, Status::cancelled}});
    return task;
  }

  base::Result<Task> find(const TaskId& id) override { return find_task(database_, id); }
  base::Result<std::vector<task::AttemptRecord>> attempts_of(const TaskId& id) override {
    return database_.all<task::AttemptRecord>(read_attempt, kAttempts, Params().id(id));
  }
  base::Result<TaskHistory> history_of(const TaskId& id) override {
    ZKP_TRY(const Rows rows, database_.pool.read(kHistory, Params().id(id)));
    if (rows.empty()) return no_task(id);
    TaskHistory history;
    ZKP_TRY(history.task, read_task(rows[0]));
    for (int row = 0; row < rows.count() && !rows.is_null(row, kTaskColumns); ++row)
      history.attempts.push_back(read_attempt_at(rows[row], kTaskColumns));
    std::ranges::sort(history.attempts, {}, &task::AttemptRecord::attempt);
    return history;
  }
  base::Result<base::Bytes> sealed_inputs(const TaskId& id) override {
    ZKP_TRY(auto inputs, inputs_of({id}));
    if (inputs.empty()) return no_inputs(id);
    return std::move(inputs.at(id));
  }
  base::Result<std::map<TaskId, Unfinished>> find_unfinished(
      const std::vector<TaskId>& ids) override {
    ZKP_TRY(const Rows rows, database_.pool.read(kUnfinishedOf, Params().ids(ids)));
    std::map<TaskId, Unfinished> found;
    for (int row = 0; row < rows.count(); ++row) {
      ZKP_TRY(Unfinished one, read_unfinished(rows[row]));
      const TaskId id = one.task.id;
      found[id] = std::move(one);
    }
    return found;
  }
  base::Result<std::vector<Task>> find_all(const ProjectId& project,
                                           const std::vector<TaskId>& ids) override {
    return database_.all<Task>(read_task, kFindAll, Params().text(project.value).ids(ids));
  }
  base::Result<std::vector<TaskOutline>> outlines(const ProjectId& project,
                                                  const std::vector<TaskId>& ids) override {
    return database_.all<TaskOutline>(read_outline, kOutlines,
                                      Params().text(project.value).ids(ids));
  }
  base::Result<TaskPage> search(const TaskFilter& filter) override {
    const IdRange range = id_range_of(filter);
    Params params;
    if (filter.max_skipped == kSkipAll && filter.status && !filter.circuit_type.empty()) {
      params.text(filter.project.value).id(range.end).count(filter.limit + 1);
      params.text(name_of(*filter.status)).text(filter.circuit_type);
      ZKP_TRY(auto tasks, database_.all<Task>(read_task, kSearchStatusAndType, params));
      return page_of(filter, std::move(tasks), std::nullopt);
    }
    params.text(filter.project.value)
        .text(kIndexNames.at(static_cast<std::size_t>(index_for(filter))));
    params.id(range.first).id(range.end).count(filter.limit + 1).count(filter.max_skipped);
    params.text_or_null(filter.status ? name_of(*filter.status) : "");
    params.text_or_null(filter.circuit_type).texts(filter.labels).text_or_null(filter.worker.value);
    params.time(filter.created_from).time(filter.created_until);
    params.text_or_null(filter.circuit_id).text_or_null(filter.id_suffix);
    ZKP_TRY(const Rows rows, database_.pool.read(kSearch, params));
    ZKP_TRY(std::vector<Task> tasks, rows.all<Task>(read_task));
    std::optional<TaskId> stopped_at;
    if (!rows.empty() && !rows.flag(rows.count() - 1, kTaskColumns)) {
      stopped_at = tasks.back().id;
      tasks.pop_back();
    }
    return page_of(filter, std::move(tasks), stopped_at);
  }
  base::Result<std::vector<Task>> in_flight() override {
    return database_.all<Task>(read_task, kInFlight);
  }
  base::Result<std::vector<task::QueuedTask>> queue_heads(
      std::size_t limit, Time now, const std::optional<task::Abilities>& abilities,
      const std::optional<task::SomeProjects>& only) override {
    Params params;
    params.count(limit).time(now);
    if (abilities) {
      std::vector<Params> largest;
      for (const auto& [system, bytes] : *abilities)
        largest.emplace_back().text(system).count(bytes);
      params.columns(largest, {Params::Type::text, Params::Type::bigint});
    } else {
      params.null().null();
    }
    if (!only) return database_.all<task::QueuedTask>(read_queued_task, kQueueHeads, params);
    std::vector<std::string> names;
    for (const ProjectId& project : only->names) names.push_back(project.value);
    params.texts(names).ids(only->of_tasks);
    return database_.all<task::QueuedTask>(read_queued_task, kHeadsOfProjects, params);
  }
  base::Result<std::optional<Time>> next_due(Time now) override {
    ZKP_TRY(const Rows rows, database_.pool.read(kNextDue, Params().time(now)));
    return rows[0].optional_time(0);
  }

  base::Result<Counts> counts() override {
    ZKP_TRY(const Rows rows, database_.pool.read(kCount));
    return read_counts(rows[0]);
  }
  base::Result<std::optional<Time>> oldest_pending() override {
    ZKP_TRY(const Rows rows, database_.pool.read(kOldestPending));
    return rows.empty() ? std::nullopt : rows[0].optional_time(0);
  }
  base::Result<Activity> activity(const ProjectId& project, const Interval& interval) override {
    return database_.pool.use(
        [&](PgConnection& c) { return postgres::activity(c, project, interval); });
  }
  base::Result<std::vector<Backlog>> backlog() override {
    database_.usage_counter.catch_up();
    ZKP_TRY(const auto all, database_.all<UnfinishedTasks>(read_unfinished_tasks, kUnfinished));
    return backlog_of(all);
  }

  base::Result<std::map<TaskId, base::Bytes>> claim_all(Term term, const std::vector<Claim>& claims,
                                                        Time now) override {
    if (claims.empty()) return std::map<TaskId, base::Bytes>();
    std::vector<Params> workers;
    for (const Claim& claim : claims) workers.emplace_back().text(claim.worker.value);
    Call call = call_for_all(kClaimAll, term, claims);
    call.params.columns(workers, {Params::Type::text}).time(now);
    ZKP_TRY(const auto claimed, database_.change_tasks(std::move(call), Status::assigned));
    // The inputs are read after the commit, because they are large and other writes would wait.
    return inputs_of(claimed);
  }
  base::Result<std::set<TaskId>> start_all(Term term, const std::vector<Start>& starts) override {
    if (starts.empty()) return std::set<TaskId>();
    std::vector<Params> times;
    for (const Start& start : starts) times.emplace_back().time(start.at);
    Call call = call_for_all(kStartAll, term, starts);
    call.params.columns(times, {Params::Type::timestamptz});
    ZKP_TRY(const auto started, database_.change_tasks(std::move(call), Status::running));
    return std::set(started.begin(), started.end());
  }
  base::Status report_progress(Term term, const std::vector<Progress>& progress) override {
    std::vector<double> fractions;
    fractions.reserve(progress.size());
    for (const Progress& report : progress)
      fractions.push_back(task::clamp_progress(report.fraction));
    Call call = call_for_all(kProgress, term, progress);
    call.turn = Call::Turn::many_tasks;  // The statement skips locked rows.
    call.params.reals(fractions);
    ZKP_TRY(const Rows rows, database_.writer.run(std::move(call)));
    ZKP_TRY(const Notifications notifications, rows.all<Notification>(read_changed_task));
    database_.announce(notifications);
    return {};
  }
  base::Result<std::set<TaskId>> complete_all(Term term, const std::vector<Completion>& completions,
                                              Time now) override {
    if (completions.empty()) return std::set<TaskId>();
    std::vector<Params> proofs;
    for (const auto& [id, attempt, proof, started_at, stages] : completions) {
      proofs.emplace_back()
          .text(proof.proof_json)
          .text(proof.public_signals_json)
          .text(proof.receipt)
          .time(started_at)
          .text_or_null(write_stages(stages).value_or(""));
    }
    Call call = call_for_all(kCompleteAll, term, completions);
    using enum Params::Type;
    call.params.columns(proofs, {text, text, text, timestamptz, text}).time(now);
    ZKP_TRY(const auto completed, database_.change_tasks(std::move(call), Status::completed));
    return std::set(completed.begin(), completed.end());
  }
  base::Result<Outcome> release(Term term, const TaskId& id, Attempt attempt,
                                const task::Release& release, Time now) override {
    Call call = call_for_one(release.is_loss ? kLose : kRelease, term, id, attempt);
    call.params.time(release.not_before).number(release.counts() ? 1 : 0);
    call.params.count(release.memory_floor_bytes).text(release.outcome()).time(now);
    return change_one(std::move(call), id, Status::pending);
  }
  base::Result<Outcome> fail(Term term, const TaskId& id, Attempt attempt,
                             const task::Failure& failure, Time now) override {
    Call call = call_for_one(kFail, term, id, attempt);
    call.params.text(name_of(failure.code)).text(failure.message).time(now);
    return change_one(std::move(call), id, Status::failed);
  }
  base::Result<std::vector<TaskId>> fail_overdue(Term term, std::size_t limit, Time now) override {
    const task::Failure failure = deadline_failure();
    Call call{&kFailOverdue, {}, Call::Turn::many_tasks, {}};
    call.params.count(term.value).count(limit);
    call.params.text(name_of(failure.code)).text(failure.message).time(now);
    return database_.change_tasks(std::move(call), Status::failed);
  }
  base::Status hash_keys(const ProjectId& project,
                         const std::vector<std::string>& plain_keys) override {
    ZKP_CHECK(database_.pool.write(kHashKeys, Params().text(project.value).texts(plain_keys)));
    return {};
  }
  base::Result<bool> hash_next_keys(std::size_t limit) override {
    ZKP_TRY(const Rows rows, database_.pool.write(kHashNextKeys, Params().count(limit)));
    return rows.flag(0, 0);
  }
  base::Result<std::size_t> remove_finished(Term term, Time before, std::size_t limit) override {
    // The call does not use the writer, because transitions would wait for this long statement.
    const Params params = Params().count(term.value).time(before).count(limit);
    ZKP_TRY(const Rows rows, database_.pool.write(kRemoveFinished, params));
    return static_cast<std::size_t>(rows.unsigned_number(0, 0));
  }

 private:
  // Returns the encrypted inputs of the tasks, except of those that have ended.
  base::Result<std::map<TaskId, base::Bytes>> inputs_of(const std::vector<TaskId>& ids) {
    ZKP_TRY(const Rows rows, database_.pool.read(kInputsOf, Params().ids(ids)));
    std::map<TaskId, base::Bytes> inputs;
    for (int row = 0; row < rows.count(); ++row) {
      ZKP_TRY(const TaskId id, read_id(rows[row]));
      inputs[id] = rows.bytes(row, 1);
    }
    return inputs;
  }
  // Runs a call that returns whether the task now has this status, and announces that.
  base::Result<Outcome> change_one(Call call, const TaskId& id, Status status) {
    ZKP_TRY(const Rows rows, database_.writer.run(std::move(call)));
    if (!rows.flag(0, 0)) return Outcome::superseded;
    database_.announce({{Notification::Kind::task_changed, id, status}});
    return Outcome::applied;
  }

  PgDatabase& database_;
};

}  // namespace

std::unique_ptr<TaskStore> make_tasks(PgDatabase& database) {
  return std::make_unique<PostgresTasks>(database);
}

}  // namespace zkp::cluster::store::postgres
