#include "cluster/store/postgres/writer.h"

#include "cluster/store/postgres/test_fixture.h"

namespace zkp::cluster::store::postgres {
namespace {

using base::ErrorCode;

constexpr PgQuery kInsert{"insert", "INSERT INTO numbers VALUES ($1) RETURNING number"};
// Counts its tries, and takes the advisory locks 2, 1 and 3 in this order.
constexpr PgQuery kLockThree{
    "lock_three",
    "DO $$ BEGIN PERFORM nextval('tries'); PERFORM pg_advisory_xact_lock(2); "
    "PERFORM pg_advisory_xact_lock(1); PERFORM pg_advisory_xact_lock(3); END $$"};
// Fails with the code of a deadlock until 20 ms after its first try, like a call whose rival needs
// that long to wake up. A sequence keeps the time, because it survives a rollback.
constexpr PgQuery kSlowRival{
    "slow_rival",
    "DO $$ DECLARE now_us bigint := extract(epoch FROM clock_timestamp()) * 1000000; BEGIN "
    "IF nextval('tries') = 1 THEN PERFORM setval('first_try_us', now_us); END IF; "
    "IF now_us < (SELECT last_value FROM first_try_us) + 20000 THEN RAISE deadlock_detected; "
    "END IF; END $$"};
constexpr PgQuery kEndlessDeadlock{
    "endless_deadlock", "DO $$ BEGIN PERFORM nextval('tries'); RAISE deadlock_detected; END $$"};
constexpr PgQuery kEcho{"echo", "SELECT $1::text"};
constexpr PgQuery kGate{"gate", "SELECT pg_advisory_xact_lock(1)"};

class WriterTest : public PostgresTest {
 protected:
  WriterTest() {
    run(*outsider_,
        "CREATE TABLE numbers (number bigint UNIQUE); CREATE SEQUENCE tries; CREATE SEQUENCE "
        "first_try_us");
    writer_ = std::make_unique<PgWriter>(options_);
  }

  static Call call(const PgQuery& query, std::int64_t number, const char* order = "") {
    Call call{&query, {}, Call::Turn::one_task, order};
    call.params.number(number);
    return call;
  }
  base::Result<Rows> insert(std::int64_t number) { return writer_->run(call(kInsert, number)); }
  // Blocks the writer until all of these calls are in the queue, and then runs them.
  std::vector<base::Result<Rows>> run_together(const std::vector<Call>& calls) {
    run(*outsider_, "BEGIN; SELECT pg_advisory_xact_lock(1)");
    std::jthread first([&] { EXPECT_TRUE(writer_->run({&kGate, {}}).ok()); });
    EXPECT_TRUE(base::eventually([&] { return somebody_waits(); }));
    std::vector<std::optional<base::Result<Rows>>> results(calls.size());
    {
      std::vector<std::jthread> callers;
      for (std::size_t i = 0; i < calls.size(); ++i) {
        callers.emplace_back([&, i] { results[i].emplace(writer_->run(calls[i])); });
      }
      EXPECT_TRUE(base::eventually([&] { return writer_->waiting() == calls.size(); }));
      run(*outsider_, "COMMIT");
    }
    std::vector<base::Result<Rows>> done;
    for (auto& result : results) done.push_back(*std::move(result));
    return done;
  }
  std::int64_t count() { return number("SELECT count(*) FROM numbers"); }
  std::int64_t tries() { return number("SELECT last_value FROM tries"); }
  std::int64_t connections_of_stores() {
    return number(
        "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND "
        "application_name <> 'test'");
  }

  std::unique_ptr<PgWriter> writer_;
};

TEST_F(WriterTest, CombinesWaitingCallsIntoOneCommit) {
  std::vector<Call> calls;
  for (int i = 0; i < 16; ++i) calls.push_back(call(kInsert, i));
  const auto results = run_together(calls);
  for (int i = 0; i < 16; ++i) EXPECT_EQ(results[static_cast<std::size_t>(i)]->number(0, 0), i);
  EXPECT_EQ(count(), 16);
  EXPECT_EQ(writer_->commits(), 2U);
}

TEST_F(WriterTest, ARejectedCallDoesNotAffectTheOthers) {
  EXPECT_TRUE(insert(1).ok());
  Call nul{&kEcho, {}, Call::Turn::one_task, ""};
  nul.params.text(std::string_view("a\0b", 3));
  const auto results =
      run_together({call(kInsert, 2), call(kInsert, 1, "a"), nul, call(kInsert, 3, "b")});
  EXPECT_TRUE(results[0].ok());
  EXPECT_EQ(results[1].error().code, ErrorCode::conflict);
  EXPECT_EQ(results[2].error().code, ErrorCode::invalid_argument);
  EXPECT_TRUE(results[3].ok());
  EXPECT_EQ(count(), 3);
  EXPECT_EQ(writer_->commits(), 3U);
}

TEST_F(WriterTest, CallsThatRunAloneHaveTheirOwnTransaction) {
  Call alone = call(kInsert, 2);
  alone.turn = Call::Turn::alone;
  for (const auto& result : run_together({call(kInsert, 1), alone, call(kInsert, 3)})) {
    EXPECT_TRUE(result.ok());
  }
  EXPECT_GE(writer_->commits(), 3U);
  EXPECT_EQ(number("SELECT count(DISTINCT xmin::text) FROM numbers WHERE number IN (1, 2)"), 2);
  EXPECT_EQ(number("SELECT count(DISTINCT xmin::text) FROM numbers WHERE number IN (2, 3)"), 2);
}

// The result does not depend on which process runs first. The writer closes the cycle, so it is
// the one that finds the deadlock. The server hands an advisory lock to the first in the queue,
// while the lock of a row goes to whoever comes first after its release.
TEST_F(WriterTest, RetriesAfterADeadlock) {
  const auto gate = connect();
  run(*gate, "BEGIN; SELECT pg_advisory_xact_lock(1)");
  run(*outsider_, "BEGIN; SET LOCAL deadlock_timeout = '1h'; SELECT pg_advisory_xact_lock(3)");
  {
    const std::jthread caller([&] { EXPECT_TRUE(writer_->run({&kLockThree, {}}).ok()); });
    EXPECT_TRUE(base::eventually([&] { return somebody_waits(); }));
    const std::jthread rival([&] { run(*outsider_, "SELECT pg_advisory_xact_lock(2); COMMIT"); });
    EXPECT_TRUE(base::eventually([&] {
      return number(
                 "SELECT count(*) FROM pg_locks JOIN pg_database ON database = oid WHERE datname "
                 "= current_database() AND NOT granted") == 2;
    }));
    run(*gate, "COMMIT");
  }
  EXPECT_EQ(tries(), 2);
}

TEST_F(WriterTest, GivesTheRivalOfADeadlockTimeToGoOn) {
  EXPECT_TRUE(writer_->run({&kSlowRival, {}}).ok());
  EXPECT_EQ(tries(), 2);

  run(*outsider_, "ALTER SEQUENCE tries RESTART");
  Pool pool(options_);
  EXPECT_TRUE(run_separately(pool, kSlowRival, {}).ok());
  EXPECT_EQ(tries(), 2);
}

TEST_F(WriterTest, GivesUpAfterThreeDeadlocks) {
  EXPECT_EQ(code_of(writer_->run({&kEndlessDeadlock, {}})), ErrorCode::unavailable);
  EXPECT_EQ(tries(), 3);
  EXPECT_TRUE(insert(1).ok());
}

// A try that begins after the deadline could commit, while its caller is told that it has failed.
TEST_F(WriterTest, DoesNotRetryAfterTheDeadline) {
  options_.call_timeout = std::chrono::milliseconds(240);
  writer_ = std::make_unique<PgWriter>(options_);
  EXPECT_EQ(code_of(writer_->run({&kEndlessDeadlock, {}})), ErrorCode::unavailable);
  writer_.reset();
  EXPECT_TRUE(base::eventually([&] { return connections_of_stores() == 0; }));
  EXPECT_LE(tries(), 2);
}

TEST_F(WriterTest, Reconnects) {
  run(*outsider_, "BEGIN; SELECT pg_advisory_xact_lock(1)");
  std::optional<base::Result<Rows>> lost;
  std::jthread caller([&] { lost.emplace(writer_->run({&kGate, {}})); });
  EXPECT_TRUE(base::eventually([&] { return somebody_waits(); }));
  EXPECT_EQ(cut("wait_event_type = 'Lock'"), 1);
  caller.join();
  EXPECT_EQ(lost->error().code, ErrorCode::unavailable);
  run(*outsider_, "COMMIT");
  EXPECT_TRUE(insert(1).ok());
}

TEST_F(WriterTest, CallsHaveATimeout) {
  options_.call_timeout = std::chrono::milliseconds(400);
  writer_ = std::make_unique<PgWriter>(options_);
  run(*outsider_, "BEGIN; SELECT pg_advisory_xact_lock(1)");
  EXPECT_EQ(code_of(writer_->run({&kGate, {}})), ErrorCode::unavailable);
  run(*outsider_, "COMMIT");
  EXPECT_TRUE(base::eventually([&] { return writer_->run({&kGate, {}}).ok(); }));
}

TEST_F(WriterTest, CallsFailQuicklyWithoutAServer) {
  PostgresOptions nowhere = options_;
  nowhere.connection = "host=/nowhere user=a password=secret dbname=b";
  PgWriter writer(nowhere);
  const auto start = std::chrono::steady_clock::now();
  for (int i = 0; i < 3; ++i) {
    const auto result = writer.run({&kGate, {}});
    EXPECT_EQ(code_of(result), ErrorCode::unavailable);
    EXPECT_THAT(result.error().message, Not(testing::HasSubstr("secret")));
  }
  EXPECT_LT(std::chrono::steady_clock::now() - start, std::chrono::seconds(10));
}

}  // namespace
}  // namespace zkp::cluster::store::postgres
