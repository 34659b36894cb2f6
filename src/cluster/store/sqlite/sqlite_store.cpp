#include "cluster/store/sqlite/sqlite_store.h"

#include <mutex>

#include "base/os/folder.h"
#include "cluster/store/sqlite/migrations.h"
#include "cluster/store/sqlite/parts.h"
#include "cluster/store/sqlite/sqlite_circuits.h"

namespace zkp::cluster::store {
namespace sqlite {
namespace {

class SqliteStore final : public Store {
 public:
  explicit SqliteStore(std::unique_ptr<Database> database) : database_(std::move(database)) {}

  TaskStore& tasks() override { return *tasks_; }
  CircuitStore& circuits() override { return *circuits_; }
  AccountStore& accounts() override { return *accounts_; }
  UploadStore& uploads() override { return *uploads_; }
  ClockStore& clock() override { return *clock_; }
  ResultStore& results() override { return *results_; }
  WebhookStore& webhooks() override { return *webhooks_; }

  base::Status check() override { return database_->read(check_version); }
  std::unique_ptr<Subscription> subscribe(Listener listener) override {
    return database_->notifier().subscribe(std::move(listener));
  }

  base::Status take_leadership(Term term) override {
    return database_->write_as_leader(term, [&](DbConnection& c, Notifications&) {
      return c.run("UPDATE leadership SET term = ?", term.value);
    });
  }
  base::Result<Term> last_term() override { return database_->read(sqlite::last_term); }

  Database& database() { return *database_; }

 private:
  const std::unique_ptr<Database> database_;
  const std::unique_ptr<TaskStore> tasks_ = make_tasks(*database_);
  const std::unique_ptr<CircuitStore> circuits_ = make_circuits(*database_);
  const std::unique_ptr<AccountStore> accounts_ = make_accounts(*database_);
  const std::unique_ptr<UploadStore> uploads_ = make_uploads(*database_);
  const std::unique_ptr<ClockStore> clock_ = make_clock(*database_);
  const std::unique_ptr<ResultStore> results_ = make_results(*database_);
  const std::unique_ptr<WebhookStore> webhooks_ = make_webhooks(*database_);
};

}  // namespace

std::unique_ptr<Store> make_store(std::unique_ptr<Database> database) {
  return std::make_unique<SqliteStore>(std::move(database));
}

Database& database_of(Store& store) { return dynamic_cast<SqliteStore&>(store).database(); }

}  // namespace sqlite

namespace {

using sqlite::DbConnection;

// A database in a file. One thread writes, and each concurrent query has its own connection.
class FileDatabase final : public sqlite::Database {
 public:
  FileDatabase(std::optional<base::FolderLock> lock, std::filesystem::path file,
               std::unique_ptr<DbConnection> connection)
      : lock_(std::move(lock)),
        file_(std::move(file)),
        writer_(std::move(connection),
                [this](const Notifications& notifications) { notifier_.post(notifications); }) {}

  Notifier& notifier() override { return notifier_; }
  [[nodiscard]] base::Time now() const override { return base::SystemClock().now(); }

 private:
  static constexpr std::size_t kMaxIdleReaders = 8;

  base::Status with_reader(const std::function<void(DbConnection&)>& operation) override {
    ZKP_TRY(std::unique_ptr<DbConnection> connection, take_reader());
    operation(*connection);
    const std::lock_guard lock(mutex_);
    if (idle_readers_.size() < kMaxIdleReaders) idle_readers_.push_back(std::move(connection));
    return {};
  }
  base::Status commit(sqlite::Writer::Operation operation) override {
    return writer_.run(std::move(operation));
  }

  base::Result<std::unique_ptr<DbConnection>> take_reader() {
    if (const std::lock_guard lock(mutex_); !idle_readers_.empty()) {
      auto connection = std::move(idle_readers_.back());
      idle_readers_.pop_back();
      return connection;
    }
    return DbConnection::open(file_, DbConnection::Mode::read);
  }

  const std::optional<base::FolderLock> lock_;
  const std::filesystem::path file_;
  Notifier notifier_;
  std::mutex mutex_;
  std::vector<std::unique_ptr<DbConnection>> idle_readers_;
  sqlite::Writer writer_;  // The writer's thread uses notifier_, so it is declared last.
};

}  // namespace

base::Result<std::unique_ptr<Store>> open_sqlite_store(const std::filesystem::path& folder) {
  ZKP_TRY(base::FolderLock lock, base::FolderLock::take(folder));
  const std::filesystem::path file = folder / kSqliteFile;
  ZKP_TRY(std::unique_ptr<DbConnection> connection,
          DbConnection::open(file, DbConnection::Mode::write));
  ZKP_CHECK(sqlite::migrate(*connection));
  ZKP_CHECK(sqlite::fill_in_file_sizes(*connection, folder / kArtifactsFolder));
  return sqlite::make_store(
      std::make_unique<FileDatabase>(std::move(lock), file, std::move(connection)));
}

base::Result<std::unique_ptr<Store>> open_sqlite_store_without_lock(
    const std::filesystem::path& folder) {
  const std::filesystem::path file = folder / kSqliteFile;
  ZKP_TRY(std::unique_ptr<DbConnection> connection,
          DbConnection::open(file, DbConnection::Mode::write));
  ZKP_CHECK(sqlite::check_version(*connection));
  return sqlite::make_store(
      std::make_unique<FileDatabase>(std::nullopt, file, std::move(connection)));
}

}  // namespace zkp::cluster::store
