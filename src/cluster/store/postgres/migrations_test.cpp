#include "cluster/store/postgres/migrations.h"

#include <atomic>
#include <thread>
#include <vector>

#include "base/hex.h"
#include "cluster/protocol_version/protocol_version.h"
#include "cluster/store/migrations_digest.h"
#include "cluster/store/postgres/test_fixture.h"

namespace zkp::cluster::store::postgres::migrations_test {
namespace {

using base::ErrorCode;
using testing::HasSubstr;

constexpr const char* kChangeFunction =
    "CREATE OR REPLACE FUNCTION evict_leaders() RETURNS bigint LANGUAGE sql AS 'SELECT 77'";

TEST_F(PostgresTest, ConcurrentStartsMigrateOnce) {
  options_ = server().options(server().make_empty_database());
  std::atomic<int> opened = 0;
  {
    std::vector<std::jthread> threads;
    for (int i = 0; i < 4; ++i) {
      threads.emplace_back([&] {
        const auto store = open_postgres_store(options_);
        EXPECT_TRUE(store.ok()) << store.error().message;
        if (store.ok() && (*store)->check().ok()) ++opened;
      });
    }
  }
  EXPECT_EQ(opened, 4);
}

TEST_F(PostgresTest, ADatabaseWithOtherTablesIsRejected) {
  (void)open();
  run(*outsider_, "ALTER TABLE schema_version DROP COLUMN digest");
  const auto refused = open_postgres_store(options_);
  EXPECT_EQ(code_of(refused), ErrorCode::failed_precondition);
  EXPECT_THAT(refused.error().message, HasSubstr(", but not from"));
}

TEST_F(PostgresTest, FailedMigrationsAreRolledBack) {
  options_ = server().options(server().make_empty_database());
  outsider_ = connect();
  watcher_ = connect();
  // This table makes a later migration fail.
  run(*outsider_, "CREATE TABLE artifacts (x bigint)");
  EXPECT_FALSE(open_postgres_store(options_).ok());
  EXPECT_EQ(number("SELECT count(*) FROM pg_tables WHERE schemaname = 'public'"), 1);
  EXPECT_EQ(number("SELECT count(*) FROM pg_proc WHERE proname = 'fence'"), 0);
  run(*outsider_, "DROP TABLE artifacts");
  ok(open()->check());
}

TEST(Functions, EachChangeHasANewRevision) {
  EXPECT_EQ(
      fmt::format("{} {:.8}", kFunctionsRevision, base::to_hex(digest_of_migrations(functions()))),
      "3 bb687d81")
      << "functions.sql has changed. Raise kFunctionsRevision, and then update this text";
}

TEST_F(PostgresTest, TheFileOfFunctionsDefinesAllFunctionsAndTriggers) {
  const std::string describe = R"(
    SELECT string_agg(text, E'\n' ORDER BY text) FROM (
      SELECT pg_get_functiondef(oid) FROM pg_proc WHERE pronamespace = 'public'::regnamespace
      UNION ALL SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE NOT tgisinternal) t (text))";
  const std::string migrated = query(*watcher_, describe).text(0, 0);
  run(*outsider_,
      query(*watcher_,
            "SELECT format('DROP FUNCTION %s CASCADE', string_agg(oid::regprocedure::text, ', ')) "
            "FROM pg_proc WHERE pronamespace = 'public'::regnamespace")
          .text(0, 0));
  run(*outsider_, functions().front());
  EXPECT_EQ(query(*watcher_, describe).text(0, 0), migrated);
}

TEST_F(PostgresTest, OlderFunctionsAreReplacedWhileOtherProgramsRun) {
  const auto running = open();
  ok(running->check());
  run(*outsider_, kChangeFunction);
  run(*outsider_, "UPDATE schema_version SET functions_revision = functions_revision - 1");
  ok(open()->check());
  EXPECT_EQ(number("SELECT evict_leaders()"), 0);
}

TEST_F(PostgresTest, ANewerSchemaOfTheSameProtocolIsUsedUnchanged) {
  run(*outsider_, kChangeFunction);
  for (const char* change :
       {"UPDATE schema_version SET functions_revision = functions_revision + 1",
        "ALTER TABLE tasks ADD next_version text NOT NULL DEFAULT 'x'; "
        "UPDATE schema_version SET version = version + 1, functions_revision = 0"}) {
    run(*outsider_, change);
    const auto store = open();
    ok(store->check());
    ok(store->tasks().submit(submission(), kNoLimit));
    EXPECT_EQ(number("SELECT evict_leaders()"), 77);
  }
}

TEST_F(PostgresTest, FunctionsThatAnAdministratorAddsBelongToTheOwnerOfTheTables) {
  run(*outsider_,
      "CREATE ROLE owner_of_tables; ALTER TABLE tasks OWNER TO owner_of_tables; "
      "DROP FUNCTION evict_leaders; CREATE FUNCTION own() RETURNS bigint LANGUAGE sql AS 'SELECT "
      "1'; "
      "CREATE SCHEMA first; SET search_path = first, public; "
      "UPDATE schema_version SET functions_revision = 0");
  ok(migrate(*outsider_));
  EXPECT_EQ(query(*watcher_,
                  "SELECT string_agg(oid::regproc::text, ' ') FROM pg_proc WHERE "
                  "proname IN ('evict_leaders', 'own') AND proowner = 'owner_of_tables'::regrole")
                .text(0, 0),
            "evict_leaders");
}

TEST_F(PostgresTest, AProgramOfAnEarlierProtocolIsRefusedAndGetsNoTasks) {
  const auto store = open();
  const TaskId id = ok(store->tasks().submit(submission(), kNoLimit)).task.id;
  run(*outsider_, "UPDATE schema_version SET protocol = protocol + 1");
  const auto refused = open_postgres_store(options_);
  EXPECT_EQ(code_of(refused), ErrorCode::failed_precondition);
  EXPECT_THAT(refused.error().message, HasSubstr("Upgrade the program"));

  EXPECT_EQ(code_of(store->check()), ErrorCode::failed_precondition);
  for (const base::Error& error :
       {store->tasks().submit(submission(), kNoLimit).error(),
        store->tasks().submit_all({{submission()}}, kNoLimit).error(),
        store->circuits()
            .register_circuit({statement::kDefaultProject, "vote"}, circuit(), {})
            .error(),
        store->take_leadership({9}).error(),
        store->tasks().claim_all({9}, {{id, {1}, {"worker"}}}, now_).error()}) {
    EXPECT_EQ(error.code, ErrorCode::unavailable);
    EXPECT_THAT(error.message, HasSubstr("Upgrade this program"));
  }
}

TEST_F(PostgresTest, ANewProtocolWaitsForTheOlderProgramsAndRequeuesTheirTasks) {
  const auto store = open();
  const TaskId id = assigned_task(*store, {1});
  run(*outsider_, "UPDATE schema_version SET protocol = protocol - 1");
  for (const std::string& older :
       {fmt::format("SELECT pg_advisory_lock_shared(7200, {})", protocol_version() - 1),
        std::string("SELECT pg_advisory_unlock_all(); SET application_name = zkp")}) {
    run(*outsider_, older);
    const auto waiting = open_postgres_store(options_);
    EXPECT_EQ(code_of(waiting), ErrorCode::unavailable);
    EXPECT_THAT(waiting.error().message, HasSubstr("programs of an older protocol"));
  }
  run(*outsider_, "SET application_name = proofs");
  PostgresOptions named = options_;
  named.connection += " application_name=proofs";
  EXPECT_EQ(code_of(open_postgres_store(named)), ErrorCode::unavailable);
  EXPECT_EQ(ok(store->tasks().find(id)).status, task::Status::assigned);

  run(*outsider_, "SET application_name = psql");
  EXPECT_TRUE(base::eventually([&] { return open_postgres_store(options_).ok(); }));
  const task::Task task = ok(store->tasks().find(id));
  EXPECT_EQ(task.status, task::Status::pending);
  EXPECT_EQ(task.failures, 0);
  EXPECT_EQ(ok(claim_first(*store, {1}, 1, now_)).size(), 1U);
}

}  // namespace
}  // namespace zkp::cluster::store::postgres::migrations_test
