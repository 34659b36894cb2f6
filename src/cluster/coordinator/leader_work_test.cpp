#include "cluster/coordinator/leader_work.h"

#include <gmock/gmock.h>

#include "cluster/coordinator/test_cluster.h"

namespace zkp::cluster::coordinator {
namespace {

// Tests LeaderWork directly, without an event loop.

TEST_F(CoordinatorTest, FilesWithoutACircuitAreRemovedAfterADayWithoutAJumpOfTheClock) {
  using std::chrono::hours;
  publish_key();
  const auto used = store_->circuits().files_of_circuits().value();
  ASSERT_EQ(used.size(), 2U);
  const std::string unused = upload({1, 2, 3});
  connection_.heal();
  LeaderWork work(connection_, *artifacts_, checker_, clock_);
  const auto stays = [&](hours age, hours steady_for) {
    const base::Time now = clock_.now() + age;
    connection_.set_clock_ahead(age);
    EXPECT_TRUE(store_->clock()
                    .write(store_->last_term().value(), {now, now, now - steady_for},
                           store::ClockStore::Condition::always)
                    .ok());
    work.remove_unused_files();
    return artifacts_->size_bytes(unused).ok();
  };
  EXPECT_TRUE(stays(hours(23), hours(100)));
  EXPECT_TRUE(stays(hours(25), hours(23)));
  EXPECT_FALSE(stays(hours(25), hours(25)));
  for (const std::string& digest : used) EXPECT_TRUE(artifacts_->size_bytes(digest).ok());
}

TEST_F(CoordinatorTest, FinishedTasksDoNotAgeInAGapOfTheTime) {
  using std::chrono::days;
  publish_key();
  const auto id = submit("7");
  const base::Time now = clock_.now();
  ASSERT_TRUE(store_->tasks().cancel(id, now - days(365)).ok());
  const auto term = store_->last_term().value();
  LeaderWork work(*store_, *artifacts_, checker_, clock_);
  const auto stays = [&](base::Time marked, base::Duration retention) {
    const auto always = store::ClockStore::Condition::always;
    EXPECT_TRUE(store_->clock().write(term, {marked, marked, {}}, always).ok());
    EXPECT_TRUE(work.carry_out(term, scheduler::RemoveFinished{retention, 10}).ok());
    return store_->tasks().find(id).ok();
  };
  EXPECT_TRUE(stays(now - std::chrono::seconds(40), std::chrono::seconds(30)));
  EXPECT_TRUE(stays(now - std::chrono::seconds(20), std::chrono::seconds(30)));
  EXPECT_FALSE(stays(now, std::chrono::seconds(30)));
}

TEST_F(CoordinatorTest, MeasuresTheStagesOfATaskAndPassesItsTraceOn) {
  constexpr task::Term kTerm{1};
  publish_key();
  const auto id = submit("7");
  LeaderWork work(*store_, *artifacts_, checker_, clock_);
  ASSERT_TRUE(work.take_over(kTerm).ok());

  const task::Task task = find(id);
  task::AttemptRef ref = task::latest_attempt(task);
  ref.attempt = ref.attempt.next();
  const auto claimed = std::get<scheduler::Claimed>(
      work.claim(kTerm, {{ref, {"worker-1"}, task.project, task.statement, task.not_before}})
          ->at(0));
  EXPECT_NE(task.trace, base::Trace());
  EXPECT_EQ(claimed.instruction->assign().ref().traceparent(), task.trace.to_string());
  const auto checks = work.begin_checks({{{"worker-1"}, ref, prove(inputs_of("7"))}});
  ASSERT_TRUE(work.store_verdicts(kTerm, {work.check(checks->at(0))}).ok());
  EXPECT_EQ(find(id).status, task::Status::completed);

  status::Metrics metrics;
  metrics.add(work.measured());
  const std::string text = metrics.text();
  for (const char* line : {"zkp_task_stage_duration_seconds_count{stage=\"waiting\"} 1",
                           "zkp_task_stage_duration_seconds_count{stage=\"verification\"} 1",
                           "zkp_task_stage_duration_seconds_count{stage=\"storing\"} 1",
                           "zkp_tasks_ended_total{outcome=\"completed\"} 1",
                           "zkp_tasks_ended_total{outcome=\"out_of_memory\"} 0"}) {
    EXPECT_THAT(text, testing::HasSubstr(std::string("\n") + line + "\n"));
  }
}

}  // namespace
}  // namespace zkp::cluster::coordinator
