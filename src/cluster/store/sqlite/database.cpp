#include "cluster/store/sqlite/database.h"

#include <fmt/format.h>

#include "cluster/store/sqlite/migrations.h"
#include "cluster/store/sqlite/sqlite_accounts.h"
#include "cluster/store/sqlite/sqlite_circuits.h"
#include "cluster/store/sqlite/sqlite_clock.h"
#include "cluster/store/sqlite/sqlite_results.h"
#include "cluster/store/sqlite/sqlite_tasks.h"
#include "cluster/store/sqlite/sqlite_uploads.h"
#include "cluster/store/sqlite/sqlite_webhooks.h"

namespace zkp::cluster::store::sqlite {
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

base::Status fence(DbConnection& connection, Term term) {
  ZKP_TRY(const Term last, last_term(connection));
  if (term >= last) return {};
  return base::Error{
      base::ErrorCode::failed_precondition,
      fmt::format("term {} has ended: term {} has taken over", term.value, last.value)};
}

base::Result<Term> last_term(DbConnection& connection) {
  Query query(connection, "SELECT term FROM leadership");
  ZKP_TRY(const bool found, query.next());
  if (found) return Term{query.unsigned_number(0)};
  return base::Error{base::ErrorCode::data_loss, "database: leadership has no row"};
}

std::unique_ptr<Store> make_store(std::unique_ptr<Database> database) {
  return std::make_unique<SqliteStore>(std::move(database));
}

Database& database_of(Store& store) { return dynamic_cast<SqliteStore&>(store).database(); }

}  // namespace zkp::cluster::store::sqlite
