#pragma once

#include "cluster/store/testing/conformance_uploads.h"

// Tests for the marks of the network's time.
namespace zkp::cluster::store {

inline ClockMark mark_at(base::Time time) {
  return {.time = time, .database_time = time + std::chrono::hours(1), .steady_since = {}};
}

TEST_P(StoreConformance, TheLeaderStoresItsRetention) {
  EXPECT_FALSE(ok(store_->clock().read()).retention);
  for (const base::Duration retention : {std::chrono::days(30), std::chrono::days(36'500)}) {
    ok(store_->clock().set_retention(kTerm, retention));
    EXPECT_EQ(ok(store_->clock().read()).retention, retention);
  }
}

TEST_P(StoreConformance, APeriodWithoutMarksIsAGap) {
  using enum ClockStore::Condition;
  using std::chrono::days;
  ClockStore& clock = store_->clock();
  EXPECT_FALSE(ok(clock.read()).mark);
  cancel(submit());
  const base::Time first = now_ + days(2), second = first + std::chrono::seconds(5);
  for (const base::Time time : {first, second, second + days(365), second + days(365)}) {
    EXPECT_TRUE(ok(clock.write(kTerm, mark_at(time), always)));
    EXPECT_EQ(ok(clock.read()).mark, mark_at(time));
  }
  EXPECT_EQ(ok(clock.gaps()), (std::vector<ClockGap>{{now_, first}, {second, second + days(365)}}));

  ok(clock.write(kTerm, mark_at(now_ + days(1)), always));
  EXPECT_EQ(ok(clock.gaps()), (std::vector<ClockGap>{{now_, now_ + days(1)}}));
  EXPECT_EQ(code_of(clock.write(Term{kTerm.value - 1}, mark_at(now_), always)),
            base::ErrorCode::failed_precondition);
}

TEST_P(StoreConformance, AnUploadDoesNotExpireInAGap) {
  const Upload upload = upload_for(submission());
  ok(store_->uploads().add(upload));
  const base::Duration gap = std::chrono::days(200);
  for (const base::Time time : {now_, now_ + gap, now_ + gap}) {
    ok(store_->clock().write(kTerm, mark_at(time), ClockStore::Condition::always));
  }
  EXPECT_EQ(ok(store_->uploads().find(upload.id)).expires_at, upload.expires_at + gap);
}

TEST_P(StoreConformance, AGapIsNotBilled) {
  const TaskId id = running_task();
  for (const base::Duration step : {base::Duration(7), base::Duration(std::chrono::days(365))}) {
    now_ += step;
    ok(store_->clock().write(kTerm, mark_at(now_), ClockStore::Condition::always));
  }
  now_ += base::Duration(20);
  complete(id, 1);
  EXPECT_EQ(ok(store_->accounts().usage_totals(1)).at(0).usage.worker_ms, 27U);
}

TEST_P(StoreConformance, TheTimeIsSetOnlyWhileNoTaskDependsOnIt) {
  const auto can_set = [&] {
    return ok(store_->clock().write(kTerm, mark_at(now_ - std::chrono::hours(1)),
                                    ClockStore::Condition::if_no_task_depends_on_time));
  };
  const TaskId id = running_task();
  EXPECT_FALSE(can_set());
  release(id, 1, {.not_before = now_ + std::chrono::seconds(1)});
  EXPECT_FALSE(can_set());
  cancel(id);
  Submission urgent = submission();
  urgent.options.deadline = std::chrono::minutes(1);
  submit(urgent);
  EXPECT_FALSE(can_set());
  EXPECT_FALSE(ok(store_->clock().read()).mark);
  cancel(urgent.id);
  submit();
  EXPECT_TRUE(can_set());
}

}  // namespace zkp::cluster::store
