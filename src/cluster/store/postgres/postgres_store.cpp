#include "cluster/store/postgres/postgres_store.h"

#include "cluster/store/postgres/migrations.h"
#include "cluster/store/postgres/parts.h"

namespace zkp::cluster::store {
namespace postgres {
namespace {

constexpr int kMaxTakeovers = 3;  // The number of tries in one take_leadership().

constexpr PgQuery kTakeLeadership{"start_term", "SELECT start_term($1)"};
// Terminates the connections of a previous leader that block a new one.
constexpr PgQuery kEvictLeaders{"evict_leaders", "SELECT evict_leaders()"};
constexpr PgQuery kLastTerm{"last_term", "SELECT term FROM leadership"};
constexpr PgQuery kNoteRestore{"note_restore", "SELECT note_restore()"};

class PostgresStore final : public Store {
 public:
  explicit PostgresStore(const PostgresOptions& options) : database_(options) {}

  TaskStore& tasks() override { return *tasks_; }
  CircuitStore& circuits() override { return *circuits_; }
  AccountStore& accounts() override { return *accounts_; }
  UploadStore& uploads() override { return *uploads_; }
  ClockStore& clock() override { return *clock_; }
  ResultStore& results() override { return *results_; }
  WebhookStore& webhooks() override { return *webhooks_; }

  base::Status check() override { return database_.pool.write(check_version); }
  base::Result<std::optional<base::Time>> restored_at() override {
    ZKP_TRY(const Rows rows, database_.pool.write(kNoteRestore));
    return rows[0].optional_time(0);
  }
  std::unique_ptr<Subscription> subscribe(Listener listener) override {
    auto subscription = database_.notifier.subscribe(std::move(listener));
    database_.channel.wake();
    return subscription;
  }

  base::Status take_leadership(Term term) override {
    for (int takeover = 1;; ++takeover) {
      const auto taken = database_.writer.run(alone(kTakeLeadership, Params().count(term.value)));
      if (taken) break;
      if (taken.error().code != base::ErrorCode::unavailable || takeover == kMaxTakeovers) {
        return taken.error();
      }
      ZKP_CHECK(database_.pool.write(kEvictLeaders));
    }
    database_.usage_counter.keep_counting();
    return {};
  }
  base::Result<Term> last_term() override {
    ZKP_TRY(const Rows rows, database_.pool.read(kLastTerm));
    if (!rows.empty()) return Term{rows.unsigned_number(0, 0)};
    return base::Error{base::ErrorCode::data_loss, "database: leadership has no row"};
  }

 private:
  PgDatabase database_;
  const std::unique_ptr<TaskStore> tasks_ = make_tasks(database_);
  const std::unique_ptr<CircuitStore> circuits_ = make_circuits(database_);
  const std::unique_ptr<AccountStore> accounts_ = make_accounts(database_);
  const std::unique_ptr<UploadStore> uploads_ = make_uploads(database_);
  const std::unique_ptr<ClockStore> clock_ = make_clock(database_);
  const std::unique_ptr<ResultStore> results_ = make_results(database_);
  const std::unique_ptr<WebhookStore> webhooks_ = make_webhooks(database_);
};

}  // namespace
}  // namespace postgres

base::Status check_is_used(const PostgresOptions& options) {
  ZKP_TRY(const std::unique_ptr<postgres::PgConnection> connection,
          postgres::Primary::of(options)->connect());
  ZKP_TRY(const bool is_empty, postgres::is_empty(*connection));
  if (!is_empty) return {};
  return base::Error{base::ErrorCode::failed_precondition,
                     "the database is empty, so it is not that of a network. Check --database, and "
                     "whether a restore has succeeded"};
}

base::Result<std::unique_ptr<Store>> open_postgres_store(const PostgresOptions& options) {
  const auto primary = postgres::Primary::of(options);
  ZKP_TRY(const std::unique_ptr<postgres::PgConnection> connection, primary->connect());
  ZKP_CHECK(postgres::migrate(*connection));
  return std::unique_ptr<Store>(std::make_unique<postgres::PostgresStore>(options));
}

}  // namespace zkp::cluster::store
