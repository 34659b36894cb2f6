#pragma once

#include <map>

#include "cluster/store/testing/conformance_fixture.h"

// Tests for submissions, lists, claims, deadlines and the removal of old tasks.
namespace zkp::cluster::store {

using namespace std::chrono_literals;

TEST_P(StoreConformance, SubmitStoresTheTask) {
  Submission wanted = submission("merkle_tree/3,2");
  wanted.statement.inputs = statement::InputKind::witness;
  wanted.trace = base::Trace::make(random_);
  wanted.options = {.priority = 7, .max_attempts = 2, .deadline = 600s};
  const Submitted submitted = ok(store_->tasks().submit(wanted, kNoLimit));
  EXPECT_TRUE(submitted.created);
  for (const task::Task& task : {submitted.task, find(wanted.id)}) {
    EXPECT_EQ(task.id, wanted.id);
    EXPECT_EQ(task.project, wanted.project);
    EXPECT_EQ(task.statement, wanted.statement);
    EXPECT_EQ(task.trace, wanted.trace);
    EXPECT_EQ(task.status, Status::pending);
    EXPECT_EQ(task.priority, 7);
    EXPECT_EQ(task.max_attempts, 2);
    EXPECT_EQ(task.attempt.value, 0U);
    EXPECT_EQ(task.failures, 0);
    EXPECT_EQ(task.worker.value, "");
    EXPECT_EQ(task.progress, 0);
    EXPECT_EQ(task.created_at, wanted.now);
    EXPECT_EQ(task.not_before, wanted.now);
    EXPECT_EQ(task.deadline_at, wanted.now + 600s);
    EXPECT_EQ(task.memory_floor_bytes, 0U);
    EXPECT_EQ(task.input_bytes, wanted.sealed_inputs.size());
    EXPECT_FALSE(task.assigned_at || task.started_at || task.finished_at || task.proof ||
                 task.failure);
  }
  EXPECT_EQ(find(submit()).deadline_at, std::nullopt);
}

TEST_P(StoreConformance, FindReportsUnknownTasks) {
  submit();
  EXPECT_EQ(code_of(store_->tasks().find(submission().id)), ErrorCode::not_found);
}

TEST_P(StoreConformance, SubmitRejectsAnExistingId) {
  const Submission first = submission();
  submit(first);
  Submission second = submission("test/2");
  second.id = first.id;
  EXPECT_EQ(code_of(store_->tasks().submit(second, kNoLimit)), ErrorCode::conflict);
  EXPECT_EQ(find(first.id).statement, first.statement);
  EXPECT_EQ(code_of(store_->circuits().find_circuit({"test/2"})), ErrorCode::not_found);
}

TEST_P(StoreConformance, ProjectsHaveSeparateTasksAndIdempotencyKeys) {
  Submission first = submission(), second = submission();
  first.idempotency_key = second.idempotency_key = "key";
  first.request_digest = "a";
  second.project = {"other"};
  second.request_digest = "b";
  EXPECT_TRUE(ok(store_->tasks().submit(first, kNoLimit)).created);
  EXPECT_TRUE(ok(store_->tasks().submit(second, kNoLimit)).created);
  for (const Submission& one : {first, second}) {
    const auto listed = ok(store_->tasks().list({.project = one.project}));
    ASSERT_EQ(listed.size(), 1U);
    EXPECT_EQ(listed[0].id, one.id);
    EXPECT_EQ(listed[0].project, one.project);
  }
}

TEST_P(StoreConformance, TheSameIdempotencyKeyAndRequestReturnTheFirstTask) {
  Submission first = submission();
  first.idempotency_key = "key";
  first.request_digest = "a";
  submit(first);
  Submission second = submission();
  second.idempotency_key = "key";
  second.request_digest = "a";
  const Submitted again = ok(store_->tasks().submit(second, kNoLimit));
  EXPECT_FALSE(again.created);
  EXPECT_EQ(again.task.id, first.id);
  EXPECT_EQ(code_of(store_->tasks().find(second.id)), ErrorCode::not_found);

  second.request_digest = "b";
  EXPECT_EQ(code_of(store_->tasks().submit(second, kNoLimit)), ErrorCode::conflict);
  EXPECT_EQ(ok(store_->tasks().counts()).pending, 1U);

  cancel(first.id);
  second.request_digest = "a";
  EXPECT_EQ(ok(store_->tasks().submit(second, kNoLimit)).task.status, Status::cancelled);
}

TEST_P(StoreConformance, EitherDigestRecognizesARequest) {
  for (const bool is_batch : {false, true}) {
    const auto send = [&](const char* text, const char* values) {
      Submission next = submission();
      next.idempotency_key = is_batch ? "many" : "one";
      next.request_digest = text;
      next.values_digest = values;
      return is_batch ? ok(store_->tasks().submit_all({.submissions = {next}}, kNoLimit)).at(0)
                      : store_->tasks().submit(next, kNoLimit);
    };
    const auto first = ok(send("a", "v")).task;
    EXPECT_EQ(ok(send("b", "v")).task.id, first.id);
    EXPECT_EQ(ok(send("a", "")).task.id, first.id);
    EXPECT_EQ(code_of(send("b", "w")), ErrorCode::conflict);
    const auto state = ok(store_->tasks().admission_state(first.project, {"many", "one"}));
    EXPECT_EQ(state.earlier.begin()->second.request_digest, "a");
    EXPECT_EQ(state.earlier.begin()->second.values_digest, "v");
  }
}

TEST_P(StoreConformance, RequestsWithoutAnIdempotencyKeyAreNotMerged) {
  Submission first = submission(), second = submission();
  first.request_digest = second.request_digest = "a";
  EXPECT_TRUE(ok(store_->tasks().submit(first, kNoLimit)).created);
  EXPECT_TRUE(ok(store_->tasks().submit(second, kNoLimit)).created);
}

TEST_P(StoreConformance, AFullQueueRejectsNewTasksOnly) {
  Submission first = submission();
  first.idempotency_key = "key";
  submit(first);
  const TaskId other = submit();
  EXPECT_EQ(code_of(store_->tasks().submit(submission("new/1"), 2)), ErrorCode::resource_exhausted);
  EXPECT_EQ(code_of(store_->circuits().find_circuit({"new/1"})), ErrorCode::not_found);
  EXPECT_FALSE(ok(store_->tasks().submit(first, 2)).created);
  cancel(other);
  EXPECT_TRUE(ok(store_->tasks().submit(submission(), 2)).created);
}

TEST_P(StoreConformance, AQuotaCountsThePendingTasksOfItsProject) {
  const auto with_quota = [&](const char* project) {
    Submission wanted = submission();
    wanted.project = {project};
    wanted.max_pending_of_project = 2;
    return wanted;
  };
  Submission first = with_quota("shop");
  first.idempotency_key = "key";
  submit(first);
  const TaskId second = submit(with_quota("shop"));
  EXPECT_EQ(code_of(store_->tasks().submit(with_quota("shop"), kNoLimit)),
            ErrorCode::resource_exhausted);
  EXPECT_FALSE(ok(store_->tasks().submit(first, kNoLimit)).created);
  EXPECT_TRUE(ok(store_->tasks().submit(with_quota("mint"), kNoLimit)).created);
  cancel(second);
  EXPECT_TRUE(ok(store_->tasks().submit(with_quota("shop"), kNoLimit)).created);
}

TEST_P(StoreConformance, ListReturnsPagesNewestFirst) {
  std::vector<TaskId> ids;
  for (int i = 0; i < 5; ++i) ids.push_back(submit());
  const auto page = [&](TaskFilter filter) {
    std::vector<TaskId> found;
    for (const auto& task : ok(store_->tasks().list(filter))) found.push_back(task.id);
    return found;
  };
  EXPECT_THAT(page({.limit = 2}), ElementsAre(ids[4], ids[3]));
  EXPECT_THAT(page({.before = ids[3], .limit = 2}), ElementsAre(ids[2], ids[1]));
  EXPECT_THAT(page({.before = ids[1], .limit = 2}), ElementsAre(ids[0]));
  EXPECT_THAT(page({.before = ids[0]}), IsEmpty());
  EXPECT_THAT(page({.limit = 0}), IsEmpty());
  cancel(ids[1]);
  cancel(ids[3]);
  const TaskId merkle = submit(submission("merkle_tree/1,1"));
  EXPECT_THAT(page({.status = Status::cancelled}), ElementsAre(ids[3], ids[1]));
  EXPECT_THAT(page({.status = Status::cancelled, .before = ids[3]}), ElementsAre(ids[1]));
  EXPECT_THAT(page({.circuit_type = "merkle_tree"}), ElementsAre(merkle));
  EXPECT_THAT(page({.status = Status::cancelled, .circuit_type = "merkle_tree"}), IsEmpty());
  EXPECT_THAT(page({.status = Status::cancelled, .circuit_type = "test", .before = ids[3]}),
              ElementsAre(ids[1]));
}

TEST_P(StoreConformance, CountsIncludeEveryState) {
  publish();
  std::vector<TaskId> ids;
  for (int i = 0; i < 5; ++i) ids.push_back(submit());
  claim();
  start(ids[1], 1);
  complete(ids[2], 1);
  fail(ids[3], 1);
  cancel(ids[4]);
  submit();
  submit();
  const Counts counts = ok(store_->tasks().counts());
  EXPECT_EQ(counts.pending, 2U);
  EXPECT_EQ(counts.assigned, 1U);
  EXPECT_EQ(counts.running, 1U);
  EXPECT_EQ(counts.completed, 1U);
  EXPECT_EQ(counts.failed, 1U);
  EXPECT_EQ(counts.cancelled, 1U);
}

TEST_P(StoreConformance, ClaimTakesTheLowestRankFirst) {
  publish();
  const auto submit_with = [&](int priority) {
    Submission wanted = submission();
    wanted.options.priority = priority;
    return submit(wanted);
  };
  const TaskId ordinary = submit_with(5);
  const TaskId later = submit_with(5);
  const TaskId important = submit_with(9);
  now_ += 5min;
  // This task comes 5 minutes later, but its priority gains only 4 minutes.
  const TaskId late_but_important = submit_with(9);
  EXPECT_THAT(claim(2), ElementsAre(important, ordinary));
  EXPECT_THAT(claim(), ElementsAre(later, late_but_important));
  EXPECT_THAT(claim(), IsEmpty());
}

TEST_P(StoreConformance, ClaimAssignsTheTask) {
  publish();
  const Submission wanted = submission();
  submit(wanted);
  now_ += 3s;
  EXPECT_EQ(assign(wanted.id, 1), Outcome::applied);
  const task::Task task = find(wanted.id);
  EXPECT_EQ(task.status, Status::assigned);
  EXPECT_EQ(task.attempt.value, 1U);
  EXPECT_EQ(task.worker.value, "worker-1");
  EXPECT_EQ(task.assigned_at, now_);
  EXPECT_EQ(ok(store_->tasks().sealed_inputs(wanted.id)), wanted.sealed_inputs);
  EXPECT_EQ(ok(expected_signals_of(*store_, wanted.id)), wanted.expected);
  EXPECT_EQ(code_of(expected_signals_of(*store_, submission().id)), ErrorCode::not_found);
  EXPECT_EQ(code_of(store_->tasks().sealed_inputs(submission().id)), ErrorCode::not_found);
}

TEST_P(StoreConformance, EachQueueShowsItsHead) {
  const TaskId larger = running_task();
  release(larger, 1, {.not_before = now_, .memory_floor_bytes = 1});
  const std::vector<TaskId> backlog = {submit(), submit(), submit()};
  const TaskId without_key = submit(submission("test/2"));
  Submission shop_task = submission();
  shop_task.project = {"shop"};
  submit(shop_task);
  ok(store_->accounts().set_allowance({"shop"}, {3, 2}, kAnn, now_));

  const auto heads = ok(store_->tasks().queue_heads(2, now_));
  std::vector<TaskId> ids;
  for (const task::QueuedTask& head : heads) ids.push_back(head.task.id);
  ASSERT_THAT(ids, ElementsAre(larger, backlog[0], backlog[1], without_key, shop_task.id));
  EXPECT_EQ(heads[0].task, find(larger));
  EXPECT_EQ(heads[0].key_digest, "sha256:key");
  EXPECT_EQ(heads[0].memory_bytes, circuit("test/1").memory_bytes);
  EXPECT_EQ(heads[0].allowance, Allowance());
  EXPECT_FALSE(heads[3].has_key);
  EXPECT_EQ(heads[4].allowance, (Allowance{3, 2}));
}

TEST_P(StoreConformance, ChangesOfAllowancesAreLogged) {
  for (const Allowance allowance : {Allowance{2, 0}, {2, 0}, {2, 5}}) {
    ok(store_->accounts().set_allowance({"shop"}, allowance, kAnn, now_));
    EXPECT_EQ(ok(store_->accounts().allowances()),
              (std::map<ProjectId, Allowance>{{{"shop"}, allowance}}));
  }
  const auto log = ok(store_->accounts().audit_log({}));
  ASSERT_EQ(log.size(), 2U);
  EXPECT_EQ(log[0].change, "set the weight to 2, and the limit of slots to 5");
}

TEST_P(StoreConformance, AProjectThatFillsTheQueueLeavesATenthToEachOtherOne) {
  const auto accepted_of = [&](const char* project) {
    for (int count = 0;; ++count) {
      Submission wanted = submission();
      wanted.project = {project};
      if (count > 30 || !store_->tasks().submit(wanted, 30).ok()) return count;
    }
  };
  EXPECT_EQ(accepted_of("batch"), 30);
  EXPECT_EQ(accepted_of("shop"), 3);
  EXPECT_EQ(accepted_of("game"), 3);
}

TEST_P(StoreConformance, ANewTaskDoesNotWaitForAGatewaysClock) {
  publish();
  const TaskId id = submit();
  now_ -= 1h;
  EXPECT_THAT(claim(), ElementsAre(id));
}

TEST_P(StoreConformance, ClaimWaitsForNotBefore) {
  const TaskId id = running_task();
  release(id, 1, {.not_before = now_ + 10s});
  now_ += 9'999ms;
  EXPECT_THAT(claim(), IsEmpty());
  now_ += 1ms;
  EXPECT_THAT(claim(), ElementsAre(id));
  EXPECT_EQ(find(id).attempt.value, 2U);
}

TEST_P(StoreConformance, ClaimSkipsOverdueTasks) {
  publish();
  Submission wanted = submission();
  wanted.options.deadline = 10s;
  submit(wanted);
  now_ += 10s;
  EXPECT_THAT(claim(), IsEmpty());
}

TEST_P(StoreConformance, ClaimTakesOnlyTasksWhoseCircuitIsReady) {
  const TaskId waiting = submit(submission("test/1"));
  const TaskId other = submit(submission("test/2"));
  EXPECT_THAT(claim(), IsEmpty());
  publish("test/2");
  EXPECT_THAT(claim(), ElementsAre(other));
  publish("test/1");
  EXPECT_THAT(claim(), ElementsAre(waiting));
}

TEST_P(StoreConformance, OverdueTasksFailInAllStates) {
  publish();
  std::vector<TaskId> ids;
  for (int i = 0; i < 3; ++i) {
    Submission wanted = submission();
    wanted.options.deadline = 60s;
    ids.push_back(submit(wanted));
  }
  const TaskId patient = submit();
  EXPECT_EQ(claim(2).size(), 2U);
  assign(ids[1], 1);
  start(ids[1], 1);
  EXPECT_THAT(ok(store_->tasks().fail_overdue(kTerm, 10, now_)), IsEmpty());
  now_ += 60s;
  EXPECT_EQ(ok(store_->tasks().fail_overdue(kTerm, 2, now_)).size(), 2U);
  EXPECT_EQ(ok(store_->tasks().fail_overdue(kTerm, 2, now_)).size(), 1U);
  EXPECT_THAT(ok(store_->tasks().fail_overdue(kTerm, 2, now_)), IsEmpty());
  for (const TaskId& id : ids) {
    const task::Task task = find(id);
    EXPECT_EQ(task.status, Status::failed);
    ASSERT_TRUE(task.failure.has_value());
    EXPECT_EQ(task.failure->code, task::FailureCode::deadline_exceeded);
    EXPECT_FALSE(task.failure->message.empty());
    EXPECT_EQ(task.finished_at, now_);
    EXPECT_EQ(code_of(store_->tasks().sealed_inputs(id)), ErrorCode::not_found);
    EXPECT_EQ(code_of(expected_signals_of(*store_, id)), ErrorCode::not_found);
  }
  EXPECT_EQ(find(patient).status, Status::pending);
  EXPECT_EQ(attempts(ids[1]).at(0).outcome, "deadline_exceeded");
}

TEST_P(StoreConformance, AHistoryHasTheTaskAndItsAttemptsInOrder) {
  const TaskId id = released_task();
  const TaskId waiting = submit();
  ok(store_->tasks().claim_all(kTerm, {{id, {2}, {"other"}}}, now_));
  const TaskHistory history = ok(store_->tasks().history_of(id));
  EXPECT_EQ(history.task, find(id));
  EXPECT_EQ(history.attempts, attempts(id));
  EXPECT_EQ(history.attempts.size(), 2U);
  EXPECT_TRUE(ok(store_->tasks().history_of(waiting)).attempts.empty());
  EXPECT_EQ(store_->tasks().history_of(submission().id).error().code, base::ErrorCode::not_found);
}

TEST_P(StoreConformance, NextDueReturnsTheEarliestTime) {
  EXPECT_EQ(ok(store_->tasks().next_due(now_)), std::nullopt);
  const TaskId id = running_task();
  submit();
  EXPECT_EQ(ok(store_->tasks().next_due(now_ - 1h)), std::nullopt) << "a new task needs no timer";
  release(id, 1, {.not_before = now_ + 30s});
  EXPECT_EQ(ok(store_->tasks().next_due(now_)), now_ + 30s);
  const base::Time not_before = now_ + 30s;
  Submission wanted = submission();
  wanted.options.deadline = 10s;
  submit(wanted);
  EXPECT_EQ(ok(store_->tasks().next_due(now_)), wanted.now + 10s);
  cancel(wanted.id);
  EXPECT_EQ(ok(store_->tasks().next_due(now_)), not_before);
  EXPECT_EQ(ok(store_->tasks().next_due(not_before)), std::nullopt);
}

TEST_P(StoreConformance, TheQueuesOfSomeProjectsCanBeReadAlone) {
  publish();
  std::map<std::string, std::vector<TaskId>> ids;
  for (const char* project : {"a", "a-b", "b", "c", "a", "c", "c"}) {
    Submission task = submission();
    task.project = {project};
    ids[project].push_back(submit(task));
  }
  const auto heads_of = [&](const task::SomeProjects& only) {
    std::vector<TaskId> heads;
    for (const auto& head : ok(store_->tasks().queue_heads(2, now_, {}, only))) {
      heads.push_back(head.task.id);
    }
    return heads;
  };
  EXPECT_EQ(heads_of({.names = {{"a"}, {"none"}}}), ids["a"]);
  EXPECT_EQ(heads_of({.names = {{"b"}}, .of_tasks = {ids["c"][2], ids["b"][0], submission().id}}),
            (std::vector{ids["b"][0], ids["c"][0], ids["c"][1]}));
  EXPECT_EQ(heads_of({}), std::vector<TaskId>());
}

TEST_P(StoreConformance, RemoveFinishedDeletesOldTerminalTasksOnly) {
  Submission with_key = submission();
  with_key.idempotency_key = "key";
  publish();
  submit(with_key);
  claim();
  assign(with_key.id, 1);
  complete(with_key.id, 1);
  const TaskId cancelled = submit();
  cancel(cancelled);
  const base::Time between = now_ + 1s;
  now_ += 2s;
  const TaskId recent = submit();
  cancel(recent);
  const TaskId waiting = submit();

  EXPECT_EQ(ok(store_->tasks().remove_finished(kTerm, between, 1)), 1U);
  EXPECT_EQ(ok(store_->tasks().remove_finished(kTerm, between, 10)), 1U);
  EXPECT_EQ(ok(store_->tasks().remove_finished(kTerm, between, 10)), 0U);
  EXPECT_EQ(ok(store_->tasks().remove_finished(kTerm, find(recent).finished_at.value(), 10)), 0U);
  EXPECT_EQ(code_of(store_->tasks().find(with_key.id)), ErrorCode::not_found);
  EXPECT_EQ(code_of(store_->tasks().find(cancelled)), ErrorCode::not_found);
  EXPECT_THAT(attempts(with_key.id), IsEmpty());
  EXPECT_EQ(find(recent).status, Status::cancelled);
  EXPECT_EQ(find(waiting).status, Status::pending);

  Submission again = submission();
  again.idempotency_key = "key";
  EXPECT_TRUE(ok(store_->tasks().submit(again, kNoLimit)).created);
}

TEST_P(StoreConformance, OldestPendingReturnsTheTimeOfSubmission) {
  EXPECT_EQ(ok(store_->tasks().oldest_pending()), std::nullopt);
  publish();
  const TaskId first = submit();
  now_ += 5s;
  const TaskId second = submit();
  EXPECT_EQ(ok(store_->tasks().oldest_pending()), find(first).created_at);
  cancel(first);
  EXPECT_EQ(ok(store_->tasks().oldest_pending()), find(second).created_at);
}

TEST_P(StoreConformance, CheckSucceeds) { EXPECT_TRUE(store_->check().ok()); }

TEST_P(StoreConformance, NowReturnsTheTime) {
  const base::Time before = base::SystemClock().now();
  const base::Time now = ok(store_->clock().read()).database_time;
  EXPECT_GE(now, before - 1ms) << "the server uses the same clock, and rounds to milliseconds";
  EXPECT_LE(now, base::SystemClock().now() + 1ms);
}

}  // namespace zkp::cluster::store
