#include "network/store/postgres/postgres_store.h"

#include "network/store/notifier.h"
#include "network/store/postgres/access.h"
#include "network/store/postgres/accounts.h"
#include "network/store/postgres/activity.h"
#include "network/store/postgres/batches.h"
#include "network/store/postgres/inventory.h"
#include "network/store/postgres/migrations.h"
#include "network/store/postgres/notification_channel.h"
#include "network/store/postgres/pool.h"
#include "network/store/postgres/postgres_uploads.h"
#include "network/store/postgres/rows.h"
#include "network/store/postgres/steps.h"
#include "network/store/postgres/transitions.h"
#include "network/store/postgres/turns.h"
#include "network/store/postgres/writer.h"

namespace zkp::network::store {
namespace {

using base::ErrorCode;
using base::Time;
using postgres::Call;
using postgres::Connection;
using postgres::Notifications;
using postgres::Rows;
using task::Status;
using task::Task;

constexpr int kTakeovers = 3;

class PostgresStore final : public Store {
 public:
  explicit PostgresStore(const PostgresOptions& options)
      : channel_(options, notifier_), readers_(options), lockers_(options, 4), writer_(options) {}

  base::Result<Submitted> submit(const Submission& submission, std::size_t max_pending) override {
    ZKP_TRY(const Rows rows, writer_.run(postgres::submit(submission, max_pending)));
    ZKP_TRY(const postgres::SubmitAnswer answer, postgres::read_submitted(rows, submission));
    if (answer.earlier) {
      ZKP_TRY(Task task, find(*answer.earlier));
      return Submitted{std::move(task), false};
    }
    Notifications notifications;
    if (answer.circuit_is_new)
      notifications.push_back({Notification::Kind::circuit_changed, {}, {}});
    notifications.push_back({Notification::Kind::submitted, submission.id, Status::pending});
    announce(notifications);
    return Submitted{accepted_task(submission), true};
  }
  base::Result<std::vector<base::Result<Submitted>>> submit_all(const Batch& batch,
                                                                std::size_t max_pending) override {
    const postgres::Turns::Turn turn(turns_, batch.submissions.front().project.value);
    ZKP_TRY(const Rows rows, run_apart(lockers_, postgres::submit_all(batch, max_pending)));
    ZKP_TRY(postgres::BatchAnswer answer, postgres::read_batch(rows, batch));
    announce(answer.notifications);
    return std::move(answer.results);
  }
  base::Result<Standing> standing(const ProjectId& project,
                                  const std::vector<std::string>& keys) override {
    return readers_.use([&](Connection& c) { return postgres::standing(c, project, keys); });
  }
  base::Result<Task> find(const TaskId& id) override {
    return readers_.use([&](Connection& c) { return postgres::find_task(c, id); });
  }
  base::Result<std::vector<Task>> list(const TaskFilter& filter) override {
    return readers_.use([&](Connection& c) { return postgres::list_tasks(c, filter); });
  }
  base::Result<Counts> counts() override { return readers_.use(postgres::count_tasks); }
  base::Result<std::optional<Time>> oldest_pending() override {
    return readers_.use(postgres::oldest_pending);
  }
  base::Result<Activity> activity(const ProjectId& project, const Interval& interval) override {
    return readers_.use([&](Connection& c) { return postgres::activity(c, project, interval); });
  }
  base::Result<std::vector<Backlog>> backlog() override { return usage_book_.backlog(); }
  base::Result<UsagePage> usage(const UsageFilter& filter) override {
    return usage_book_.usage(filter);
  }
  base::Result<std::vector<UsageTotal>> usage_totals(
      std::size_t limit, const std::optional<ProjectId>& project) override {
    return usage_book_.totals(limit, project);
  }
  base::Result<std::vector<task::QueuedTask>> queue_heads(
      std::size_t limit, base::Time now, const std::optional<task::Abilities>& abilities) override {
    return readers_.use(
        [&](Connection& c) { return postgres::queue_heads(c, limit, now, abilities); });
  }
  base::Result<Task> cancel(const TaskId& id, Time now) override {
    ZKP_TRY(const Rows rows, writer_.run(postgres::cancel(id, now)));
    ZKP_TRY(Task task, postgres::read_cancelled(rows, id));
    announce({{Notification::Kind::task_changed, id, Status::cancelled}});
    return task;
  }

  base::Result<Circuit> find_circuit(const CircuitId& id) override {
    return readers_.use([&](Connection& c) { return postgres::find_circuit(c, id); });
  }
  base::Result<Circuit> find_circuit_by_key(const ProjectId& project,
                                            const std::string& key_digest) override {
    return readers_.use(
        [&](Connection& c) { return postgres::find_circuit_by_key(c, project, key_digest); });
  }
  base::Result<std::vector<Circuit>> circuits_of(const CircuitName& name,
                                                 std::size_t limit) override {
    return readers_.use([&](Connection& c) { return postgres::circuits_of(c, name, limit); });
  }
  base::Result<Circuit> current_circuit(const CircuitName& name) override {
    return readers_.use([&](Connection& c) { return postgres::current_circuit(c, name); });
  }
  base::Result<Outcome> set_current(const CircuitName& name, const VersionChange& change) override {
    ZKP_TRY(const Rows rows, writer_.run(postgres::set_current(name, change)));
    return rows.flag(0, 0) ? Outcome::applied : Outcome::superseded;
  }
  base::Result<std::vector<Circuit>> registered_circuits(const CircuitName& after,
                                                         std::size_t limit) override {
    return readers_.use(
        [&](Connection& c) { return postgres::registered_circuits(c, after, limit); });
  }
  base::Result<std::set<std::string>> existing_names(
      const ProjectId& project, const std::vector<std::string>& names) override {
    return readers_.use([&](Connection& c) { return postgres::existing_names(c, project, names); });
  }
  base::Result<Circuit> register_circuit(const CircuitName& name, const Circuit& circuit,
                                         const Author& author, const VersionTerms& terms) override {
    ZKP_TRY(const Rows rows,
            run_apart(lockers_, postgres::register_circuit(name, circuit, author, terms)));
    ZKP_TRY(const CircuitId id, postgres::read_registered(rows, terms));
    auto registered = find_circuit(id);
    if (registered.ok() || registered.error().code != ErrorCode::not_found) return registered;
    Circuit deleted = circuit;  // by another request, just now
    deleted.id = id;
    deleted.ready = true;
    return deleted;
  }
  base::Result<Inventory> inventory(const ProjectId& project,
                                    const std::set<std::string>& digests) override {
    return readers_.use([&](Connection& c) { return postgres::inventory(c, project, digests); });
  }
  base::Status charge_built_in(const ProjectId& project, const statement::Shape& shape,
                               const BuiltInCharge& charge) override {
    return readers_.write(
        [&](Connection& c) { return postgres::charge_built_in(c, project, shape, charge); });
  }

  base::Status delete_circuits(const Deletion& deletion) override {
    const postgres::Turns::Turn turn(turns_, deletion.name.project.value);
    ZKP_TRY(const Rows rows, run_apart(lockers_, postgres::delete_circuits(deletion)));
    return postgres::read_deleted(rows, deletion);
  }
  base::Result<Circuit> deleted_circuit(const ProjectId& project,
                                        const std::string& id_or_digest) override {
    return readers_.use(
        [&](Connection& c) { return postgres::deleted_circuit(c, project, id_or_digest); });
  }
  base::Result<std::vector<Holding>> holdings(const std::optional<ProjectId>& project,
                                              base::Time since) override {
    return readers_.use([&](Connection& c) { return postgres::holdings(c, project, since); });
  }
  base::Result<std::set<std::string>> files_of_circuits() override {
    return readers_.use(postgres::files_of_circuits);
  }

  base::Status set_inputs(const CircuitId& id, const statement::InputSignals& inputs) override {
    ZKP_TRY(const Rows rows, run_apart(lockers_, postgres::set_inputs(id, inputs)));
    if (rows.count() > 0) return {};
    return base::Error{ErrorCode::not_found, fmt::format("there is no circuit {}", id.to_string())};
  }

  base::Status add_api_key(const ApiKey& key, const Author& author) override {
    ZKP_TRY(const Rows rows, writer_.run(postgres::add_api_key(key, author)));
    return rows.empty() ? api_key_id_is_taken() : base::Status();
  }
  base::Result<std::vector<ApiKey>> api_keys(const std::optional<ProjectId>& project) override {
    return readers_.use([&](Connection& c) { return postgres::api_keys(c, project); });
  }
  base::Status revoke_api_key(const std::string& id, const Author& author, Time now) override {
    ZKP_TRY(const Rows rows, writer_.run(postgres::revoke_api_key(id, author, now)));
    return rows.empty() ? no_api_key(id) : base::Status();
  }
  base::Result<std::map<ProjectId, Allowance>> allowances() override {
    return readers_.use(postgres::allowances);
  }
  base::Status set_allowance(const ProjectId& project, const Allowance& allowance,
                             const Author& author, base::Time now) override {
    ZKP_CHECK(writer_.run(postgres::set_allowance(project, allowance, author, now)));
    return {};
  }
  base::Result<std::vector<AuditEntry>> audit_log(const AuditFilter& filter) override {
    return readers_.use([&](Connection& c) { return postgres::audit_log(c, filter); });
  }

  UploadStore& uploads() override { return *uploads_; }

  base::Status check() override { return readers_.write(postgres::check_version); }
  base::Result<std::optional<Time>> restored_at() override {
    return readers_.write(postgres::note_restore);
  }
  base::Result<Time> now() override { return readers_.use(postgres::server_time); }

  std::unique_ptr<Subscription> subscribe(Listener listener) override {
    auto subscription = notifier_.subscribe(std::move(listener));
    channel_.wake();
    return subscription;
  }

  base::Status take_leadership(Term term) override {
    for (int takeover = 1;; ++takeover) {
      const auto taken = writer_.run(postgres::take_leadership(term));
      if (taken) {
        usage_book_.keep_counting();
        return {};
      }
      if (taken.error().code != ErrorCode::unavailable || takeover == kTakeovers) {
        return taken.error();
      }
      ZKP_CHECK(readers_.write([](Connection& c) { return c.query(postgres::kEvictLeaders); }));
    }
  }
  base::Result<Term> last_term() override { return readers_.use(postgres::last_term); }

  // Reads the inputs outside of the write transaction, because they are large and other transitions
  // would wait.
  base::Result<std::map<TaskId, base::Bytes>> claim_all(Term term,
                                                        const std::vector<Claiming>& claims,
                                                        Time now) override {
    if (claims.empty()) return std::map<TaskId, base::Bytes>();
    ZKP_TRY(const auto claimed, steps(postgres::claim_all(term, claims, now), Status::assigned));
    const std::vector<TaskId> ids(claimed.begin(), claimed.end());
    return readers_.use([&](Connection& c) { return postgres::inputs_of(c, ids); });
  }
  base::Result<std::set<TaskId>> start_all(Term term, const std::vector<Starting>& starts,
                                           Time now) override {
    if (starts.empty()) return std::set<TaskId>();
    return steps(postgres::start_all(term, starts, now), Status::running);
  }
  base::Result<std::set<TaskId>> complete_all(Term term, const std::vector<Completing>& completions,
                                              Time now) override {
    if (completions.empty()) return std::set<TaskId>();
    return steps(postgres::complete_all(term, completions, now), Status::completed);
  }
  base::Result<std::map<TaskId, Unfinished>> find_unfinished(
      const std::vector<TaskId>& ids) override {
    return readers_.use([&](Connection& c) { return postgres::find_unfinished(c, ids); });
  }

  base::Result<std::optional<base::Bytes>> claim(Term term, const TaskId& id, Attempt attempt,
                                                 const WorkerId& worker, Time now) override {
    ZKP_TRY(auto inputs, claim_all(term, {{id, attempt, worker}}, now));
    if (inputs.empty()) return std::optional<base::Bytes>();
    return std::optional(std::move(inputs.at(id)));
  }
  base::Result<Outcome> start(Term term, const TaskId& id, Attempt attempt, Time now) override {
    ZKP_TRY(const auto started, start_all(term, {{id, attempt}}, now));
    return started.empty() ? Outcome::superseded : Outcome::applied;
  }
  base::Status report_progress(Term term, const std::vector<Progress>& progress) override {
    ZKP_TRY(const Rows rows, writer_.run(postgres::report_progress(term, progress)));
    ZKP_TRY(const Notifications notifications, postgres::read_progress_notifications(rows));
    announce(notifications);
    return {};
  }
  base::Result<Outcome> complete(Term term, const TaskId& id, Attempt attempt,
                                 const task::Proof& proof, Time now) override {
    ZKP_TRY(const auto completed, complete_all(term, {{id, attempt, proof}}, now));
    return completed.empty() ? Outcome::superseded : Outcome::applied;
  }
  base::Result<Outcome> release(Term term, const TaskId& id, Attempt attempt,
                                const Release& release, Time now) override {
    return step(postgres::release({term, id, attempt, now}, release), id, Status::pending);
  }
  base::Result<Outcome> fail(Term term, const TaskId& id, Attempt attempt,
                             const task::Failure& failure, Time now) override {
    return step(postgres::fail({term, id, attempt, now}, failure), id, Status::failed);
  }
  base::Result<std::vector<TaskId>> fail_overdue(Term term, std::size_t limit, Time now) override {
    ZKP_TRY(const Rows rows, writer_.run(postgres::fail_overdue(term, limit, now)));
    return failed(rows, {});
  }
  base::Result<base::Bytes> sealed_inputs(const TaskId& id) override {
    return readers_.use([&](Connection& c) { return postgres::find_inputs(c, id); });
  }
  base::Result<statement::ExpectedSignals> expected_signals(const TaskId& id) override {
    return readers_.use([&](Connection& c) { return postgres::find_expected(c, id); });
  }
  base::Result<std::vector<Task>> in_flight() override {
    return readers_.use(postgres::tasks_in_flight);
  }
  base::Result<std::optional<Time>> next_due(Time now) override {
    return readers_.use([&](Connection& c) { return postgres::next_due(c, now); });
  }

  base::Result<std::vector<Circuit>> wanted_circuits() override {
    return readers_.use(postgres::wanted_circuits);
  }
  base::Result<Circuit> publish_circuit(Term term, const Circuit& circuit) override {
    ZKP_TRY(const Rows rows, writer_.run(postgres::publish_circuit(term, circuit)));
    if (rows.flag(0, 0)) announce({{Notification::Kind::circuit_changed, {}, {}}});
    return find_circuit(circuit.id);
  }
  base::Result<std::vector<TaskId>> fail_circuit(Term term, const CircuitId& id,
                                                 const task::Failure& failure, Time now) override {
    ZKP_TRY(const Rows rows, writer_.run(postgres::fail_circuit(term, id, failure, now)));
    return failed(rows, {{Notification::Kind::circuit_changed, {}, {}}});
  }
  base::Result<std::size_t> remove_finished(Term term, Time before, std::size_t limit) override {
    // Not on the writer's connection, because transitions would wait for this long statement.
    const Call call = postgres::remove_finished(term, before, limit);
    ZKP_TRY(const Rows rows, readers_.write([&](Connection& connection) {
      return connection.query(*call.query, call.params);
    }));
    return static_cast<std::size_t>(rows.unsigned_number(0, 0));
  }
  base::Result<std::vector<AttemptRecord>> attempts_of(const TaskId& id) override {
    return readers_.use([&](Connection& c) { return postgres::attempts_of(c, id); });
  }

 private:
  // Runs a leader's transition of one task to `status`.
  base::Result<Outcome> step(Call call, const TaskId& id, Status status) {
    ZKP_TRY(const Rows rows, writer_.run(std::move(call)));
    if (!rows.flag(0, 0)) return Outcome::superseded;
    announce({{Notification::Kind::task_changed, id, status}});
    return Outcome::applied;
  }
  // The same for many tasks. Returns those for which it was applied.
  base::Result<std::set<TaskId>> steps(Call call, Status status) {
    ZKP_TRY(const Rows rows, writer_.run(std::move(call)));
    ZKP_TRY(const std::vector<TaskId> ids, postgres::read_ids(rows));
    Notifications notifications;
    for (const TaskId& id : ids)
      notifications.push_back({Notification::Kind::task_changed, id, status});
    announce(notifications);
    return std::set(ids.begin(), ids.end());
  }
  // Returns the ids of the tasks that a call has failed, and sends their notifications.
  base::Result<std::vector<TaskId>> failed(const Rows& rows, Notifications notifications) {
    ZKP_TRY(std::vector<TaskId> ids, postgres::read_ids(rows));
    for (const TaskId& id : ids)
      notifications.push_back({Notification::Kind::task_changed, id, Status::failed});
    announce(notifications);
    return ids;
  }
  // Sends notifications to the listeners of this process and, through the database, of the others.
  void announce(const Notifications& notifications) {
    notifier_.post(notifications);
    channel_.send(notifications);
  }

  Notifier notifier_;
  postgres::NotificationChannel channel_;
  postgres::Pool readers_;
  // Calls that can wait for a project's locks have their own connections, so that reads do not wait too.
  postgres::Pool lockers_;
  postgres::Turns turns_;
  const std::unique_ptr<UploadStore> uploads_ = postgres::make_uploads(readers_, lockers_);
  postgres::Writer writer_;
  postgres::UsageBook usage_book_{readers_};
};

}  // namespace

base::Status check_is_used(const PostgresOptions& options) {
  ZKP_TRY(const std::unique_ptr<Connection> connection, postgres::Primary::of(options)->connect());
  ZKP_TRY(const bool is_empty, postgres::is_empty(*connection));
  if (!is_empty) return {};
  return base::Error{base::ErrorCode::failed_precondition,
                     "the database is empty, so it is not that of a network. Check --database, and "
                     "whether a restore has succeeded"};
}

base::Result<std::unique_ptr<Store>> open_postgres_store(const PostgresOptions& options) {
  const auto primary = postgres::Primary::of(options);
  ZKP_TRY(const std::unique_ptr<Connection> connection, primary->connect());
  ZKP_CHECK(postgres::migrate(*connection));
  return std::unique_ptr<Store>(std::make_unique<PostgresStore>(options));
}

}  // namespace zkp::network::store
