#pragma once

#include <map>

#include "cluster/store/testing/conformance_fixture.h"

// Tests for batches, the deletion of circuits, usage and the backlog.
namespace zkp::cluster::store::accounts_conformance {

using std::chrono::days;
using std::chrono::milliseconds;
using testing::HasSubstr;

// Describes each result as "new", as "earlier", or by the beginning of its error.
inline std::vector<std::string> words_of(const std::vector<base::Result<Submitted>>& results) {
  std::vector<std::string> words;
  words.reserve(results.size());
  for (const auto& result : results) {
    if (result.ok()) {
      words.emplace_back(result->created ? "new" : "earlier");
    } else {
      words.push_back(result.error().message.substr(0, result.error().message.find(':')));
    }
  }
  return words;
}

inline Circuit version_with(const std::string& key, base::Time at = {}) {
  return {.key_digest = key,
          .program_digest = "sha256:wasm",
          .verification_key_json = "\"" + key + "\"",
          .setup_kind = SetupKind::contributed,
          .constraint_count = 1'000'000,
          .memory_bytes = 900,
          .created_at = at};
}

inline UsageFilter all_days(const ProjectId& project = statement::kDefaultProject) {
  return {.project = project, .first = Day(days(1)), .last = Day(days(100'000))};
}

TEST_P(StoreConformance, ABatchStoresWhatSingleSubmissionsStore) {
  Batch batch{{submission(), submission("test/2"), submission()}};
  batch.submissions[0].options = {.priority = 9, .max_attempts = 1, .deadline = milliseconds(7000)};
  batch.submissions[1].sealed_inputs = {0, 255, '\\', '"', ',', '}'};
  batch.submissions[1].statement.inputs = statement::InputKind::witness;
  batch.submissions[2].sealed_inputs.clear();
  batch.submissions[2].idempotency_key = "{\"NULL\", '\\";
  const auto results = ok(store_->tasks().submit_all(batch, kNoLimit));
  ASSERT_THAT(words_of(results), ElementsAre("new", "new", "new"));
  for (std::size_t i = 0; i < 3; ++i) {
    const Submission& sent = batch.submissions[i];
    EXPECT_EQ(results[i]->task, accepted_task(sent));
    EXPECT_EQ(find(sent.id), accepted_task(sent));
    EXPECT_EQ(ok(store_->tasks().sealed_inputs(sent.id)), sent.sealed_inputs);
    EXPECT_EQ(ok(expected_signals_of(*store_, sent.id)).json, sent.expected.json);
  }
  EXPECT_EQ(ok(store_->tasks().counts()).pending, 3U);
  EXPECT_EQ(ok(store_->circuits().wanted_circuits()).size(), 2U);
  EXPECT_EQ(ok(store_->tasks().queue_heads(10, now_)).size(), 3U);
}

TEST_P(StoreConformance, ARepeatedBatchAddsOnlyTheTasksThatWereRefused) {
  const auto send = [&](std::size_t max_pending, std::uint64_t quota) {
    Batch batch;
    for (const char* key : {"a", "b", "c", "d"}) {
      Submission& next = batch.submissions.emplace_back(submission());
      next.idempotency_key = next.request_digest = key;
      next.max_pending_of_project = quota;
    }
    return ok(store_->tasks().submit_all(batch, max_pending));
  };
  const char* const full = "the queue is full";
  const char* const quota = "the project's quota is used up";
  const auto first = send(1, 0);
  EXPECT_THAT(words_of(first), ElementsAre("new", full, full, full));
  EXPECT_THAT(words_of(send(kNoLimit, 2)), ElementsAre("earlier", "new", quota, quota));
  EXPECT_THAT(words_of(send(kNoLimit, 3)), ElementsAre("earlier", "earlier", "new", quota));
  cancel(first[0]->task.id);
  const auto last = send(kNoLimit, 0);
  EXPECT_THAT(words_of(last), ElementsAre("earlier", "earlier", "earlier", "new"));
  EXPECT_EQ(last[0]->task, find(first[0]->task.id));
  EXPECT_EQ(ok(store_->tasks().counts()).pending, 3U);
}

TEST_P(StoreConformance, AConflictRefusesOnlyItsTaskOfABatch) {
  Submission earlier = submission();
  earlier.idempotency_key = "key";
  submit(earlier);
  Batch batch{{submission("test/2"), submission("test/3"), submission()}};
  batch.submissions[0].idempotency_key = "key";
  batch.submissions[0].request_digest = "another";
  batch.submissions[1].id = earlier.id;
  EXPECT_THAT(words_of(ok(store_->tasks().submit_all(batch, kNoLimit))),
              ElementsAre("the idempotency key was used for another request",
                          "another task has this id", "new"));
  EXPECT_EQ(ok(store_->tasks().sealed_inputs(earlier.id)), earlier.sealed_inputs);
  EXPECT_EQ(code_of(store_->circuits().find_circuit("test/3")), ErrorCode::not_found);
}

TEST_P(StoreConformance, ABatchGetsTheRoomThatSingleSubmissionsWouldGet) {
  const auto below = [&](std::uint64_t end) { return random_.next_u64() % end; };
  std::map<std::string, std::uint64_t> pending;
  std::uint64_t total = 0;
  for (int round = 0; round < 40; ++round) {
    const std::string project = "p" + std::to_string(below(4));
    const std::size_t max_pending = 1 + below(60);
    const std::uint64_t quota = below(2) * below(20);
    Batch batch;
    std::vector<std::string> wanted;
    for (std::uint64_t left = 1 + below(8); left > 0; --left) {
      Submission& next = batch.submissions.emplace_back(submission());
      next.project = {project};
      next.max_pending_of_project = quota;
      const base::Status room = check_room({total, pending[project]}, {max_pending, quota});
      wanted.push_back(room.ok() ? "new" : words_of({room.error()}).front());
      if (!room.ok()) continue;
      ++total;
      ++pending[project];
    }
    ASSERT_EQ(words_of(ok(store_->tasks().submit_all(batch, max_pending))), wanted) << round;
  }
  EXPECT_EQ(ok(store_->tasks().counts()).pending, total);
}

TEST_P(StoreConformance, ADeletedVersionIsGoneExceptForItsKeyAndItsTasks) {
  ok(add_version(kVote, version_with("sha256:1", now_)));
  ok(add_version(kVote, version_with("sha256:2", now_)));
  const base::Time created_at = now_;
  const TaskId id = submit(submission("default:vote@2"));
  claim();
  complete(id, 1);
  const task::Task before = find(id);
  ok(store_->circuits().delete_circuits({kVote, {{2, 77}}, kAnn, now_}));

  const ProjectId& project = kVote.project;
  EXPECT_EQ(code_of(store_->circuits().find_circuit("default:vote@2")), ErrorCode::not_found);
  EXPECT_EQ(code_of(store_->circuits().find_circuit_by_key(project, "sha256:2")),
            ErrorCode::not_found);
  EXPECT_EQ(code_of(store_->circuits().set_inputs("default:vote@2", {})), ErrorCode::not_found);
  EXPECT_EQ(ok(store_->circuits().circuits_of(kVote, 10)).size(), 1U);
  EXPECT_THAT(ok(store_->circuits().files_of_circuits()), ElementsAre("sha256:1", "sha256:wasm"));
  EXPECT_EQ(ok(store_->circuits().set_current(kVote, {.from = 1, .to = 2})), Outcome::superseded);
  EXPECT_EQ(current(), "vote@1");
  EXPECT_EQ(code_of(store_->circuits().delete_circuits({kVote, {{2, 0}}})), ErrorCode::not_found);

  EXPECT_EQ(find(id), before);
  EXPECT_EQ(complete(id, 1), Outcome::superseded);
  EXPECT_EQ(code_of(store_->circuits().deleted_circuit(project, "sha256:1")), ErrorCode::not_found);
  for (const char* name : {"sha256:2", "default:vote@2"}) {
    const Circuit deleted = ok(store_->circuits().deleted_circuit(project, name));
    EXPECT_EQ(deleted.verification_key_json, "\"sha256:2\"");
    EXPECT_EQ(deleted.setup_kind, SetupKind::contributed);
    EXPECT_EQ(code_of(store_->circuits().deleted_circuit({"other"}, name)), ErrorCode::not_found);
  }
  const Holding kept{{kVote, 1}, {"sha256:1", "sha256:wasm"}, created_at, {}};
  EXPECT_THAT(ok(store_->accounts().holdings(project, now_)),
              ElementsAre(kept, Holding{{kVote, 2}, {}, created_at, now_, 77}));
  EXPECT_THAT(ok(store_->accounts().holdings({}, now_ + milliseconds(1))), ElementsAre(kept));
  EXPECT_THAT(ok(store_->accounts().holdings(ProjectId{"other"}, {})), IsEmpty());
  const auto log = ok(store_->accounts().audit_log({}));
  ASSERT_EQ(log.size(), 3U);
  EXPECT_EQ(log[0], (AuditEntry{now_, kAnn, project, "deleted vote@2", log[0].id}));
}

TEST_P(StoreConformance, AProjectHasALimitedNumberOfVersions) {
  const auto add = [&](const char* key) {
    return store_->circuits().register_circuit(kVote, version_with(key), kAnn,
                                               {.file_bytes = {}, .max_versions = 2});
  };
  ok(add("sha256:1"));
  ok(add("sha256:2"));
  EXPECT_EQ(code_of(add("sha256:3")), ErrorCode::resource_exhausted);
  EXPECT_EQ(add("sha256:3").error().reason, base::Reason::over_quota);
  EXPECT_EQ(ok(add("sha256:2")).id, "default:vote@2");
  ok(store_->circuits().delete_circuits({kVote, {{2, 0}}}));
  EXPECT_EQ(ok(add("sha256:3")).id, "default:vote@3");
  EXPECT_THAT(ok(store_->circuits().existing_names(kVote.project, {"vote", "veto"})),
              ElementsAre("vote"));
}

TEST_P(StoreConformance, TheKeyOfABuiltInCircuitCountsOnce) {
  const auto charge = [&](const char* project, const char* id) {
    return store_->circuits().charge_built_in({project}, *CircuitId::parse(id)->shape(),
                                              {.size_bytes = 6, .max_bytes = 10});
  };
  ok(charge("first", "test/1"));
  ok(charge("first", "test/1"));
  EXPECT_EQ(code_of(charge("first", "test/2")), ErrorCode::resource_exhausted);
  ok(charge("second", "test/1"));
  ok(charge("second", "test/2"));
  ok(charge("first", "test/2"));
}

TEST_P(StoreConformance, TheAdmissionStateHasTheWaitingTasksAndTheEarlierRequests) {
  Submission own = submission(), foreign = submission();
  own.idempotency_key = foreign.idempotency_key = "key";
  own.request_digest = "own";
  foreign.project = {"other"};
  submit(own);
  submit(foreign);
  const AdmissionState admission =
      ok(store_->tasks().admission_state(own.project, {"unused", "key"}));
  EXPECT_EQ(admission.pending.total, 2U);
  EXPECT_EQ(admission.pending.in_project, 1U);
  ASSERT_EQ(admission.earlier.size(), 1U);
  EXPECT_EQ(admission.earlier.at("key").task, find(own.id));
  EXPECT_EQ(admission.earlier.at("key").request_digest, "own");
}

TEST_P(StoreConformance, TheCurrentVersionGoesLastAndNumbersAreNotUsedAgain) {
  ok(add_version(kVote, version_with("sha256:1")));
  ok(add_version(kVote, version_with("sha256:2")));
  ok(add_version({{"other"}, "vote"}, version_with("sha256:1")));
  EXPECT_EQ(code_of(store_->circuits().delete_circuits({kVote, {{1, 0}}})), ErrorCode::conflict);
  EXPECT_EQ(code_of(store_->circuits().delete_circuits({kVote, {{2, 0}, {3, 0}}})),
            ErrorCode::not_found);
  ok(store_->circuits().delete_circuits({kVote, {{1, 0}, {2, 0}}}));
  EXPECT_EQ(code_of(store_->circuits().current_circuit(kVote)), ErrorCode::not_found);
  EXPECT_THAT(ok(store_->circuits().registered_circuits({kVote.project, ""}, 10)), IsEmpty());
  EXPECT_EQ(ok(store_->circuits().inventory(kVote.project, {})), Inventory());
  EXPECT_THAT(ok(store_->circuits().files_of_circuits()), ElementsAre("sha256:1", "sha256:wasm"));

  EXPECT_EQ(ok(add_version(kVote, version_with("sha256:1"))).id, "default:vote@3");
  EXPECT_EQ(current(), "vote@3");
  reject("default:vote@3");  // No deleted version takes its place.
  EXPECT_EQ(current(), "vote@3");
}

TEST_P(StoreConformance, UnfinishedTasksKeepTheirCircuitAndADeletedOneGetsNone) {
  ok(add_version(kVote, version_with("sha256:1")));
  const Deletion deletion{kVote, {{1, 0}}};
  const TaskId running = submit(submission("default:vote@1"));
  claim();
  const TaskId pending = submit(submission("default:vote@1"));
  submit();
  const base::Status refused = store_->circuits().delete_circuits(deletion);
  ASSERT_EQ(code_of(refused), ErrorCode::conflict);
  EXPECT_THAT(refused.error().message, HasSubstr("2 unfinished tasks need vote@1"));
  cancel(pending);
  EXPECT_EQ(code_of(store_->circuits().delete_circuits(deletion)), ErrorCode::conflict);
  fail(running, 1);
  ok(store_->circuits().delete_circuits(deletion));

  const auto late = store_->tasks().submit(submission("default:vote@1"), kNoLimit);
  ASSERT_EQ(code_of(late), ErrorCode::conflict);
  EXPECT_THAT(late.error().message, HasSubstr("circuit vote@1 was deleted"));
  EXPECT_THAT(words_of(ok(store_->tasks().submit_all({{submission("default:vote@1"), submission()}},
                                                     kNoLimit))),
              ElementsAre("circuit vote@1 was deleted or revoked", "new"));
  EXPECT_EQ(ok(store_->tasks().counts()).pending, 2U);
}

TEST_P(StoreConformance, UsageCountsEachTaskOnceWithAllItsAttemptsAndOutlivesIt) {
  const auto after = [&](int ms) { now_ += milliseconds(ms); };
  const Day first_day = day_of(now_);
  const TaskId retried = running_task();
  after(100);
  release(retried, 1, {.not_before = now_, .failure = kFailure});
  after(5000);
  claim();
  after(5000);  // The time before the start does not count.
  start(retried, 2);
  after(20);
  EXPECT_THAT(ok(store_->accounts().usage(all_days())).rows, IsEmpty());
  complete(retried, 2);
  complete(retried, 2);
  const TaskId failed = running_task();
  after(3);
  fail(failed, 1);
  const TaskId never_started = claimed_task();
  now_ = first_day + days(1) - milliseconds(1);
  cancel(never_started);
  Submission overdue = submission();  // The time advances to midnight.
  overdue.options.deadline = milliseconds(0);
  submit(overdue);
  ok(store_->tasks().fail_overdue(kTerm, 10, now_));

  const std::uint64_t bytes = overdue.sealed_inputs.size();
  EXPECT_EQ(ok(store_->tasks().remove_finished(kTerm, now_ + days(1), 100)), 4U);
  const UsagePage page = ok(store_->accounts().usage(all_days()));
  EXPECT_TRUE(page.is_complete);
  EXPECT_THAT(page.rows,
              ElementsAre(std::pair(UsageKey{first_day, "test/1"}, Usage{1, 1, 1, 123, 3 * bytes}),
                          std::pair(UsageKey{day_of(now_), "test/1"}, Usage{0, 1, 0, 0, bytes})));
  EXPECT_THAT(ok(store_->accounts().usage_totals(10)),
              ElementsAre(UsageTotal{kVote.project, "test", {1, 2, 1, 123, 4 * bytes}}));
  EXPECT_THAT(ok(store_->accounts().usage(all_days({"other"}))).rows, IsEmpty());
}

TEST_P(StoreConformance, EachProjectHasItsSumForAPeriod) {
  const Day day = day_of(now_);
  for (int i = 0; i < 3; ++i, now_ += days(1)) {
    for (const auto& [project, circuit] :
         {std::pair("shop", CircuitId("test/1")), {"shop", "test/2"}, {"bank", "test/1"}}) {
      ok(store_->accounts().add_worker_time({project}, circuit, milliseconds(1 << i), now_));
    }
  }
  const auto sums = [&](int first, int last) {
    return ok(store_->accounts().usage_of_projects(day + days(first), day + days(last))).projects;
  };
  using Sums = std::map<ProjectId, Usage>;
  EXPECT_EQ(sums(0, 1), (Sums{{{"bank"}, {.worker_ms = 3}}, {{"shop"}, {.worker_ms = 6}}}));
  EXPECT_EQ(sums(2, 2), (Sums{{{"bank"}, {.worker_ms = 4}}, {{"shop"}, {.worker_ms = 8}}}));
  EXPECT_EQ(sums(3, 4), Sums{});
}

TEST_P(StoreConformance, UsageHasPeriodsAndPages) {
  ok(add_version(kVote, version_with("sha256:1")));
  const Day day = day_of(now_);
  for (int i = 0; i < 3; ++i, now_ += days(1)) {
    cancel(submit());
    if (i < 2) cancel(submit(submission("default:vote@1")));
  }
  ok(store_->circuits().delete_circuits({kVote, {{1, 0}}}));
  const auto rows = [&](const UsageFilter& filter) {
    std::vector<std::string> texts;
    for (const auto& [key, used] : ok(store_->accounts().usage(filter)).rows) {
      texts.push_back(std::to_string((key.day - day).count()) + " " + key.circuit + " " +
                      std::to_string(used.cancelled));
    }
    return texts;
  };
  UsageFilter filter{.project = kVote.project, .first = day + days(1), .last = day + days(1)};
  EXPECT_THAT(rows(filter), ElementsAre("1 default:vote@1 1", "1 test/1 1"));
  filter = {kVote.project, day, day + days(2), true, {day, "default:vote@1"}, 2};
  EXPECT_THAT(rows(filter), ElementsAre("0 test/1 1", "1 default:vote@1 1"));
  filter.by_day = false;
  EXPECT_THAT(rows(filter), ElementsAre("0 test/1 3"));
  filter.after = {};
  EXPECT_THAT(rows(filter), ElementsAre("0 default:vote@1 2", "0 test/1 3"));
  const auto type_is = [](const char* name) {
    return testing::Field(&UsageTotal::circuit_type, name);
  };
  EXPECT_THAT(ok(store_->accounts().usage_totals(5)),
              ElementsAre(type_is("test"), type_is("vote")));
  EXPECT_THAT(ok(store_->accounts().usage_totals(1)), ElementsAre(type_is("test")));
}

TEST_P(StoreConformance, TheBacklogHasTheSecondsOfUnfinishedTasksByMemory) {
  const auto is = [](std::uint64_t memory_bytes, std::uint64_t tasks, double seconds) {
    return testing::FieldsAre(memory_bytes, tasks, testing::DoubleNear(seconds, 1e-6));
  };
  EXPECT_THAT(ok(store_->tasks().backlog()), IsEmpty());
  ok(add_version(kVote, version_with("sha256:1")));
  std::vector<TaskId> ids;
  for (int i = 0; i < 4; ++i) ids.push_back(submit(submission("default:vote@1")));
  claim(3);
  submit();  // This task's circuit has no key.
  EXPECT_THAT(ok(store_->tasks().backlog()), ElementsAre(is(0, 1, 0.1), is(900, 4, 4 * 10.1)));

  now_ += milliseconds(2499);  // The last submission has added another millisecond.
  complete(ids[0], 1);
  // The preparation of a key says nothing about the next task.
  const task::Task done = find(ids[0]);
  ok(store_->accounts().add_worker_time(done.project, done.statement.circuit, days(1), now_));
  release(ids[1], 1, {.not_before = now_ + days(1), .memory_floor_bytes = 2000});
  EXPECT_THAT(
      ok(store_->tasks().backlog()),
      ElementsAre(is(0, 1, 0.1), is(900, 2, 5), is(task::min_memory_bytes(900, 2000), 1, 2.5)));
}

TEST_P(StoreConformance, WorkOutsideOfTasksAddsToTheUsage) {
  const TaskId id = running_task();
  now_ += base::Duration(7);
  complete(id, 1);
  const task::Task task = find(id);
  for (const int ms : {100, 20}) {
    ok(store_->accounts().add_worker_time(task.project, task.statement.circuit, base::Duration(ms),
                                          now_));
  }
  const Usage expected{.proofs = 1, .worker_ms = 127, .input_bytes = task.input_bytes};
  const auto page = ok(store_->accounts().usage({task.project, day_of(now_), day_of(now_)}));
  ASSERT_EQ(page.rows.size(), 1U);
  EXPECT_EQ(page.rows[0].second, expected);
  EXPECT_EQ(ok(store_->accounts().usage_totals(10)).at(0).usage, expected);
}

}  // namespace zkp::cluster::store::accounts_conformance
