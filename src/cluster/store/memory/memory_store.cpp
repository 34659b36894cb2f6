#include "cluster/store/memory/memory_store.h"

#include <mutex>

#include "cluster/store/sqlite/database.h"
#include "cluster/store/sqlite/migrations.h"
#include "cluster/store/sqlite/sqlite_store.h"

namespace zkp::cluster::store {
namespace {

using sqlite::DbConnection;

std::unique_ptr<DbConnection> open_in_memory() {
  return DbConnection::open(":memory:", DbConnection::Mode::write).value();
}

void copy_database(const DbConnection& from, const DbConnection& to) {
  sqlite3_backup* const backup = sqlite3_backup_init(to.handle(), "main", from.handle(), "main");
  ZKP_ASSERT(backup != nullptr && sqlite3_backup_step(backup, -1) == SQLITE_DONE);
  sqlite3_backup_finish(backup);
}

// Copying a migrated database is much faster than running the migrations for each test.
std::unique_ptr<DbConnection> open_with_schema() {
  static std::mutex mutex;
  static const std::unique_ptr<DbConnection> migrated = open_in_memory();
  const std::lock_guard lock(mutex);
  ZKP_ASSERT(sqlite::migrate(*migrated).ok());
  auto connection = open_in_memory();
  copy_database(*migrated, *connection);
  return connection;
}

// Runs each call on the caller's thread, one at a time, so that a simulation is deterministic.
class MemoryDatabase final : public sqlite::Database {
 public:
  explicit MemoryDatabase(const MemoryOptions& options)
      : clock_(options.clock), notifier_(options.notifications) {}

  Notifier& notifier() override { return notifier_; }
  [[nodiscard]] base::Time now() const override {
    return clock_ == nullptr ? base::SystemClock().now() : clock_->now();
  }

  void copy_from(MemoryDatabase& other) {
    const std::scoped_lock lock(mutex_, other.mutex_);
    copy_database(*other.connection_, *connection_);
  }

 private:
  base::Status with_reader(const std::function<void(DbConnection&)>& operation) override {
    const std::lock_guard lock(mutex_);
    operation(*connection_);
    return {};
  }
  base::Status commit(sqlite::Writer::Operation operation) override {
    const std::lock_guard lock(mutex_);
    Notifications notifications;
    ZKP_CHECK(connection_->transact([&] { return operation(*connection_, notifications); }));
    notifier_.post(notifications);
    return {};
  }

  const base::Clock* const clock_;
  std::recursive_mutex mutex_;  // A listener may read the store.
  const std::unique_ptr<DbConnection> connection_ = open_with_schema();
  Notifier notifier_;
};

MemoryDatabase& database_of(Store& store) {
  return dynamic_cast<MemoryDatabase&>(sqlite::database_of(store));
}

}  // namespace

std::unique_ptr<Store> make_memory_store(const MemoryOptions& options) {
  return sqlite::make_store(std::make_unique<MemoryDatabase>(options));
}

void copy_memory_store(const StoreCopy& copy) {
  database_of(copy.to).copy_from(database_of(copy.from));
}

}  // namespace zkp::cluster::store
