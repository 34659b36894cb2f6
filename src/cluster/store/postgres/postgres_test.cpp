#include <fmt/format.h>

#include "cluster/store/postgres/migrations.h"
#include "cluster/store/postgres/postgres_artifacts.h"
#include "cluster/store/postgres/postgres_store.h"
#include "cluster/store/postgres/test_fixture.h"

// Tests with several stores in one database, and of the content of the tables.
namespace zkp::cluster::store::postgres {
namespace {

using base::ErrorCode;
using testing::IsEmpty;
using namespace std::chrono_literals;

constexpr Term kOld{7}, kNew{8};

TEST_F(PostgresTest, CallsOfAnOldLeaderChangeNothing) {
  const auto old_store = open(), new_store = open();
  ok(old_store->take_leadership(kOld));
  const TaskId id = assigned_task(*old_store, kOld);
  Submission hurried = submission("test/2");
  hurried.options.deadline = 1s;
  ok(new_store->tasks().submit(hurried, kNoLimit));
  ok(new_store->tasks().submit(submission(), kNoLimit));
  now_ += 1s;
  ok(new_store->take_leadership(kNew));
  const auto state = [&] {
    return query(*outsider_, "SELECT string_agg(t::text, '|' ORDER BY t.id) FROM tasks t")
        .text(0, 0);
  };
  const std::string before = state();
  constexpr auto kFenced = ErrorCode::failed_precondition;
  const task::Failure failure{task::FailureCode::internal, "x"};
  EXPECT_EQ(code_of(old_store->take_leadership(kOld)), kFenced);
  EXPECT_EQ(code_of(claim_one(*old_store, kOld, id, {1}, {"worker-2"}, now_)), kFenced);
  EXPECT_EQ(code_of(start_one(*old_store, kOld, id, {1}, now_)), kFenced);
  EXPECT_EQ(code_of(old_store->tasks().report_progress(kOld, {{id, {1}, 0.5}})), kFenced);
  EXPECT_EQ(code_of(complete_one(*old_store, kOld, id, {1}, {"{}", "[]"}, now_)), kFenced);
  EXPECT_EQ(code_of(old_store->tasks().release(kOld, id, {1}, {now_}, now_)), kFenced);
  EXPECT_EQ(code_of(old_store->tasks().fail(kOld, id, {1}, failure, now_)), kFenced);
  EXPECT_EQ(code_of(old_store->tasks().fail_overdue(kOld, 10, now_)), kFenced);
  EXPECT_EQ(code_of(old_store->circuits().publish_circuit(kOld, circuit("test/2"))), kFenced);
  EXPECT_EQ(code_of(old_store->circuits().fail_circuit(kOld, {"test/2"}, failure, now_)), kFenced);
  EXPECT_EQ(code_of(old_store->tasks().remove_finished(kOld, now_ + 1s, 10)), kFenced);
  EXPECT_EQ(state(), before);
  EXPECT_EQ(number("SELECT count(*) FROM circuits WHERE ready OR failure <> ''"), 1);
  EXPECT_EQ(ok(start_one(*new_store, kNew, id, {1}, now_)), Outcome::applied);
}

// A transition of the old term either ends before the new term begins, or is rolled back.
TEST_F(PostgresTest, ANewTermEndsTheTransitionsOfTheOldOne) {
  const auto old_store = open(), new_store = open();
  ok(old_store->take_leadership(kOld));
  const TaskId id = assigned_task(*old_store, kOld);
  run(*outsider_,
      fmt::format("BEGIN; SELECT FROM tasks WHERE id = '{}' FOR UPDATE", id.to_string()));
  std::optional<base::Result<Outcome>> late;
  std::jthread starting([&] { late.emplace(start_one(*old_store, kOld, id, {1}, now_)); });
  EXPECT_TRUE(base::eventually([&] { return somebody_waits(); }));
  ok(new_store->take_leadership(kNew));
  const task::Status status_then = ok(new_store->tasks().find(id)).status;
  run(*outsider_, "ROLLBACK");
  starting.join();
  EXPECT_EQ(ok(new_store->tasks().find(id)).status, status_then);
  EXPECT_EQ(code_of(*late), ErrorCode::unavailable)
      << "the new leader has terminated its connection";
  EXPECT_EQ(code_of(start_one(*old_store, kOld, id, {1}, now_)), ErrorCode::failed_precondition);
}

TEST_F(PostgresTest, AHangingLeaderDoesNotBlockTheNextOne) {
  const auto store = open();
  const auto stopped = connect();
  run(*stopped, "BEGIN; SELECT fence(0)");
  // If the hanging leader blocked this call, it would time out with `unavailable`.
  ok(store->take_leadership(kNew));
  EXPECT_FALSE(stopped->script("COMMIT", 1s).ok());
}

TEST_F(PostgresTest, SeveralStoresDoNotExceedTheLimitOfTheQueue) {
  const std::vector<std::unique_ptr<Store>> stores = [&] {
    std::vector<std::unique_ptr<Store>> opened;
    for (int i = 0; i < 3; ++i) opened.push_back(open());
    return opened;
  }();
  std::vector<Submission> submissions;
  for (int i = 0; i < 120; ++i) submissions.push_back(submission());
  std::atomic<std::size_t> next = 0, accepted = 0;
  {
    std::vector<std::jthread> threads;
    for (std::size_t i = 0; i < 9; ++i) {
      threads.emplace_back([&, i] {
        for (std::size_t mine = next++; mine < submissions.size(); mine = next++) {
          if (stores[i % 3]->tasks().submit(submissions[mine], 50).ok()) ++accepted;
        }
      });
    }
  }
  EXPECT_EQ(accepted, 50U);
  EXPECT_EQ(ok(stores[0]->tasks().counts()).pending, 50U);
  EXPECT_EQ(number("SELECT count(*) FROM tasks"), 50);
}

// Returns SQL that submits a task, as another gateway does.
std::string submit_sql(int max_pending) {
  return fmt::format(
      "SELECT submit_one('00000000-0000-7000-8000-000000000001', 'default', 'test', 'test/2', "
      "'signals', '', '[]', 5, 3, 0, "
      "now(), NULL, NULL, '', {}, 0, '', false, '', false, NULL)",
      max_pending);
}

TEST_F(PostgresTest, SubmissionsNearTheLimitWaitForOthers) {
  const auto store = open();
  for (const int limit_of_the_other : {1, 100'000}) {
    run(*outsider_, "DELETE FROM tasks; BEGIN; " + submit_sql(limit_of_the_other));
    std::jthread submitting([&] {
      EXPECT_EQ(code_of(store->tasks().submit(submission(), 1)), ErrorCode::resource_exhausted);
    });
    EXPECT_TRUE(base::eventually([&] { return somebody_waits(); }));
    run(*outsider_, "COMMIT");
  }
}

TEST_F(PostgresTest, SubmissionsFarFromTheLimitDoNotWait) {
  const auto store = open();
  ok(store->take_leadership(kOld));
  ok(store->circuits().publish_circuit(kOld, circuit("test/2")));
  run(*outsider_, "BEGIN; " + submit_sql(100'000));
  EXPECT_TRUE(store->tasks().submit(submission("test/2"), 100'000).ok());
  run(*outsider_, "COMMIT");
  EXPECT_EQ(ok(store->tasks().counts()).pending, 2U);
}

TEST_F(PostgresTest, TransitionsDoNotWaitForReadingInputs) {
  const auto store = open();
  ok(store->take_leadership(kOld));
  ok(store->circuits().publish_circuit(kOld, circuit()));
  const Submission large = submission();
  ok(store->tasks().submit(large, kNoLimit));
  const TaskId other = assigned_task(*store, kOld);
  run(*outsider_, "BEGIN; LOCK TABLE task_inputs IN ACCESS EXCLUSIVE MODE");
  std::jthread assigning([&] {
    EXPECT_TRUE(ok(claim_one(*store, kOld, large.id, {1}, {"worker-1"}, now_)).has_value());
  });
  EXPECT_TRUE(base::eventually([&] { return somebody_waits(); }));
  EXPECT_EQ(ok(store->tasks().release(kOld, other, {1}, {now_}, now_)), Outcome::applied);
  run(*outsider_, "COMMIT");
}

TEST_F(PostgresTest, SeveralStoresCreateOneTaskForAnIdempotencyKey) {
  const auto one = open(), other = open();
  std::vector<Submission> submissions;
  for (int i = 0; i < 40; ++i) {
    submissions.push_back(submission());
    submissions.back().idempotency_key = fmt::format("key {}", i / 4);
  }
  std::atomic<int> created = 0;
  {
    std::vector<std::jthread> threads;
    for (std::size_t i = 0; i < 4; ++i) {
      threads.emplace_back([&, i] {
        for (std::size_t mine = i; mine < submissions.size(); mine += 4) {
          Store& store = i % 2 == 0 ? *one : *other;
          if (ok(store.tasks().submit(submissions[mine], kNoLimit)).created) ++created;
        }
      });
    }
  }
  EXPECT_EQ(created, 10);
}

TEST_F(PostgresTest, SeveralStoresClaimEachTaskOnce) {
  const auto one = open(), other = open();
  ok(one->take_leadership(kOld));
  ok(one->circuits().publish_circuit(kOld, circuit()));
  for (int i = 0; i < 100; ++i) ok(one->tasks().submit(submission(), kNoLimit));
  std::array<std::size_t, 2> taken{};
  {
    std::vector<std::jthread> threads;
    for (std::size_t i = 0; i < 2; ++i) {
      threads.emplace_back([&, i] {
        Store& store = i == 0 ? *one : *other;
        while (ok(store.tasks().counts()).pending > 0) {
          for (const auto& task : ok(claim_first(store, kOld, 7, now_, {std::to_string(i)}))) {
            ++taken[i];
            ok(store.tasks().cancel(task.id, now_));
          }
        }
      });
    }
  }
  EXPECT_EQ(taken[0] + taken[1], 100U);
  const Counts counts = ok(other->tasks().counts());
  EXPECT_EQ(counts.pending, 0U);
  EXPECT_EQ(counts.assigned, 0U);
  EXPECT_EQ(counts.cancelled, 100U);
  EXPECT_EQ(number("SELECT pending_of('default') + count(*) FROM queued_tasks"), 0);
}

// While a transaction reads an old snapshot, PostgreSQL keeps all outdated rows of task_counts.
TEST_F(PostgresTest, AnOldSnapshotDoesNotSlowDownCounts) {
  // Returns the number of blocks that one submission reads.
  const auto blocks_read = [&] {
    const auto so_far = [&] {
      return number(*outsider_,
                    "SELECT pg_stat_get_xact_blocks_fetched('task_counts'::regclass) + "
                    "pg_stat_get_xact_blocks_fetched('queued_counts'::regclass) + "
                    "pg_stat_get_xact_blocks_fetched('task_counts_pkey'::regclass)");
    };
    run(*outsider_, "BEGIN");
    const std::int64_t begin = so_far();
    run(*outsider_, submit_sql(100'000) + "; SET CONSTRAINTS ALL IMMEDIATE");
    const std::int64_t blocks = so_far() - begin;
    run(*outsider_, "ROLLBACK");
    return blocks;
  };
  const auto submit_tasks = [&](int count) {
    run(*outsider_, fmt::format(R"(DO $$ BEGIN FOR i IN 1..{} LOOP
      PERFORM submit_one(gen_random_uuid(), 'default', 'test', 'test/2', 'signals', '', '[]', 5, 3,
                         0, now(), NULL, NULL, '', 100000, 0, '', false, '', false, NULL);
      COMMIT;
    END LOOP; END $$)",
                                count));
  };
  const auto reader = connect();
  run(*reader, "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT FROM tasks");
  submit_tasks(500);
  const std::int64_t before = blocks_read();
  submit_tasks(2500);
  EXPECT_LT(blocks_read(), before + before / 5);
}

TEST_F(PostgresTest, TransitionsDoNotWaitForTheRemovalOfOldTasks) {
  const auto store = open();
  ok(store->take_leadership(kOld));
  const Submission old = submission();
  ok(store->tasks().submit(old, kNoLimit));
  ok(store->tasks().cancel(old.id, now_));
  run(*outsider_, "BEGIN; LOCK TABLE attempts IN EXCLUSIVE MODE");
  std::jthread removing(
      [&] { EXPECT_EQ(ok(store->tasks().remove_finished(kOld, now_ + 1s, 10)), 1U); });
  EXPECT_TRUE(base::eventually([&] { return somebody_waits(); }));
  ok(store->tasks().submit(submission(), kNoLimit));
  EXPECT_TRUE(somebody_waits());
  run(*outsider_, "COMMIT");
}

TEST_F(PostgresTest, ASubmissionDuringFailCircuitMakesTheCircuitWantedAgain) {
  const auto store = open();
  ok(store->take_leadership(kOld));
  ok(store->tasks().submit(submission("test/2"), kNoLimit));
  const auto leader = connect();
  run(*leader, "BEGIN; SELECT fail_circuit(7, 'test/2', 'internal', 'why', now())");
  const Submission late = submission("test/2");
  std::jthread submitting([&] { ok(store->tasks().submit(late, kNoLimit)); });
  EXPECT_TRUE(base::eventually([&] { return somebody_waits(); }));
  run(*leader, "COMMIT");
  submitting.join();
  EXPECT_EQ(ok(store->tasks().find(late.id)).status, task::Status::pending);
  EXPECT_EQ(ok(store->circuits().wanted_circuits()).size(), 1U);
}

TEST_F(PostgresTest, FailCircuitWaitsForSubmissionsAndFailsTheirTasks) {
  const auto store = open();
  ok(store->take_leadership(kOld));
  ok(store->tasks().submit(submission("test/2"), kNoLimit));
  const auto gateway = connect();
  run(*gateway, "BEGIN; " + submit_sql(100));
  std::jthread giving_up([&] {
    EXPECT_EQ(ok(store->circuits().fail_circuit(kOld, {"test/2"}, {}, now_)).size(), 2U);
  });
  EXPECT_TRUE(base::eventually([&] { return somebody_waits(); }));
  run(*gateway, "COMMIT");
}

// Simulates lost responses: the server commits only after the client's timeout.
class LostAnswerTest : public PostgresTest {
 protected:
  LostAnswerTest() {
    run(*outsider_, R"(
      CREATE FUNCTION forget_time() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        PERFORM set_config('statement_timeout', '0', true), set_config('lock_timeout', '0', true);
        RETURN NULL;
      END $$;
      CREATE FUNCTION wait_at_the_end() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        PERFORM pg_advisory_xact_lock_shared(1);
        RETURN NULL;
      END $$;
      CREATE TRIGGER forget_time AFTER INSERT OR UPDATE ON tasks EXECUTE FUNCTION forget_time();
      CREATE CONSTRAINT TRIGGER wait_at_the_end AFTER INSERT OR UPDATE ON tasks
      DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION wait_at_the_end();)");
  }
  // Makes a call whose response is lost, and lets the server commit it. The call goes through a
  // store with a short timeout, and is repeated if that ends it before its commit begins.
  template <class Ask>
  void lose_answer(Ask ask) {
    PostgresOptions impatient = options_;
    impatient.call_timeout = 300ms;
    run(*outsider_, "BEGIN; SELECT pg_advisory_xact_lock(1)");
    EXPECT_TRUE(base::eventually([&] {
      const auto store = open_postgres_store(impatient);
      if (!store) return false;
      EXPECT_EQ(code_of(ask(**store)), ErrorCode::unavailable);
      return somebody_waits();
    }));
    run(*outsider_, "COMMIT");
    EXPECT_TRUE(base::eventually([&] {
      return number(
                 "SELECT count(*) FROM pg_locks WHERE locktype = "
                 "'advisory' AND classid <> 7200 AND database = (SELECT oid FROM pg_database "
                 "WHERE datname = current_database())") == 0;
    }));
  }
};

TEST_F(LostAnswerTest, ARepeatedClaimReturnsTheInputs) {
  const auto store = open();
  ok(store->take_leadership(kOld));
  const Submission wanted = submission();
  ok(store->tasks().submit(wanted, kNoLimit));
  ok(store->circuits().publish_circuit(kOld, circuit()));
  lose_answer(
      [&](Store& other) { return claim_one(other, kOld, wanted.id, {1}, {"worker-1"}, now_); });
  EXPECT_EQ(ok(claim_one(*store, kOld, wanted.id, {1}, {"worker-2"}, now_)), std::nullopt);
  EXPECT_EQ(ok(claim_one(*store, kOld, wanted.id, {1}, {"worker-1"}, now_)), wanted.sealed_inputs);
}

TEST_F(LostAnswerTest, ARepeatedSubmissionReturnsTheFirstTask) {
  const auto store = open();
  Submission wanted = submission();
  wanted.idempotency_key = "key";
  lose_answer([&](Store& other) { return other.tasks().submit(wanted, kNoLimit); });
  Submission again = submission();
  again.idempotency_key = "key";
  const Submitted submitted = ok(store->tasks().submit(again, kNoLimit));
  EXPECT_FALSE(submitted.created);
  EXPECT_EQ(submitted.task.id, wanted.id);
}

TEST_F(PostgresTest, AnyUpdateThatEndsATaskDeletesItsInputs) {
  const auto store = open();
  const Submission wanted = submission();
  ok(store->tasks().submit(wanted, kNoLimit));
  EXPECT_EQ(number("SELECT count(*) FROM task_inputs WHERE sealed LIKE 'sealed %'"), 1);
  run(*outsider_, "UPDATE tasks SET status = 'cancelled', finished_at = now()");
  EXPECT_EQ(number("SELECT count(*) FROM task_inputs"), 0);
  EXPECT_EQ(code_of(store->tasks().sealed_inputs(wanted.id)), ErrorCode::not_found);
  EXPECT_EQ(ok(store->tasks().counts()).cancelled, 1U) << "the trigger counts all updates";
}

TEST_F(PostgresTest, TheTasksTableHasThePublicColumns) {
  const Submission wanted = submission();
  ok(open()->tasks().submit(wanted, kNoLimit));
  const std::string id = wanted.id.to_string();
  const Rows rows = query(
      *outsider_, fmt::format("SELECT id::text, status, circuit_type, to_char(created_at AT TIME "
                              "ZONE 'UTC', 'YYYY-MM-DD HH24:MI:SS.MS') FROM tasks WHERE id = '{}'",
                              id));
  EXPECT_EQ(rows.text(0, 0), id);
  EXPECT_EQ(rows.text(0, 1), "pending");
  EXPECT_EQ(rows.text(0, 2), "test");
  EXPECT_EQ(rows.text(0, 3), "2027-01-15 08:00:00.001");
}

TEST_F(PostgresTest, InvalidTextsAreRejected) {
  const auto store = open();
  Submission nul = submission(), broken = submission();
  nul.idempotency_key = std::string("a\0b", 3);
  broken.project = {"\xff"};
  EXPECT_EQ(code_of(store->tasks().submit(nul, kNoLimit)), ErrorCode::invalid_argument);
  EXPECT_EQ(code_of(store->tasks().submit(broken, kNoLimit)), ErrorCode::invalid_argument);
  EXPECT_EQ(ok(store->tasks().counts()).pending, 0U);
}

TEST_F(PostgresTest, ExtremeTimesAndNumbersAreClamped) {
  const auto store = open();
  ok(store->take_leadership(kOld));
  const TaskId id = assigned_task(*store, kOld);
  const task::Release release{base::Time::max(), std::nullopt, ~std::uint64_t{0}};
  EXPECT_EQ(ok(store->tasks().release(kOld, id, {1}, release, base::Time::min())),
            Outcome::applied);
  EXPECT_GT(ok(store->tasks().find(id)).not_before, now_ + 24h * 365 * 1000);
  EXPECT_THAT(ok(store->tasks().queue_heads(~std::size_t{0}, base::Time::min())), IsEmpty());
  EXPECT_EQ(ok(store->tasks().find(id)).memory_floor_bytes, ~std::uint64_t{0} >> 1U);
}

TEST_F(PostgresTest, AReopenedStoreHasTheSameContent) {
  const Submission waiting = submission();
  {
    const auto store = open();
    ok(store->take_leadership(kOld));
    ok(store->tasks().submit(waiting, kNoLimit));
  }
  const auto store = open();
  EXPECT_EQ(ok(store->last_term()), kOld);
  EXPECT_EQ(ok(store->tasks().find(waiting.id)).status, task::Status::pending);
  EXPECT_EQ(ok(store->tasks().sealed_inputs(waiting.id)), waiting.sealed_inputs);
}

class PostgresArtifactsTest : public PostgresTest {
 protected:
  static std::string content(std::size_t size_bytes) {
    std::string bytes(size_bytes, ' ');
    for (std::size_t i = 0; i < size_bytes; ++i) bytes[i] = static_cast<char>(i * 7 + i / 251);
    return bytes;
  }
  static std::string put(ArtifactStore& artifacts, std::string_view bytes) {
    const auto upload = ok(artifacts.begin());
    ok(upload->append(base::as_bytes(bytes)));
    return ok(upload->finish());
  }

  std::unique_ptr<ArtifactStore> artifacts_ = ok(open_postgres_artifacts(options_));
};

TEST_F(PostgresArtifactsTest, ReadsAcrossChunks) {
  constexpr std::size_t kChunk = 256 * 1024;
  for (const std::size_t size : {kChunk - 1, kChunk, kChunk + 1, 3 * kChunk, 3 * kChunk + 5}) {
    const std::string whole = content(size);
    const std::string digest = put(*artifacts_, whole);
    EXPECT_EQ(ok(artifacts_->size_bytes(digest)), size);
    for (const auto& [offset, max] : {std::pair<std::size_t, std::size_t>{0, size},
                                      {0, size + 1},
                                      {kChunk - 2, 4},
                                      {size - 1, 2},
                                      {1, kChunk}}) {
      EXPECT_TRUE(base::to_string(ok(artifacts_->read(digest, offset, max))) ==
                  whole.substr(offset, max))
          << size << " from " << offset;
    }
  }
}

TEST_F(PostgresArtifactsTest, DuplicateAndUnfinishedUploadsAreDeleted) {
  const std::string bytes = content(600'000);
  const auto other = ok(open_postgres_artifacts(options_));
  put(*artifacts_, bytes);
  put(*other, bytes);
  {
    ok(ok(artifacts_->begin())->append(base::as_bytes(bytes)));
  }
  EXPECT_EQ(number("SELECT count(*) FROM artifact_uploads"), 1);
  EXPECT_EQ(number("SELECT count(*) FROM artifact_chunks"), 3);
}

TEST_F(PostgresArtifactsTest, UnusedFilesAndInterruptedUploadsLeaveNoChunks) {
  const std::string used = put(*artifacts_, "used");
  put(*artifacts_, "unused");
  run(*outsider_, "INSERT INTO artifact_uploads DEFAULT VALUES");
  run(*outsider_, "UPDATE artifact_uploads SET begun_at = now() - interval '25 hours'");
  run(*outsider_, "UPDATE artifacts SET used_at = now() - interval '25 hours'");
  run(*outsider_, "INSERT INTO artifact_uploads DEFAULT VALUES");
  const base::Time before = base::SystemClock().now() - std::chrono::hours(24);
  EXPECT_EQ(ok(artifacts_->remove_unused({used}, before)), 1U);
  EXPECT_EQ(number("SELECT count(*) FROM artifact_uploads"), 2);
  EXPECT_EQ(number("SELECT count(*) FROM artifact_chunks"), 1);
  EXPECT_TRUE(artifacts_->size_bytes(used).ok());
}

TEST_F(PostgresArtifactsTest, AMissingChunkIsDataLoss) {
  const std::string digest = put(*artifacts_, content(600'000));
  run(*outsider_, "DELETE FROM artifact_chunks WHERE number = 1");
  EXPECT_TRUE(artifacts_->read(digest, 0, 1000).ok());
  EXPECT_EQ(code_of(artifacts_->read(digest, 0, 600'000)), ErrorCode::data_loss);
}

}  // namespace
}  // namespace zkp::cluster::store::postgres
