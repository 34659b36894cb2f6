#pragma once

#include "cluster/store/testing/conformance_fixture.h"

// Tests for TaskStore::activity(), from which a project's statistics are computed.
namespace zkp::cluster::store {

using namespace std::chrono_literals;

class ActivityConformance : public StoreConformance {
 protected:
  ActivityConformance() {
    now_ = kStart;
    publish("test/1");
    publish("merkle_tree/1,1");
  }
  void pass(base::Duration time) { now_ += time; }
  // Submits a task at the current time. This offsets the millisecond that submission() adds.
  TaskId submit_now(const std::string& circuit = "test/1", const std::string& project = "default") {
    now_ -= 1ms;
    Submission wanted = submission(circuit);
    wanted.project = {project};
    return submit(wanted);
  }
  // Claims and starts the only task that can be claimed.
  TaskId start_next() {
    const auto claimed = claim(1);
    EXPECT_EQ(claimed.size(), 1U);
    EXPECT_EQ(assign(claimed.at(0), find(claimed.at(0)).attempt.value), Outcome::applied);
    EXPECT_EQ(start(claimed.at(0), find(claimed.at(0)).attempt.value), Outcome::applied);
    return claimed.at(0);
  }
  // Returns the activity in an interval whose bounds are relative to kStart.
  Activity activity(base::Duration from, std::optional<base::Duration> until = std::nullopt,
                    const std::string& project = "default") {
    Interval interval{.from = kStart + from, .until = std::nullopt, .step = kStep};
    if (until) interval.until = kStart + *until;
    return ok(store_->tasks().activity({project}, interval));
  }

  static constexpr base::Duration kStep = 10s;
  static constexpr base::Time kStart{1'800'000'000s};
  // The number of the step that begins at kStart.
  static constexpr std::int64_t kFirst = kStart.time_since_epoch() / kStep;
};

TEST_P(ActivityConformance, CountsWhatHappenedInTheInterval) {
  submit_now();
  pass(2s);
  const TaskId completed = start_next();
  pass(1234ms);
  complete(completed, 1);  // The time is now 3.234 s.
  submit_now("merkle_tree/1,1");
  pass(15s);
  const TaskId slow = start_next();  // At 18.234 s, the first step has ended.
  pass(50ms);
  complete(slow, 1);
  submit_now();
  const TaskId failed = start_next();
  fail(failed, 1);
  cancel(submit_now());
  submit_now("test/1", "shop");

  const Activity first{
      .submitted = 2,
      .circuits = {{"test", {.completed = 1, .failed = 0, .prove_ms = {{1230, 1}}}}},
      .latency_ms = {{3230, 1}},
      .left_queue = {{kFirst, 1}}};
  EXPECT_EQ(activity(0s, 10s), first);
  const Activity second{
      .submitted = 2,
      .circuits = {{"merkle_tree", {.completed = 1, .failed = 0, .prove_ms = {{50, 1}}}},
                   {"test", {.completed = 0, .failed = 1, .prove_ms = {}}}},
      .latency_ms = {{15000, 1}},
      .left_queue = {{kFirst + 1, 3}}};
  EXPECT_EQ(activity(10s, 20s), second);
  EXPECT_EQ(activity(20s, 30s), Activity());
  EXPECT_EQ(activity(10s), second) << "all tasks have ended";

  Activity whole = first;
  whole.add(second);
  EXPECT_EQ(activity(0s, 20s), whole);
  EXPECT_EQ(activity(0s, 20s, "shop").submitted, 1U);
}

TEST_P(ActivityConformance, TheEndOfAnIntervalIsExclusive) {
  pass(10s);
  cancel(submit_now());
  submit_now();
  EXPECT_EQ(activity(0s, 10s), Activity());
  EXPECT_EQ(activity(10s, 10001ms).submitted, 2U);
}

TEST_P(ActivityConformance, AnIntervalWithoutAnEndHasTheUnfinishedTasks) {
  submit_now();
  pass(15s);
  const TaskId running = start_next();
  submit_now();
  const Activity waiting{.submitted = 1, .waiting = 1, .left_queue = {{kFirst + 1, 1}}};
  EXPECT_EQ(activity(10s), waiting);
  EXPECT_EQ(activity(10s, 20s), Activity{.submitted = 1});

  // The next attempt has not started, so the task still waits.
  EXPECT_EQ(release(running, 1, {.not_before = now_}), Outcome::applied);
  EXPECT_EQ(activity(10s), (Activity{.submitted = 1, .waiting = 2}));
}

TEST_P(ActivityConformance, ATaskWithoutARecordedStartHasOnlyALatency) {
  const TaskId id = submit_now();
  claim();
  pass(25s);
  complete(id, 1);
  const Activity expected{.submitted = 1,
                          .circuits = {{"test", {.completed = 1, .failed = 0, .prove_ms = {}}}},
                          .latency_ms = {{25000, 1}},
                          .left_queue = {{kFirst + 2, 1}}};
  EXPECT_EQ(activity(0s, 30s), expected);
}

TEST_P(ActivityConformance, DurationsHaveThreeDigits) {
  std::map<std::int64_t, std::uint64_t> expected;
  const base::Time submitted_at = now_;
  for (const std::int64_t ms : {0, 7, 999, 1005, 9999, 10099, 99999, 100999, 1234567}) {
    now_ = submitted_at;
    submit_now();
    const TaskId id = start_next();
    now_ = submitted_at + base::Duration(ms);
    complete(id, 1);
    expected[to_three_digits(ms)] += 1;
  }
  EXPECT_EQ(activity(0s).latency_ms, expected);
  EXPECT_EQ(activity(0s).circuits["test"].prove_ms, expected);
}

TEST_P(ActivityConformance, ClocksThatDifferCauseNoNegativeDurations) {
  submit_now();
  const TaskId id = start_next();
  pass(-3s);
  complete(id, 1);
  EXPECT_EQ(activity(-10s).latency_ms, (Durations{{0, 1}}));
  EXPECT_EQ(activity(-10s).circuits["test"].prove_ms, (Durations{{0, 1}}));
}

}  // namespace zkp::cluster::store
