// Tests of batches, deletion and usage with several connections or releases at the same time.
#include <atomic>

#include "base/hex.h"
#include "cluster/store/migrations_digest.h"
#include "cluster/store/postgres/migrations.h"
#include "cluster/store/postgres/test_fixture.h"

namespace zkp::cluster::store::postgres::accounts_test {
namespace {

using base::ErrorCode;

class PostgresAccountsTest : public PostgresTest {
 protected:
  static constexpr const char* kSubmitVote =
      "SELECT submit_one(gen_random_uuid(), 'default', 'vote', 'default:vote@1', 'signals', '', "
      "'[]', 5, 3, 0, now(), NULL, NULL, '', 100000, 0, '', false, '', false, NULL)";
  inline static const CircuitName kVote{statement::kDefaultProject, "vote"};

  // Adds tasks that were cancelled with one attempt of 7 ms each, three in each second of 2020.
  void add_history(int count) const {
    run(*outsider_,
        fmt::format(
            "INSERT INTO tasks (id, status, project, circuit_type, circuit_id, input_kind, "
            "priority, "
            "max_attempts, queue_rank, input_bytes, created_at, not_before, finished_at) "
            "SELECT gen_random_uuid(), 'cancelled', 'default', 'test', 'test/2', 'signals', 5, 3, "
            "0, 10, "
            "at, at, at FROM generate_series(0, {} - 1) i, "
            "LATERAL (SELECT timestamptz '2020-01-01Z' + i / 3 * interval '1s' AS at) a; "
            "INSERT INTO attempts SELECT id, 1, 'w', 1, created_at, finished_at - interval '7ms', "
            "finished_at, 'cancelled' FROM tasks",
            count));
  }
  [[nodiscard]] std::int64_t counted(const char* column) const {
    return number(fmt::format("SELECT coalesce(sum({}), 0)::bigint FROM usage_days", column));
  }
};

TEST_F(PostgresAccountsTest, ReferencesNeedRoomAndOutlastACleanUp) {
  const auto store = open();
  ok(store->circuits().register_circuit(kVote, circuit(), {}));
  const auto set = [&](std::uint64_t max_bytes) {
    return store->circuits().set_references(
        {{kVote, 1}, "sha256:r"}, {.file_bytes = {{"sha256:r", 10}}, .max_bytes = max_bytes});
  };
  const auto stored_bytes = [&] {
    return ok(store->circuits().inventory(kVote.project, {})).file_bytes;
  };
  EXPECT_EQ(code_of(set(10)), ErrorCode::not_found);
  run(*outsider_,
      "WITH upload AS (INSERT INTO artifact_uploads DEFAULT VALUES RETURNING id) "
      "INSERT INTO artifacts (digest, upload_id, size_bytes, chunk_bytes) "
      "SELECT 'sha256:r', id, 10, 10 FROM upload");
  EXPECT_EQ(code_of(set(9)), ErrorCode::resource_exhausted);
  ok(set(10));
  EXPECT_EQ(stored_bytes(), 10U);
  run(*outsider_, "DELETE FROM artifacts");
  EXPECT_EQ(number("SELECT count(*) FROM artifacts"), 1);

  ok(store->circuits().set_references({{kVote, 1}, ""}, {.max_bytes = 0}));
  EXPECT_EQ(stored_bytes(), 0U);
  run(*outsider_, "DELETE FROM artifacts");
  EXPECT_EQ(number("SELECT count(*) FROM artifacts"), 0);
}

TEST_F(PostgresAccountsTest, ReplacedReferencesMakeRoomUnlessAnotherVersionHasThem) {
  const auto store = open();
  const CircuitName poll{kVote.project, "poll"};
  ok(store->circuits().register_circuit(kVote, circuit(), {}));
  ok(store->circuits().register_circuit(poll, circuit(), {}));
  run(*outsider_,
      "WITH upload AS (INSERT INTO artifact_uploads DEFAULT VALUES RETURNING id) "
      "INSERT INTO artifacts (digest, upload_id, size_bytes, chunk_bytes) "
      "SELECT 'sha256:r', id, 10, 10 FROM upload");
  run(*outsider_,
      "WITH upload AS (INSERT INTO artifact_uploads DEFAULT VALUES RETURNING id) "
      "INSERT INTO artifacts (digest, upload_id, size_bytes, chunk_bytes) "
      "SELECT 'sha256:s', id, 9, 9 FROM upload");
  const auto set = [&](const CircuitName& name, const char* digest) {
    return store->circuits().set_references({{name, 1}, digest}, {.max_bytes = 10});
  };
  ok(set(kVote, "sha256:r"));
  ok(set(poll, "sha256:r"));
  EXPECT_EQ(code_of(set(kVote, "sha256:s")), ErrorCode::resource_exhausted);
  ok(set(poll, ""));
  ok(set(kVote, "sha256:s"));
  EXPECT_EQ(ok(store->circuits().inventory(kVote.project, {})).file_bytes, 9U);
}

TEST_F(PostgresAccountsTest, ADeletionWaitsForASubmissionAndCountsIt) {
  const auto store = open();
  ok(store->circuits().register_circuit(kVote, circuit(), {}));
  run(*outsider_, std::string("BEGIN; ") + kSubmitVote);
  std::jthread deleting([&] {
    EXPECT_EQ(code_of(store->circuits().delete_circuits({kVote, {{1, 0}}})), ErrorCode::conflict);
  });
  EXPECT_TRUE(base::eventually([&] { return somebody_waits(); }));
  run(*outsider_, "COMMIT");
}

TEST_F(PostgresAccountsTest, SubmissionsWaitForADeletionAndAreRefused) {
  const auto store = open(), other = open();
  ok(store->circuits().register_circuit(kVote, circuit(), {}));
  const Submission single = submission("default:vote@1");
  const Batch batch{{submission("default:vote@1")}};
  run(*outsider_, "BEGIN; SELECT delete_circuits('default', 'vote', '{1}', '{0}', now())");
  {
    const std::jthread one(
        [&] { EXPECT_EQ(code_of(store->tasks().submit(single, kNoLimit)), ErrorCode::conflict); });
    const std::jthread many([&] {
      EXPECT_EQ(code_of(ok(other->tasks().submit_all(batch, kNoLimit)).at(0)), ErrorCode::conflict);
    });
    EXPECT_TRUE(base::eventually([&] {
      return number(
                 "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() "
                 "AND wait_event_type = 'Lock'") == 2;
    }));
    run(*outsider_, "COMMIT");
  }
  EXPECT_EQ(number("SELECT (SELECT count(*) FROM tasks) + (SELECT count(*) FROM circuits)"), 0);
}

TEST_F(PostgresAccountsTest, BatchesOfSeveralStoresShareKeysAndLimits) {
  struct Case {
    const char* project;
    bool has_keys;
    std::uint64_t quota, max_pending, tasks;
  };
  for (const Case& c : {Case{"a", false, 0, 120, 120}, Case{"b", false, 70, kNoLimit, 70},
                        Case{"c", true, 0, kNoLimit, 50}}) {
    std::vector<Batch> batches(4);
    for (Batch& batch : batches) {
      for (int i = 0; i < 50; ++i) {
        Submission& next = batch.submissions.emplace_back(submission());
        next.project = {c.project};
        next.max_pending_of_project = c.quota;
        if (c.has_keys) next.idempotency_key = std::to_string(i);
      }
    }
    // All batches begin when this lock is released.
    run(*outsider_,
        fmt::format("BEGIN; SELECT pg_advisory_xact_lock(7205, hashtext('{}'))", c.project)
            .c_str());
    std::atomic<std::uint64_t> created = 0;
    std::vector<std::jthread> threads;
    threads.reserve(batches.size());
    for (const Batch& batch : batches) {
      threads.emplace_back([&, store = open()] {
        for (const auto& result : ok(store->tasks().submit_all(batch, c.max_pending))) {
          EXPECT_TRUE(result.ok() || !c.has_keys);
          created += result.ok() && result->created ? 1 : 0;
        }
      });
    }
    EXPECT_TRUE(base::eventually([&] { return somebody_waits(); }));
    run(*outsider_, "COMMIT");
    threads.clear();
    EXPECT_EQ(created, c.tasks) << c.project;
  }
  EXPECT_EQ(number("SELECT count(*) FROM task_inputs"), 240);
}

TEST_F(PostgresAccountsTest, TasksFromBeforeTheMigrationAreCountedInStepsBeforeTheirRemoval) {
  options_ = server().options(server().make_empty_database());
  outsider_ = connect();
  watcher_ = connect();
  const auto without_usage = migrations().first(8);
  for (const char* migration : without_usage) run(*outsider_, migration);
  add_history(100);
  run(*outsider_,
      fmt::format(
          "SELECT submit_task(gen_random_uuid(), 'default', 'test', 'test/2', 'signals', "
          "'', '[]', 5, 3, 0, now(), NULL, NULL, '', 100000, 0) FROM generate_series(1, 2); "
          "CREATE TABLE schema_version AS SELECT 8::bigint AS version, '{}' AS digest",
          base::to_hex(digest_of_migrations(without_usage))));
  ok(migrate(*outsider_));
  EXPECT_EQ(counted("cancelled"), 0);

  EXPECT_EQ(number("SELECT remove_finished(0, now(), 10)"), 10);
  EXPECT_EQ(counted("cancelled"), 12);
  // These tasks end at wrong times: one in the counted part of the history, and one in the rest.
  for (const char* time : {"2020-01-01 00:00:01Z", "2020-01-01 00:00:20Z"}) {
    run(*outsider_, fmt::format("SELECT cancel_task(id, '{}') FROM queued_tasks LIMIT 1", time));
  }
  run(*outsider_, "UPDATE tasks SET progress = 0");
  EXPECT_TRUE(base::eventually([&] {
    run(*outsider_, "SELECT remove_finished(0, now(), 10)");
    return number("SELECT count(*) FROM tasks") == 0;
  }));
  EXPECT_EQ(counted("cancelled"), 102);
  EXPECT_EQ(counted("worker_ms"), 700);
  EXPECT_EQ(number("SELECT sum(input_bytes)::bigint FROM usage_totals"), 1000);
}

TEST_F(PostgresAccountsTest, TransitionsDoNotWaitForTheCountingOfUsage) {
  const auto store = open();
  const Term term{1};
  ok(complete_one(*store, term, assigned_task(*store, term), {1}, {}, now_));
  run(*outsider_, "BEGIN; SELECT count_usage(10)");
  ok(complete_one(*store, term, assigned_task(*store, term), {1}, {}, now_));
  run(*outsider_, "ROLLBACK");
  EXPECT_EQ(ok(store->accounts().usage_totals(1)).at(0).usage.proofs, 2U);
}

}  // namespace
}  // namespace zkp::cluster::store::postgres::accounts_test
