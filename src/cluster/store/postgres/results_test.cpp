#include "cluster/store/postgres/test_fixture.h"
#include "cluster/store/result_stream.h"

// Tests of the stream of results that need PostgreSQL's transactions, crashes and tables.
namespace zkp::cluster::store::postgres {
namespace {

class PostgresResultsTest : public PostgresTest {
 protected:
  TaskId submit(const task::Labels& labels = {}) {
    Submission next = submission();
    next.options.labels = labels;
    return ok(store_->tasks().submit(next, kNoLimit)).task.id;
  }
  static void end_without_a_gateway(PgConnection& connection, const TaskId& id) {
    run(connection, fmt::format("SELECT cancel_task('{}', now())", id.to_string()));
  }
  ResultPage next_page() {
    ResultPage page = ok(read_results(*store_, {statement::kDefaultProject, cursor_}));
    cursor_ = page.next;
    return page;
  }

  std::unique_ptr<Store> store_ = open();
  std::optional<StreamCursor> cursor_;
};

TEST_F(PostgresResultsTest, ATaskThatCommitsLateComesLater) {
  const TaskId slow = submit(), quick = submit();
  run(*outsider_, "BEGIN");
  end_without_a_gateway(*outsider_, slow);
  ok(store_->tasks().cancel(quick, now_));
  EXPECT_EQ(next_page().results.at(0).task.id, quick);
  run(*outsider_, "COMMIT");
  EXPECT_EQ(next_page().results.at(0).task.id, slow);
}

TEST_F(PostgresResultsTest, APositionThatWasShownSurvivesACrash) {
  end_without_a_gateway(*outsider_, submit());
  // The leader counts without waiting for the disk.
  run(*outsider_, "SELECT count_usage(5000), set_config('synchronous_commit', 'off', true)");
  EXPECT_EQ(next_page().results.size(), 1U);
  ASSERT_TRUE(server().crash());
  ASSERT_TRUE(server().start_again());
  store_ = open();
  EXPECT_EQ(ok(end_of_stream(store_->results(), statement::kDefaultProject)), cursor_);
}

TEST_F(PostgresResultsTest, ARestoreIsReportedEvenIfTheDumpHasTheCursor) {
  ok(store_->tasks().cancel(submit(), now_));
  next_page();
  run(*outsider_, "UPDATE origin SET only_row = true");  // A restore writes the row anew.
  const TaskId later = submit();
  ok(store_->tasks().cancel(later, now_));
  EXPECT_EQ(next_page().gap, ResultPage::Gap::restored);
  EXPECT_EQ(next_page().results.at(0).task.id, later);
}

TEST_F(PostgresResultsTest, ASearchReadsFewRowsWithoutStatistics) {
  run(*outsider_,
      "INSERT INTO tasks (id, status, finished_at, project, circuit_type, circuit_id, input_kind, "
      "priority, max_attempts, queue_rank, input_bytes, created_at, not_before) "
      "SELECT ('00000000-0000-7000-8000-' || lpad(i::text, 12, '0'))::uuid, 'cancelled', now(), "
      "'default', 'test', 'test/1', 'signals', 5, 3, i, 0, now(), now() "
      "FROM generate_series(1, 2000) i");
  for (const char* index : {"project", "status", "circuit_type"}) {
    const auto reader = connect();
    run(*reader,
        fmt::format("BEGIN; SELECT FROM search_tasks('default', '{}', '{}', "
                    "'ffffffff-0000-0000-0000-000000000000', 51, 100, 'cancelled', 'test', "
                    "NULL, 'nobody', NULL, NULL)",
                    index, TaskId().to_string()));
    EXPECT_EQ(number(*reader,
                     "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables "
                     "WHERE relname = 'tasks'"),
              100)
        << index;
  }
}

TEST_F(PostgresResultsTest, LabelsAndEntriesGoWithTheirTasks) {
  ok(store_->tasks().cancel(submit({{"a", "1"}, {"b", "2"}}), now_));
  ok(store_->tasks().cancel(submit(), now_));
  submit({{"a", "1"}});
  const base::Time later = now_ + std::chrono::hours(1);
  EXPECT_EQ(number("SELECT count(*) FROM task_labels"), 3);
  EXPECT_EQ(ok(store_->tasks().remove_finished({1}, later, 1)), 1U);
  EXPECT_EQ(ok(store_->tasks().remove_finished({1}, later, 5)), 1U);
  EXPECT_EQ(number("SELECT count(*) FROM task_labels"), 1);
  EXPECT_EQ(number("SELECT count(*) FROM stream_chunks"), 0);
}

}  // namespace
}  // namespace zkp::cluster::store::postgres
