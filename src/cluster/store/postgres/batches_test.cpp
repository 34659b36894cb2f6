#include <array>
#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "cluster/store/postgres/test_fixture.h"

// Compares the transitions of many tasks at once with transitions of one task at a time in a second
// database, the twin.
namespace zkp::cluster::store::postgres::batches_test {
namespace {

constexpr Term kTerm{7};
constexpr const char* kOddText = R"(a "b", {c} \ NULL é)";

class PostgresBatchTest : public PostgresTest {
 protected:
  void SetUp() override {
    for (Store* store : both()) {
      ok(store->take_leadership(kTerm));
      ok(store->circuits().publish_circuit(kTerm, circuit()));
    }
  }
  std::array<Store*, 2> both() { return {store_.get(), twin_.get()}; }

  void add_tasks(std::size_t count) {
    for (std::size_t i = 0; i < count; ++i) {
      Submission next = submission();
      if (draw(3) == 0) next.project = {"other"};
      if (draw(8) == 0) next.options.deadline = std::chrono::milliseconds(30);
      next.sealed_inputs = base::to_bytes(next.id.to_string());
      next.expected.json = "[" + next.id.to_string() + "]";
      for (Store* store : both()) ok(store->tasks().submit(next, kNoLimit));
      ids_.push_back(next.id);
    }
  }
  std::uint64_t draw(std::uint64_t count) { return random_.next_u64() % count; }
  // Picks some tasks, in descending order of their ids and with attempts that are often wrong.
  std::vector<TaskStore::Start> draw_tasks(std::uint64_t one_in) {
    std::vector<TaskStore::Start> drawn;
    for (auto id = ids_.rbegin(); id != ids_.rend(); ++id) {
      if (draw(one_in) == 0) drawn.push_back({*id, {1 + draw(2)}});
    }
    return drawn;
  }

  void claim_some() {
    std::vector<TaskStore::Claim> claims;
    for (const TaskStore::Start& step : draw_tasks(2)) {
      claims.push_back({step.id, step.attempt, {draw(2) == 0 ? "worker" : kOddText}});
      const auto inputs =
          claim_one(*twin_, kTerm, step.id, step.attempt, claims.back().worker, now_);
      if (ok(inputs)) expected_.insert(step.id);
    }
    std::map<TaskId, base::Bytes> inputs;
    for (const TaskId& id : std::exchange(expected_, {}))
      inputs[id] = base::to_bytes(id.to_string());
    EXPECT_EQ(ok(store_->tasks().claim_all(kTerm, claims, now_)), inputs);
  }
  void start_some() {
    auto starts = draw_tasks(2);
    for (TaskStore::Start& step : starts) step.at = now_;
    for (const TaskStore::Start& step : starts)
      expected_.merge(ok(twin_->tasks().start_all(kTerm, {step})));
    EXPECT_EQ(ok(store_->tasks().start_all(kTerm, starts)), std::exchange(expected_, {}));
  }
  void complete_some() {
    std::vector<TaskStore::Completion> completions;
    for (const TaskStore::Start& step : draw_tasks(5)) {
      const task::JsonProof proof{step.id.to_string(), kOddText, std::string(draw(2) * 3000, 'r')};
      completions.push_back({step.id, step.attempt, proof});
      expected_.merge(ok(twin_->tasks().complete_all(kTerm, {completions.back()}, now_)));
    }
    EXPECT_EQ(ok(store_->tasks().complete_all(kTerm, completions, now_)),
              std::exchange(expected_, {}));
  }
  void release_some() {
    for (const auto& [id, attempt, at] : draw_tasks(4)) {
      for (Store* store : both())
        ok(store->tasks().release(kTerm, id, attempt, {.not_before = now_}, now_));
    }
  }

  void expect_equal_tables() {
    for (const char* table : {"tasks", "attempts", "task_inputs"}) {
      const auto sql =
          fmt::format("SELECT string_agg(t::text, E'\\n' ORDER BY t) FROM {} t", table);
      EXPECT_EQ(query(*watcher_, sql).text(0, 0), query(*twin_connection_, sql).text(0, 0));
    }
    EXPECT_EQ(
        number(R"(SELECT count(*) FROM unnest('{pending,assigned,running,completed}'::text[]) s
                        WHERE total_count(s) <> (SELECT count(*) FROM tasks WHERE status = s))"),
        0);
    EXPECT_EQ(
        number(
            R"(SELECT count(*) FROM tasks t WHERE (status = 'pending') <> (id IN (SELECT id FROM queued_tasks))
                        OR pending_of(project) <> (SELECT count(*) FROM queued_tasks WHERE project = t.project))"),
        0);
  }

  const PostgresOptions twin_options_ = new_database();
  const std::unique_ptr<Store> store_ = open(), twin_ = ok(open_postgres_store(twin_options_));
  const std::unique_ptr<PgConnection> twin_connection_ = ok(PgConnection::open(twin_options_));
  std::vector<TaskId> ids_;
  std::set<TaskId> expected_;
};

TEST_F(PostgresBatchTest, ABatchDoesWhatCallsForOneTaskDo) {
  for (int round = 0; round < 6; ++round) {
    add_tasks(8);
    claim_some();
    start_some();
    release_some();
    claim_some();
    complete_some();
    expect_equal_tables();
  }
  EXPECT_GT(number("SELECT count(*) FROM attempts WHERE outcome = 'superseded'"), 0);

  const auto unfinished = ok(store_->tasks().find_unfinished(ids_));
  for (const TaskId& id : ids_) {
    const task::Task task = ok(store_->tasks().find(id));
    ASSERT_EQ(unfinished.contains(id), !task::is_terminal(task.status));
    if (!unfinished.contains(id)) continue;
    EXPECT_EQ(unfinished.at(id).task, task);
    EXPECT_EQ(unfinished.at(id).expected.json, "[" + id.to_string() + "]");
  }
}

TEST_F(PostgresBatchTest, BatchesOfAnOlderTermChangeNothing) {
  add_tasks(2);
  ok(store_->take_leadership({kTerm.value + 1}));
  const TaskId a = ids_[0], b = ids_[1];
  constexpr auto kFenced = base::ErrorCode::failed_precondition;
  EXPECT_EQ(code_of(store_->tasks().claim_all(kTerm, {{a, {1}, {"w"}}, {b, {1}, {"w"}}}, now_)),
            kFenced);
  EXPECT_EQ(code_of(store_->tasks().start_all(kTerm, {{a, {1}}, {b, {1}}})), kFenced);
  EXPECT_EQ(code_of(store_->tasks().complete_all(kTerm, {{a, {1}, {}}, {b, {1}, {}}}, now_)),
            kFenced);
  expect_equal_tables();
}

}  // namespace
}  // namespace zkp::cluster::store::postgres::batches_test
