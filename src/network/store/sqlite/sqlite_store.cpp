#include "network/store/sqlite/sqlite_store.h"

#include <mutex>

#include "base/os/folder.h"
#include "network/store/notifier.h"
#include "network/store/sqlite/access.h"
#include "network/store/sqlite/accounts.h"
#include "network/store/sqlite/activity.h"
#include "network/store/sqlite/connection.h"
#include "network/store/sqlite/inventory.h"
#include "network/store/sqlite/migrations.h"
#include "network/store/sqlite/rows.h"
#include "network/store/sqlite/sqlite_uploads.h"
#include "network/store/sqlite/transitions.h"
#include "network/store/sqlite/writer.h"

namespace zkp::network::store {
namespace {

using base::Time;
using sqlite::Connection;
using sqlite::Notifications;
using task::Task;

// Connections for queries: one for each concurrent query. Keeps up to 8 idle connections.
// Thread-safe.
class Readers {
 public:
  explicit Readers(std::filesystem::path file) : file_(std::move(file)) {}

  // read(Connection&) -> Result<T>
  template <class Read>
  auto use(Read read) -> std::invoke_result_t<Read, Connection&> {
    auto connection = take();
    if (!connection) return std::move(connection).error();
    auto result = read(**connection);
    give_back(*std::move(connection));
    return result;
  }

 private:
  static constexpr std::size_t kMaxKept = 8;

  base::Result<std::unique_ptr<Connection>> take() {
    {
      const std::lock_guard lock(mutex_);
      if (!idle_.empty()) {
        auto connection = std::move(idle_.back());
        idle_.pop_back();
        return connection;
      }
    }
    return Connection::open(file_, Connection::Mode::read);
  }
  void give_back(std::unique_ptr<Connection> connection) {
    const std::lock_guard lock(mutex_);
    if (idle_.size() < kMaxKept) idle_.push_back(std::move(connection));
  }

  std::filesystem::path file_;
  std::mutex mutex_;
  std::vector<std::unique_ptr<Connection>> idle_;
};

class SqliteStore final : public Store {
 public:
  SqliteStore(std::optional<base::FolderLock> lock, const std::filesystem::path& file,
              std::unique_ptr<Connection> connection)
      : lock_(std::move(lock)),
        readers_(file),
        writer_(std::move(connection),
                [this](const Notifications& notifications) { notifier_.post(notifications); }) {}

  base::Result<Submitted> submit(const Submission& submission, std::size_t max_pending) override {
    return writer_.write([&](Connection& connection, Notifications& notifications) {
      return sqlite::submit(connection, notifications, submission, max_pending);
    });
  }
  base::Result<std::vector<base::Result<Submitted>>> submit_all(const Batch& batch,
                                                                std::size_t max_pending) override {
    return writer_.write([&](Connection& connection, Notifications& notifications) {
      return sqlite::submit_all(connection, notifications, batch, max_pending);
    });
  }
  base::Result<Standing> standing(const ProjectId& project,
                                  const std::vector<std::string>& keys) override {
    return readers_.use([&](Connection& c) { return sqlite::standing(c, project, keys); });
  }
  base::Result<Task> find(const TaskId& id) override {
    return readers_.use([&](Connection& c) { return sqlite::find_task(c, id); });
  }
  base::Result<std::vector<Task>> list(const TaskFilter& filter) override {
    return readers_.use([&](Connection& c) { return sqlite::list_tasks(c, filter); });
  }
  base::Result<Counts> counts() override { return readers_.use(sqlite::count_tasks); }
  base::Result<std::optional<Time>> oldest_pending() override {
    return readers_.use(sqlite::oldest_pending);
  }
  base::Result<Activity> activity(const ProjectId& project, const Interval& interval) override {
    return readers_.use([&](Connection& c) { return sqlite::activity(c, project, interval); });
  }
  base::Result<std::vector<Backlog>> backlog() override { return readers_.use(sqlite::backlog); }
  base::Result<UsagePage> usage(const UsageFilter& filter) override {
    return readers_.use([&](Connection& c) { return sqlite::usage(c, filter); });
  }
  base::Result<std::vector<UsageTotal>> usage_totals(
      std::size_t limit, const std::optional<ProjectId>& project) override {
    return readers_.use([&](Connection& c) { return sqlite::usage_totals(c, limit, project); });
  }
  base::Result<std::vector<task::QueuedTask>> queue_heads(
      std::size_t limit, base::Time now, const std::optional<task::Abilities>& abilities) override {
    return readers_.use(
        [&](Connection& c) { return sqlite::queue_heads(c, limit, now, abilities); });
  }
  base::Result<Task> cancel(const TaskId& id, Time now) override {
    return writer_.write([&](Connection& connection, Notifications& notifications) {
      return sqlite::cancel(connection, notifications, id, now);
    });
  }

  base::Result<Circuit> find_circuit(const CircuitId& id) override {
    return readers_.use([&](Connection& c) { return sqlite::find_circuit(c, id); });
  }
  base::Result<Circuit> find_circuit_by_key(const ProjectId& project,
                                            const std::string& key_digest) override {
    return readers_.use(
        [&](Connection& c) { return sqlite::find_circuit_by_key(c, project, key_digest); });
  }
  base::Result<std::vector<Circuit>> circuits_of(const CircuitName& name,
                                                 std::size_t limit) override {
    return readers_.use([&](Connection& c) { return sqlite::circuits_of(c, name, limit); });
  }
  base::Result<Circuit> current_circuit(const CircuitName& name) override {
    return readers_.use([&](Connection& c) { return sqlite::current_circuit(c, name); });
  }
  base::Result<Outcome> set_current(const CircuitName& name, const VersionChange& change) override {
    return writer_.write([&](Connection& connection, Notifications&) {
      return sqlite::set_current(connection, name, change);
    });
  }
  base::Result<std::vector<Circuit>> registered_circuits(const CircuitName& after,
                                                         std::size_t limit) override {
    return readers_.use(
        [&](Connection& c) { return sqlite::registered_circuits(c, after, limit); });
  }
  base::Result<std::set<std::string>> existing_names(
      const ProjectId& project, const std::vector<std::string>& names) override {
    return readers_.use([&](Connection& c) { return sqlite::existing_names(c, project, names); });
  }
  base::Result<Circuit> register_circuit(const CircuitName& name, const Circuit& circuit,
                                         const Author& author, const VersionTerms& terms) override {
    return writer_.write([&](Connection& connection, Notifications&) {
      return sqlite::register_circuit(connection, name, circuit, author, terms);
    });
  }
  base::Result<Inventory> inventory(const ProjectId& project,
                                    const std::set<std::string>& digests) override {
    return readers_.use([&](Connection& c) { return sqlite::inventory(c, project, digests); });
  }
  base::Status charge_built_in(const ProjectId& project, const statement::Shape& shape,
                               const BuiltInCharge& charge) override {
    return writer_.write([&](Connection& c, Notifications&) {
      return sqlite::charge_built_in(c, project, shape, charge);
    });
  }

  base::Status delete_circuits(const Deletion& deletion) override {
    return writer_.write([&](Connection& connection, Notifications&) {
      return sqlite::delete_circuits(connection, deletion);
    });
  }
  base::Result<Circuit> deleted_circuit(const ProjectId& project,
                                        const std::string& id_or_digest) override {
    return readers_.use(
        [&](Connection& c) { return sqlite::deleted_circuit(c, project, id_or_digest); });
  }
  base::Result<std::vector<Holding>> holdings(const std::optional<ProjectId>& project,
                                              base::Time since) override {
    return readers_.use([&](Connection& c) { return sqlite::holdings(c, project, since); });
  }
  base::Result<std::set<std::string>> files_of_circuits() override {
    return readers_.use(sqlite::files_of_circuits);
  }

  base::Status set_inputs(const CircuitId& id, const statement::InputSignals& inputs) override {
    return writer_.write([&](Connection& connection, Notifications&) {
      return sqlite::set_inputs(connection, id, inputs);
    });
  }

  base::Status add_api_key(const ApiKey& key, const Author& author) override {
    return writer_.write([&](Connection& connection, Notifications&) {
      return sqlite::add_api_key(connection, key, author);
    });
  }
  base::Result<std::vector<ApiKey>> api_keys(const std::optional<ProjectId>& project) override {
    return readers_.use([&](Connection& c) { return sqlite::api_keys(c, project); });
  }
  base::Status revoke_api_key(const std::string& id, const Author& author, Time now) override {
    return writer_.write([&](Connection& connection, Notifications&) {
      return sqlite::revoke_api_key(connection, id, author, now);
    });
  }
  base::Result<std::map<ProjectId, Allowance>> allowances() override {
    return readers_.use(sqlite::allowances);
  }
  base::Status set_allowance(const ProjectId& project, const Allowance& allowance,
                             const Author& author, base::Time now) override {
    return writer_.write([&](Connection& connection, Notifications&) {
      return sqlite::set_allowance(connection, project, allowance, author, now);
    });
  }
  base::Result<std::vector<AuditEntry>> audit_log(const AuditFilter& filter) override {
    return readers_.use([&](Connection& c) { return sqlite::audit_log(c, filter); });
  }

  UploadStore& uploads() override { return *uploads_; }

  base::Status check() override { return readers_.use(sqlite::check_version); }
  base::Result<Time> now() override { return base::SystemClock().now(); }

  std::unique_ptr<Subscription> subscribe(Listener listener) override {
    return notifier_.subscribe(std::move(listener));
  }

  base::Status take_leadership(Term term) override {
    return writer_.write([&](Connection& connection, Notifications&) {
      return sqlite::take_leadership(connection, term);
    });
  }
  base::Result<Term> last_term() override { return readers_.use(sqlite::last_term); }

  // Reads the inputs outside of the write transaction, because they are large and other transitions
  // would wait.
  base::Result<std::optional<base::Bytes>> claim(Term term, const TaskId& id, Attempt attempt,
                                                 const WorkerId& worker, Time now) override {
    ZKP_TRY(const Outcome outcome,
            lead(term, [&](Connection& connection, Notifications& notifications) {
              return sqlite::claim(connection, notifications, {term, id, attempt, now}, worker);
            }));
    if (outcome == Outcome::superseded) return std::optional<base::Bytes>();
    auto inputs = sealed_inputs(id);
    if (inputs) return std::optional(*std::move(inputs));
    if (inputs.error().code == base::ErrorCode::not_found) return std::optional<base::Bytes>();
    return std::move(inputs).error();
  }
  base::Result<Outcome> start(Term term, const TaskId& id, Attempt attempt, Time now) override {
    return lead(term, [&](Connection& connection, Notifications& notifications) {
      return sqlite::start(connection, notifications, {term, id, attempt, now});
    });
  }
  base::Status report_progress(Term term, const std::vector<Progress>& progress) override {
    return lead(term, [&](Connection& connection, Notifications& notifications) {
      return sqlite::report_progress(connection, notifications, progress);
    });
  }
  base::Result<Outcome> complete(Term term, const TaskId& id, Attempt attempt,
                                 const task::Proof& proof, Time now) override {
    return lead(term, [&](Connection& connection, Notifications& notifications) {
      return sqlite::complete(connection, notifications, {term, id, attempt, now}, proof);
    });
  }
  base::Result<Outcome> release(Term term, const TaskId& id, Attempt attempt,
                                const Release& release, Time now) override {
    return lead(term, [&](Connection& connection, Notifications& notifications) {
      return sqlite::release(connection, notifications, {term, id, attempt, now}, release);
    });
  }
  base::Result<Outcome> fail(Term term, const TaskId& id, Attempt attempt,
                             const task::Failure& failure, Time now) override {
    return lead(term, [&](Connection& connection, Notifications& notifications) {
      return sqlite::fail(connection, notifications, {term, id, attempt, now}, failure);
    });
  }
  base::Result<std::vector<TaskId>> fail_overdue(Term term, std::size_t limit, Time now) override {
    return lead(term, [&](Connection& connection, Notifications& notifications) {
      return sqlite::fail_overdue(connection, notifications, limit, now);
    });
  }
  base::Result<base::Bytes> sealed_inputs(const TaskId& id) override {
    return readers_.use([&](Connection& c) { return sqlite::find_inputs(c, id); });
  }
  base::Result<statement::ExpectedSignals> expected_signals(const TaskId& id) override {
    return readers_.use([&](Connection& c) { return sqlite::find_expected(c, id); });
  }
  base::Result<std::vector<Task>> in_flight() override {
    return readers_.use(sqlite::tasks_in_flight);
  }
  base::Result<std::optional<Time>> next_due(Time now) override {
    return readers_.use([&](Connection& c) { return sqlite::next_due(c, now); });
  }

  base::Result<std::vector<Circuit>> wanted_circuits() override {
    return readers_.use(sqlite::wanted_circuits);
  }
  base::Result<Circuit> publish_circuit(Term term, const Circuit& circuit) override {
    return lead(term, [&](Connection& connection, Notifications& notifications) {
      return sqlite::publish_circuit(connection, notifications, circuit);
    });
  }
  base::Result<std::vector<TaskId>> fail_circuit(Term term, const CircuitId& id,
                                                 const task::Failure& failure, Time now) override {
    return lead(term, [&](Connection& connection, Notifications& notifications) {
      return sqlite::fail_circuit(connection, notifications, id, failure, now);
    });
  }
  base::Result<std::size_t> remove_finished(Term term, Time before, std::size_t limit) override {
    return lead(term, [&](Connection& connection, Notifications&) {
      return sqlite::remove_finished(connection, before, limit);
    });
  }
  base::Result<std::vector<AttemptRecord>> attempts_of(const TaskId& id) override {
    return readers_.use([&](Connection& c) { return sqlite::attempts_of(c, id); });
  }

 private:
  // Runs a write of the leader. failed_precondition if a newer term has taken over.
  template <class Operation>
  auto lead(Term term, Operation operation)
      -> std::invoke_result_t<Operation, Connection&, Notifications&> {
    using Answer = std::invoke_result_t<Operation, Connection&, Notifications&>;
    return writer_.write([&](Connection& connection, Notifications& notifications) -> Answer {
      ZKP_CHECK(sqlite::fence(connection, term));
      return operation(connection, notifications);
    });
  }

  std::optional<base::FolderLock> lock_;
  Notifier notifier_;
  Readers readers_;
  sqlite::Writer writer_;  // its thread posts to the notifier
  const std::unique_ptr<UploadStore> uploads_ = sqlite::make_uploads(writer_);
};

}  // namespace

base::Result<std::unique_ptr<Store>> open_sqlite_store(const std::filesystem::path& folder) {
  ZKP_TRY(base::FolderLock lock, base::FolderLock::take(folder));
  const std::filesystem::path file = folder / kSqliteFile;
  ZKP_TRY(std::unique_ptr<Connection> connection, Connection::open(file, Connection::Mode::write));
  ZKP_CHECK(sqlite::migrate(*connection));
  ZKP_CHECK(sqlite::fill_in_file_sizes(*connection, folder / kArtifactsFolder));
  return std::unique_ptr<Store>(
      std::make_unique<SqliteStore>(std::move(lock), file, std::move(connection)));
}

base::Result<std::unique_ptr<Store>> open_used_sqlite_store(const std::filesystem::path& folder) {
  const std::filesystem::path file = folder / kSqliteFile;
  ZKP_TRY(std::unique_ptr<Connection> connection, Connection::open(file, Connection::Mode::write));
  ZKP_CHECK(sqlite::check_version(*connection));
  return std::unique_ptr<Store>(
      std::make_unique<SqliteStore>(std::nullopt, file, std::move(connection)));
}

}  // namespace zkp::network::store
