#include "cluster/task/transitions.h"

#include <array>
#include <functional>
#include <set>

#include <gtest/gtest.h>

namespace zkp::cluster::task {
namespace {

constexpr Term kTerm{1};
constexpr Attempt kFirst{1};
const base::Time kNow = base::from_unix_ms(1'800'000'000'000);

// Returns a task in this state, whose first attempt was assigned to a worker.
TaskRecord record_in(Status status) {
  TaskRecord record;
  record.task.not_before = kNow;
  claim(record, kFirst, {"worker-1"}, kTerm, kNow);
  switch (status) {
    case Status::pending:
      release(record, kFirst, {kNow, {}}, kTerm, kNow);
      break;
    case Status::assigned:
      break;
    case Status::running:
      start(record, kFirst, kNow);
      break;
    case Status::completed:
      complete(record, kFirst, {}, {}, kNow);
      break;
    case Status::failed:
      fail(record, kFirst, {}, kNow);
      break;
    case Status::cancelled:
      cancel(record, kNow);
      break;
  }
  EXPECT_EQ(record.task.status, status);
  return record;
}

struct Transition {
  const char* name;
  std::function<Outcome(TaskRecord&, Attempt)> apply;
  // The states in which the transition applies to the latest attempt.
  std::set<Status> from;
  bool any_attempt = false;  // The transition also applies to other attempts.
};
const std::array kTransitions = {
    Transition{
        "start", [](TaskRecord& r, Attempt a) { return start(r, a, kNow); }, {Status::assigned}},
    Transition{"report_progress",
               [](TaskRecord& r, Attempt a) { return report_progress(r, a, 0.5); },
               {Status::assigned, Status::running}},
    Transition{"complete",
               [](TaskRecord& r, Attempt a) { return complete(r, a, {"{}", "[]"}, {}, kNow); },
               {Status::pending, Status::assigned, Status::running},
               true},
    Transition{"release",
               [](TaskRecord& r, Attempt a) { return release(r, a, {kNow, {}}, kTerm, kNow); },
               {Status::assigned, Status::running}},
    Transition{"fail",
               [](TaskRecord& r, Attempt a) { return fail(r, a, {}, kNow); },
               {Status::pending, Status::assigned, Status::running}},
    Transition{"cancel",
               [](TaskRecord& r, Attempt) { return cancel(r, kNow); },
               {Status::pending, Status::assigned, Status::running},
               true},
};

TEST(Transitions, ChangeNothingInOtherStates) {
  for (const Transition& transition : kTransitions) {
    for (const Status from : {Status::pending, Status::assigned, Status::running, Status::completed,
                              Status::failed, Status::cancelled}) {
      for (const Attempt attempt : {kFirst, kFirst.next()}) {
        TaskRecord record = record_in(from);
        const TaskRecord before = record;
        const bool allowed =
            transition.from.contains(from) && (transition.any_attempt || attempt == kFirst);
        EXPECT_EQ(transition.apply(record, attempt) == Outcome::applied, allowed)
            << transition.name << " of attempt " << attempt.value << " when " << name_of(from);
        if (!allowed) EXPECT_EQ(record, before) << transition.name << " when " << name_of(from);
      }
    }
  }
}

TEST(Transitions, OnlyTheNextAttemptOfAPendingTaskIsClaimed) {
  for (const Status from :
       {Status::pending, Status::assigned, Status::running, Status::cancelled}) {
    for (const std::uint64_t attempt : {1U, 2U, 3U}) {
      TaskRecord record = record_in(from);
      EXPECT_EQ(claim(record, {attempt}, {"worker-2"}, kTerm, kNow) == Outcome::applied,
                from == Status::pending && attempt == 2);
    }
  }
}

TEST(Transitions, ClaimsCanBeRepeatedForTheSameWorkerOnly) {
  TaskRecord record = record_in(Status::assigned);
  const TaskRecord before = record;
  EXPECT_EQ(claim(record, kFirst, {"worker-2"}, kTerm, kNow), Outcome::superseded);
  EXPECT_EQ(claim(record, kFirst, {"worker-1"}, kTerm, kNow), Outcome::applied);
  EXPECT_EQ(record, before);
}

TEST(Transitions, TasksAreClaimableFromNotBeforeUntilTheDeadline) {
  Task task;
  task.not_before = kNow;
  task.deadline_at = kNow + base::Duration(10);
  EXPECT_FALSE(is_claimable(task, kNow - base::Duration(1)));
  EXPECT_TRUE(is_claimable(task, kNow));
  EXPECT_TRUE(is_claimable(task, kNow + base::Duration(9)));
  EXPECT_FALSE(is_claimable(task, kNow + base::Duration(10)));
  task.status = Status::running;
  EXPECT_FALSE(is_claimable(task, kNow));
}

}  // namespace
}  // namespace zkp::cluster::task
