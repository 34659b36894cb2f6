#include "services/coordinator/leader_work.h"

#include <gmock/gmock.h>

#include "services/coordinator/test_cluster.h"

namespace zkp::services::coordinator {
namespace {

// Tests LeaderWork directly, without an event loop.

class ClockOfTomorrow final : public base::Clock {
 public:
  [[nodiscard]] base::Time now() const override {
    return base::SystemClock().now() + std::chrono::hours(25);
  }
};

TEST_F(CoordinatorTest, FilesWithoutACircuitAreRemovedAfterADay) {
  publish_key();
  const auto used = store_->circuits().files_of_circuits().value();
  ASSERT_EQ(used.size(), 2U);
  const std::string unused = upload({1, 2, 3});

  LeaderWork today(*store_, *artifacts_, checker_, clock_);
  today.remove_unused_files();
  EXPECT_TRUE(artifacts_->size_bytes(unused).ok());

  const ClockOfTomorrow tomorrow;
  LeaderWork later(*store_, *artifacts_, checker_, tomorrow);
  later.remove_unused_files();
  EXPECT_EQ(artifacts_->size_bytes(unused).error().code, base::ErrorCode::not_found);
  for (const std::string& digest : used) EXPECT_TRUE(artifacts_->size_bytes(digest).ok());
}

TEST_F(CoordinatorTest, MeasuresTheStagesOfATaskAndPassesItsTraceOn) {
  namespace scheduler = network::scheduler;
  constexpr network::task::Term kTerm{1};
  publish_key();
  const auto id = submit("7");
  LeaderWork work(*store_, *artifacts_, checker_, clock_);
  ASSERT_TRUE(work.take_over(kTerm).ok());

  const network::task::Task task = find(id);
  scheduler::AttemptRef ref = scheduler::latest_attempt(task);
  ref.attempt = ref.attempt.next();
  const auto claimed = std::get<scheduler::Claimed>(
      work.claim(kTerm, {{ref, {"worker-1"}, task.project, task.statement, task.not_before}})
          ->at(0));
  EXPECT_NE(task.trace, base::Trace());
  EXPECT_EQ(claimed.instruction->assign().ref().traceparent(), task.trace.to_string());
  const auto checks = work.begin_checks({{{"worker-1"}, ref, prove(inputs_of("7"))}});
  ASSERT_TRUE(work.store_verdicts(kTerm, {work.check(checks->at(0))}).ok());
  EXPECT_EQ(find(id).status, network::task::Status::completed);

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
}  // namespace zkp::services::coordinator
