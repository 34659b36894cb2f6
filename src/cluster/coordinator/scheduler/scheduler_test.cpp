#include "cluster/coordinator/scheduler/scheduler.h"

#include <gtest/gtest.h>

#include "cluster/coordinator/scheduler/test_world.h"

// Tests the scheduler in scenarios. After each step, a test checks what was sent to workers.
namespace zkp::cluster::coordinator::scheduler {
namespace {

using task::FailureCode;
using task::Status;
using namespace std::chrono_literals;

constexpr auto ref = &TestWorld::ref;
constexpr auto hello = [](const std::string& worker, std::size_t slots = 1,
                          std::uint64_t memory = 8'000) {
  return TestWorld::hello(worker, slots, memory);
};

class SchedulerTest : public testing::Test {
 protected:
  void start(const std::vector<WorkerJoined>& workers) {
    world.take_over();
    for (const WorkerJoined& worker : workers) world.tell(worker);
    world.sent();
  }
  const task::Task& task(int number) { return world.rows.at(TestWorld::id(number)).task; }
  void starts(int number, std::uint64_t attempt, const std::string& worker) {
    world.tell(AttemptStarted{{worker}, ref(number, attempt)});
  }
  void succeeds(int number, std::uint64_t attempt, const std::string& worker,
                const std::string& proof = "good") {
    std::erase(world.heartbeating[{worker}], ref(number, attempt));
    world.tell(AttemptSucceeded{{worker}, ref(number, attempt), {.proof_json = proof}});
  }
  void fails(int number, std::uint64_t attempt, const std::string& worker, FailureCode code) {
    std::erase(world.heartbeating[{worker}], ref(number, attempt));
    world.tell(AttemptFailed{{worker}, ref(number, attempt), {code, "it broke"}});
  }
  void submit_until_claim() {
    world.rows[TestWorld::id(1)].task.id = TestWorld::id(1);
    world.feed(TaskSubmitted{});
    while (!std::holds_alternative<Claim>(world.calls.front())) world.answer(0);
  }
  void falls_silent(const std::string& worker) { world.heartbeating.erase({worker}); }

  TestWorld world;
};

TEST_F(SchedulerTest, CarriesATaskFromSubmissionToItsProofWithoutWaiting) {
  start({hello("w1")});
  EXPECT_EQ(world.submit(), 1);
  EXPECT_EQ(world.sent(), "assign t1#1 w1");
  EXPECT_EQ(task(1).worker.value, "w1");
  starts(1, 1, "w1");
  EXPECT_EQ(task(1).status, Status::running);
  succeeds(1, 1, "w1");
  EXPECT_EQ(task(1).status, Status::completed);
  EXPECT_EQ(world.sent(), "ack t1#1 w1");
  EXPECT_EQ(world.scheduler().in_flight_count(), 0U);
  EXPECT_EQ(world.scheduler().counters().tasks_assigned, 1U);
}

TEST_F(SchedulerTest, AFreedSlotTakesTheNextTaskAtOnce) {
  start({hello("w1")});
  world.submit();
  world.submit();
  EXPECT_EQ(world.sent(), "assign t1#1 w1");
  EXPECT_EQ(task(2).status, Status::pending) << "a task is claimed for a free slot only";
  succeeds(1, 1, "w1");
  EXPECT_EQ(world.sent(), "ack t1#1 w1; assign t2#1 w1");
}

TEST_F(SchedulerTest, ThePollFindsATaskWithoutANotification) {
  start({hello("w1")});
  world.rows[TestWorld::id(9)].task.id = TestWorld::id(9);
  world.heartbeating[{"w1"}];
  world.pass(2s);
  EXPECT_EQ(world.sent(), "assign t9#1 w1");
}

TEST_F(SchedulerTest, ATaskThatBecomesDueDuringASurveyDoesNotWaitForThePoll) {
  start({hello("w1"), hello("w2")});
  world.submit();
  world.pass(200ms);  // The next survey can now begin at once.
  world.feed(AttemptFailed{{"w1"}, ref(1, 1), {FailureCode::internal, "it broke"}});
  while (!std::holds_alternative<Survey>(world.calls.front())) world.answer(0);
  ASSERT_EQ(world.calls.size(), 1U);
  ASSERT_GT(task(1).not_before, world.now);
  world.now = task(1).not_before;
  world.settle();
  EXPECT_EQ(world.sent(), "assign t1#1 w1; ack t1#1 w1; assign t1#2 w2");
}

TEST_F(SchedulerTest, ADueTaskThatFindsNoFreeSlotCausesNoFurtherSurveys) {
  start({hello("w1")});
  world.submit();
  world.submit();
  starts(1, 1, "w1");
  world.pass(200ms);
  const auto surveys = [&] {
    return std::ranges::count_if(
        world.trace, [](const std::string& effect) { return effect.starts_with("survey"); });
  };
  const auto before = surveys();
  world.pass(1s);
  EXPECT_LE(surveys(), before + 1) << "that of the poll";
}

TEST_F(SchedulerTest, RetentionKeepsUpWithSubmissions) {
  world.outdated = 100'000;
  start({});
  world.pass(10s);
  EXPECT_LE(world.outdated, 100'000U - 10 * 1'500) << "as many tasks come in ten seconds";
}

TEST_F(SchedulerTest, PrefersTheWorkerThatHasTheKeyButLeavesNoSlotIdle) {
  WorkerJoined warm = hello("w2");
  warm.loaded_keys = {"key"};
  start({hello("w1", 3), warm});
  world.submit();
  EXPECT_EQ(world.sent(), "assign t1#1 w2");
  world.submit();
  EXPECT_EQ(world.sent(), "assign t2#1 w1");
}

TEST_F(SchedulerTest, RetriesFailuresOnAnotherWorkerUpToTheLimit) {
  start({hello("w1", 4), hello("w2")});
  world.submit();
  EXPECT_EQ(world.sent(), "assign t1#1 w1");
  fails(1, 1, "w1", FailureCode::internal);
  EXPECT_EQ(world.sent(), "ack t1#1 w1");
  EXPECT_EQ(task(1).status, Status::pending);
  EXPECT_GE(task(1).not_before, world.now + 100ms);
  world.heartbeating = {{{"w1"}, {}}, {{"w2"}, {}}};
  world.pass(200ms);
  EXPECT_EQ(world.sent(), "assign t1#2 w2");
  fails(1, 2, "w2", FailureCode::internal);
  world.pass(400ms);
  EXPECT_EQ(world.sent(), "ack t1#2 w2; assign t1#3 w1");
  fails(1, 3, "w1", FailureCode::internal);
  EXPECT_EQ(task(1).status, Status::failed);
  EXPECT_EQ(task(1).failure->code, FailureCode::attempts_exhausted);
  EXPECT_EQ(task(1).failure->message, "failed attempts: 3; the last failure: it broke");
  EXPECT_EQ(world.sent(), "ack t1#3 w1");
}

TEST_F(SchedulerTest, DoesNotTryAgainWhatCannotSucceed) {
  for (const FailureCode code :
       {FailureCode::invalid_input, FailureCode::unsatisfied, FailureCode::witness_error}) {
    TestWorld other;
    other.take_over();
    other.tell(hello("w1"));
    other.submit();
    other.tell(AttemptFailed{{"w1"}, ref(1, 1), {code, "no"}});
    EXPECT_EQ(other.rows.at(TestWorld::id(1)).task.status, Status::failed);
    EXPECT_EQ(other.rows.at(TestWorld::id(1)).task.failure->code, code);
  }
}

TEST_F(SchedulerTest, OutOfMemoryGoesToALargerWorkerOnly) {
  start({hello("w1", 4, 4'000), hello("w2", 1, 8'000)});
  world.submit({.key_memory_bytes = 3'000});
  EXPECT_EQ(world.sent(), "assign t1#1 w1");
  fails(1, 1, "w1", FailureCode::out_of_memory);
  EXPECT_EQ(task(1).memory_floor_bytes, 4'000U);
  world.heartbeating = {{{"w1"}, {}}, {{"w2"}, {}}};
  world.pass(200ms);
  EXPECT_EQ(world.sent(), "ack t1#1 w1; assign t1#2 w2");
  fails(1, 2, "w2", FailureCode::out_of_memory);
  world.pass(400ms);
  EXPECT_EQ(world.sent(), "ack t1#2 w2");
  world.tell(hello("w3", 1, 8'001));
  EXPECT_EQ(world.sent(), "assign t1#3 w3");
}

WorkerJoined with_plonk(WorkerJoined worker) {
  worker.proof_systems.insert("plonk");
  return worker;
}

TestWorld::Row plonk_task() {
  TestWorld::Row row{.key = "plonk", .proof_system = "plonk"};
  row.task.statement.circuit = "default:plonk@1";
  return row;
}

TEST_F(SchedulerTest, TasksWaitUntouchedForAWorkerThatKnowsTheirProofSystem) {
  start({hello("old")});
  world.heartbeating[{"old"}];
  for (int i = 0; i < 100; ++i) world.submit(plonk_task());
  world.pass(1min);
  world.submit();
  EXPECT_EQ(world.sent(), "assign t101#1 old");
  world.tell(with_plonk(hello("new")));
  EXPECT_EQ(world.sent(), "assign t1#1 new");
}

TEST_F(SchedulerTest, TheOnlyWorkerOfAProofSystemIsNotAvoidedAfterItDeclines) {
  start({hello("old"), with_plonk(hello("new"))});
  world.submit(plonk_task());
  fails(1, 1, "new", FailureCode::declined);
  world.pass(1s);
  EXPECT_EQ(world.sent(), "assign t1#1 new; ack t1#1 new; assign t1#2 new");
}

TEST_F(SchedulerTest, AWorkerThatIsDowngradedDuringAClaimDoesNotGetTheTask) {
  start({with_plonk(hello("w1"))});
  world.rows[TestWorld::id(1)] = plonk_task();
  submit_until_claim();
  world.feed(WorkerLeft{{"w1"}});
  world.tell(hello("w1"));
  EXPECT_EQ(world.sent(), "");
  EXPECT_EQ(task(1).status, Status::pending);
  EXPECT_EQ(task(1).failures, 0);
}

TEST_F(SchedulerTest, TasksThatNoWorkerCanRunWaitUntouchedAndHinderNobody) {
  start({hello("small")});
  world.heartbeating[{"small"}];
  for (int i = 0; i < 100; ++i) world.submit({.key_memory_bytes = 9'000});
  world.pass(1min);
  world.submit();
  EXPECT_EQ(world.sent(), "assign t101#1 small");
  world.tell(hello("large", 1, 9'000));
  EXPECT_EQ(world.sent(), "assign t1#1 large");
}

TEST_F(SchedulerTest, LargeInputsMayTravelForLongerThanALease) {
  start({hello("w1")});
  TestWorld::Row row;
  row.task.input_bytes = 32 << 20;
  world.submit(row);
  world.heartbeating[{"w1"}].clear();
  world.pass(10min);
  EXPECT_EQ(world.sent(), "assign t1#1 w1");
}

TEST_F(SchedulerTest, ADeclinedTaskWaitsForABusyWorkerAndCostsNothing) {
  start({hello("w1", 2), hello("w2")});
  for (int i = 0; i < 3; ++i) world.submit();
  ASSERT_EQ(world.sent(), "assign t1#1 w1; assign t2#1 w1; assign t3#1 w2");
  starts(2, 1, "w1");
  starts(3, 1, "w2");
  fails(1, 1, "w1", FailureCode::declined);
  world.pass(5s);
  succeeds(3, 1, "w2");
  EXPECT_EQ(world.sent(), "ack t1#1 w1; ack t3#1 w2; assign t1#2 w2");
  EXPECT_EQ(task(1).failures, 0);
}

TEST_F(SchedulerTest, ALargeTaskWaitsForTheLargeWorkerAndIsNotOvertaken) {
  start({hello("small", 2, 1'000), hello("large", 1, 8'000)});
  world.submit({.key_memory_bytes = 5'000});
  world.submit({.key_memory_bytes = 5'000});
  world.submit();
  world.submit();
  world.submit();
  EXPECT_EQ(world.sent(), "assign t1#1 large; assign t3#1 small; assign t4#1 small");
  succeeds(1, 1, "large");
  EXPECT_EQ(world.sent(), "ack t1#1 large; assign t2#1 large");
}

TEST_F(SchedulerTest, TheProofsOfOneWorkerFitItsMemoryTogether) {
  start({hello("w1", 4, 8'000)});
  world.submit({.key_memory_bytes = 5'000});
  world.submit({.key_memory_bytes = 3'000});
  world.submit({.key_memory_bytes = 5'000});
  world.submit({.key_memory_bytes = 1'000});
  EXPECT_EQ(world.sent(), "assign t1#1 w1; assign t2#1 w1");
  succeeds(2, 1, "w1");
  EXPECT_EQ(world.sent(), "ack t2#1 w1") << "what is free is kept for t3, which came first";
  succeeds(1, 1, "w1");
  EXPECT_EQ(world.sent(), "ack t1#1 w1; assign t3#1 w1; assign t4#1 w1");
}

TEST_F(SchedulerTest, ANewLeaderCountsTheMemoryOfProofsThatRunAlready) {
  start({hello("w1", 4, 8'000)});
  world.submit({.key_memory_bytes = 5'000});
  starts(1, 1, "w1");
  TestWorld next;
  next.rows = world.rows;
  next.take_over();
  WorkerJoined again = hello("w1", 4, 8'000);
  again.running = {ref(1, 1)};
  next.tell(again);
  next.rows[TestWorld::id(2)] = {{.task = {.id = TestWorld::id(2)}}, 5'000};
  next.tell(TaskSubmitted{});
  EXPECT_EQ(next.sent(), "");
  next.tell(AttemptSucceeded{{"w1"}, ref(1, 1), {.proof_json = "good"}});
  EXPECT_EQ(next.sent(), "ack t1#1 w1; assign t2#1 w1");
}

TEST(Inputs, LargeInputsAreThrottledAndSmallOnesAreNot) {
  TestWorld world({.max_input_bytes = 100});
  world.take_over();
  world.tell(hello("w1", 4));
  TestWorld::Row large, small;
  large.task.input_bytes = 60;
  small.task.input_bytes = 1;
  small.task.project = {"shop"};
  world.submit(large);
  world.submit(large);
  EXPECT_EQ(world.sent(), "assign t1#1 w1");
  world.submit(small);
  EXPECT_EQ(world.sent(), "assign t3#1 w1");
  world.tell(AttemptStarted{{"w1"}, ref(1, 1)});
  EXPECT_EQ(world.sent(), "assign t2#1 w1") << "the first one's inputs have arrived";
}

TEST_F(SchedulerTest, ALostWorkersTaskGoesElsewhereAndCostsNothing) {
  start({hello("w1", 2), hello("w2")});
  world.submit();
  starts(1, 1, "w1");
  world.sent();
  world.heartbeating = {{{"w2"}, {}}};
  world.pass(5s);
  EXPECT_EQ(world.sent(), "") << "the lease still runs";
  world.pass(2s);
  EXPECT_EQ(world.sent(),
            "disconnect w1 'it sent nothing for a whole lease'; "
            "assign t1#2 w2");
  EXPECT_EQ(task(1).failures, 0);
}

TEST_F(SchedulerTest, ATaskThatHasLostTwoWorkersRunsAlone) {
  start({hello("w1", 2)});
  TestWorld::Row suspected;
  suspected.task.losses = task::kLossesBeforeIsolation;
  world.submit();
  world.submit(suspected);
  EXPECT_EQ(world.sent(), "assign t1#1 w1");
  world.submit();
  EXPECT_EQ(world.sent(), "") << "a later task does not overtake it";
  succeeds(1, 1, "w1");
  EXPECT_THAT(world.sent(), testing::AllOf(testing::HasSubstr("assign t2#1 w1"),
                                           testing::Not(testing::HasSubstr("t3"))));
}

TEST_F(SchedulerTest, ATaskEndsWithItsFourthLostWorker) {
  start({hello("w1")});
  TestWorld::Row suspected;
  suspected.task.losses = task::kMaxLosses - 1;
  world.submit(suspected);
  starts(1, 1, "w1");
  falls_silent("w1");
  world.pass(7s);
  EXPECT_EQ(task(1).status, task::Status::failed);
}

TEST_F(SchedulerTest, LargeInputsCountAsMemoryBesideOtherTasks) {
  start({hello("w1", 2, 8'000)});
  TestWorld::Row large;
  large.task.input_bytes = 8'000;
  world.submit(large);
  starts(1, 1, "w1");
  world.submit(large);
  EXPECT_EQ(world.sent(), "assign t1#1 w1");
  succeeds(1, 1, "w1");
  EXPECT_THAT(world.sent(), testing::HasSubstr("assign t2#1 w1"));
}

TEST_F(SchedulerTest, AWorkerThatReconnectsKeepsItsAttempts) {
  start({hello("w1", 2)});
  world.submit();
  world.submit();
  starts(1, 1, "w1");
  world.sent();
  world.tell(WorkerLeft{{"w1"}});
  falls_silent("w1");
  world.pass(3s);
  WorkerJoined again = hello("w1", 2);
  again.running = {ref(1, 1)};
  world.tell(again);
  EXPECT_EQ(task(1).attempt.value, 1U);
  EXPECT_EQ(world.sent(), "assign t2#2 w1") << "what it does not report is given out at once";
  EXPECT_EQ(task(2).failures, 0);
}

TEST_F(SchedulerTest, AWorkerThatLeftBeforeItsAssignmentWasRecordedDoesNotGetIt) {
  start({hello("w1"), hello("w2")});
  world.feed(WorkerLeft{{"w2"}});
  submit_until_claim();
  world.feed(WorkerLeft{{"w1"}});
  world.settle();
  EXPECT_EQ(world.sent(), "");
  EXPECT_EQ(task(1).status, Status::pending);
}

TEST_F(SchedulerTest, AWorkerIsToldToStopUnknownAttempts) {
  start({});
  WorkerJoined stranger = hello("w1");
  stranger.running = {ref(7, 3)};
  stranger.finished = {ref(8, 1)};
  world.tell(stranger);
  EXPECT_EQ(world.sent(), "cancel t7#3 w1");
  world.tell(AttemptFailed{{"w1"}, ref(8, 1), {FailureCode::internal, "old"}});
  EXPECT_EQ(world.sent(), "ack t8#1 w1");
  world.tell(Heartbeat{{"w1"}, {{ref(9, 1), 0.5}}, {}});
  EXPECT_EQ(world.sent(), "cancel t9#1 w1");
}

TEST_F(SchedulerTest, CancelReachesTheWorkerAndFreesTheSlot) {
  start({hello("w1")});
  world.submit();
  world.submit();
  starts(1, 1, "w1");
  world.sent();
  world.cancel(1);
  EXPECT_EQ(world.sent(), "cancel t1#1 w1; assign t2#1 w1");
}

TEST_F(SchedulerTest, ADeadlineEndsAWaitingAndARunningTask) {
  start({hello("w1")});
  world.heartbeating[{"w1"}];
  TestWorld::Row row;
  row.task.deadline_at = world.now + 3s;
  world.submit(row);
  world.submit(row);
  world.sent();
  world.pass(5s);
  EXPECT_EQ(task(1).status, Status::failed);
  EXPECT_EQ(task(2).status, Status::failed);
  EXPECT_EQ(world.sent(), "cancel t1#1 w1");
}

TEST_F(SchedulerTest, AWrongProofQuarantinesTheWorker) {
  start({hello("w1", 3), hello("w2")});
  world.submit();
  world.submit();
  EXPECT_EQ(world.sent(), "assign t1#1 w1; assign t2#1 w1");
  succeeds(1, 1, "w1", "wrong");
  EXPECT_EQ(world.sent(),
            "ack t1#1 w1; quarantined w1 'the pairing equation does not hold'; cancel t2#1 w1; "
            "assign t2#2 w2");
  EXPECT_EQ(task(1).failures, 1);
  EXPECT_EQ(task(2).failures, 0);
  world.tell(hello("w1", 3));
  succeeds(2, 2, "w2");
  world.heartbeating = {{{"w1"}, {}}, {{"w2"}, {}}};
  world.pass(1s);
  EXPECT_EQ(world.sent(), "ack t2#2 w2; assign t1#2 w2") << "coming again does not help";
}

TEST_F(SchedulerTest, AnOperatorReleasesAWorkerFromItsQuarantine) {
  start({hello("w1")});
  world.heartbeating[{"w1"}];
  world.submit();
  succeeds(1, 1, "w1", "wrong");
  world.pass(60s);
  EXPECT_EQ(world.sent(),
            "assign t1#1 w1; ack t1#1 w1; quarantined w1 'the pairing equation does not hold'");
  world.tell(ReleaseRequested{{"w1"}});
  world.tell(ReleaseRequested{{"nobody"}});
  EXPECT_EQ(world.sent(), "assign t1#2 w1");
  EXPECT_EQ(world.scheduler().worker_records().at({"w1"}), WorkerRecord{});
}

// All workers run a faulty version.
TEST_F(SchedulerTest, NoMoreThanAThirdOfTheSlotsIsQuarantinedWithoutAnOperator) {
  std::vector<WorkerJoined> workers;
  for (const char* id : {"w1", "w2", "w3", "w4", "w5", "w6"}) {
    workers.push_back(hello(id));
    world.heartbeating[{id}];
  }
  start(workers);
  for (int number = 1; number <= 6; ++number) {
    world.submit();
    succeeds(number, 1, task(number).worker.value, "wrong");
  }
  std::size_t quarantined = 0;
  for (const auto& [id, record] : world.scheduler().worker_records()) {
    quarantined += record.quarantined ? 1 : 0;
  }
  EXPECT_EQ(quarantined, 2U);
  for (const WorkerView& worker : world.scheduler().workers()) {
    EXPECT_EQ(worker.health, Health::quarantined)
        << worker.id.value << " gets no work for a minute";
  }
  world.sent();
  world.pass(50s);
  EXPECT_EQ(world.sent(), "");
  world.pass(20s);
  EXPECT_NE(world.sent(), "") << "four of them get work again";
}

TEST_F(SchedulerTest, AWorkerThatKeepsGivingWrongProofsWaitsLongerEachTime) {
  start({hello("quarantined", 2), hello("w1")});
  world.heartbeating = {{{"quarantined"}, {}}, {{"w1"}, {}}};
  const auto give_wrong_proof = [&] {
    TestWorld::Row row;
    row.task.max_attempts = 1;
    const int number = world.submit(row);
    succeeds(number, 1, task(number).worker.value, "wrong");
  };
  give_wrong_proof();
  world.sent();
  give_wrong_proof();
  EXPECT_EQ(world.sent(),
            "assign t2#1 w1; ack t2#1 w1; "
            "quarantined w1 for 60000ms 'the pairing equation does not hold'");
  world.tell(hello("w1"));
  world.cancel(world.submit());
  EXPECT_EQ(world.sent(), "") << "coming again does not help";
  world.pass(61s);
  give_wrong_proof();
  EXPECT_EQ(world.sent(),
            "assign t4#1 w1; ack t4#1 w1; "
            "quarantined w1 for 120000ms 'the pairing equation does not hold'");
}

TEST_F(SchedulerTest, AWrongProofDoesNotEndTheAttemptOfAnotherWorker) {
  start({hello("w1"), hello("w2")});
  world.submit();
  EXPECT_EQ(world.sent(), "assign t1#1 w1");
  world.feed(AttemptSucceeded{{"w2"}, ref(1, 1), {.proof_json = "wrong"}});
  world.feed(AttemptSucceeded{{"w1"}, ref(1, 1), {.proof_json = "good"}});
  world.answer(0);
  EXPECT_EQ(world.sent(), "ack t1#1 w2; quarantined w2 'the pairing equation does not hold'");
  EXPECT_EQ(world.scheduler().counters().assignments_failed, 0U);
  world.settle();
  EXPECT_EQ(task(1).status, Status::completed);
}

TEST_F(SchedulerTest, ALateProofCompletesTheTaskAndStopsTheNewAttempt) {
  start({hello("w1", 2), hello("w2")});
  world.submit();
  world.heartbeating = {{{"w2"}, {}}};
  world.pass(7s);
  world.sent();
  EXPECT_EQ(task(1).worker.value, "w2");
  WorkerJoined again = hello("w1", 2);
  again.finished = {ref(1, 1)};
  world.tell(again);
  succeeds(1, 1, "w1");
  EXPECT_EQ(task(1).status, Status::completed);
  EXPECT_EQ(world.sent(), "ack t1#1 w1; cancel t1#2 w2");
}

TEST_F(SchedulerTest, ADrainingWorkerGetsNoTasksAndItsAttemptsMoveWhenItLeaves) {
  start({hello("w1", 3), hello("w2")});
  world.submit();
  world.tell(WorkerDraining{{"w1"}});
  world.submit();
  EXPECT_EQ(world.sent(), "assign t1#1 w1; assign t2#1 w2");
  succeeds(2, 1, "w2");
  world.sent();
  world.tell(WorkerLeft{{"w1"}});
  EXPECT_EQ(world.sent(), "assign t1#2 w2");
  EXPECT_EQ(task(1).failures, 0);
}

TEST_F(SchedulerTest, AWorkerThatIsToldToDrainIsANewOneWhenItComesAgain) {
  start({hello("w1", 2), hello("w2")});
  world.submit();
  world.tell(DrainRequested{{"w1"}});
  world.tell(DrainRequested{{"nobody"}});
  world.submit();
  EXPECT_EQ(world.sent(), "assign t1#1 w1; drain w1; assign t2#1 w2");
  EXPECT_TRUE(world.scheduler().worker_records().at({"w1"}).draining);
  succeeds(1, 1, "w1");
  world.tell(WorkerLeft{{"w1"}});
  EXPECT_FALSE(world.scheduler().worker_records().contains({"w1"}));
  world.sent();
  world.tell(hello("w1"));
  world.submit();
  EXPECT_EQ(world.sent(), "assign t3#1 w1");
}

TEST_F(SchedulerTest, ANewLeaderKnowsDrainingAndQuarantinedWorkers) {
  world.feed(TookOver{.in_flight = {},
                      .wanted = {},
                      .workers = {{{"drained"}, {.draining = true}},
                                  {{"liar"}, {.quarantined = true, .reason = "a wrong proof"}},
                                  {{"gone"}, {}}}});
  world.settle();
  world.tell(hello("liar"));
  world.tell(hello("drained"));
  EXPECT_EQ(world.sent(), "drain drained");
  WorkerJoined again = hello("drained");
  again.draining = true;
  world.tell(again);
  world.submit();
  EXPECT_EQ(world.sent(), "") << "nobody gets work, and who knows is not told again";
  world.heartbeating = {{{"drained"}, {}}, {{"liar"}, {}}};
  EXPECT_TRUE(world.scheduler().worker_records().contains({"gone"})) << "its lease runs";
  world.pass(10s);
  EXPECT_EQ(world.sent(), "");
  const WorkerRecords records = world.scheduler().worker_records();
  EXPECT_TRUE(records.at({"drained"}).draining);
  EXPECT_EQ(records.at({"liar"}).reason, "a wrong proof");
  EXPECT_FALSE(records.contains({"gone"}));
}

TEST_F(SchedulerTest, AWorkerThatSaysThatItDrainsGetsNothing) {
  WorkerJoined leaving = hello("w1");
  leaving.draining = true;
  start({leaving});
  world.submit();
  EXPECT_EQ(world.sent(), "");
}

TEST_F(SchedulerTest, ANewLeaderAdoptsWhatRunsAndGivesTheRestToOthers) {
  for (int number = 1; number <= 3; ++number) {
    task::Task& row = world.rows[TestWorld::id(number)].task;
    row.id = TestWorld::id(number);
    row.attempt = {2};
    row.status = number == 2 ? Status::running : Status::assigned;
    if (number != 3) row.worker = {number == 1 ? "w1" : "w2"};
  }
  start({});
  EXPECT_EQ(task(3).status, Status::pending)
      << "it had been claimed, and not been given to anybody";
  WorkerJoined first = hello("w1");
  first.running = {ref(1, 2)};
  world.tell(first);
  EXPECT_EQ(task(1).status, Status::running);
  EXPECT_EQ(world.sent(), "");
  world.heartbeating[{"w1"}] = {ref(1, 2)};
  world.pass(7s);
  EXPECT_EQ(task(1).attempt.value, 2U);
  EXPECT_EQ(task(2).status, Status::pending) << "its worker did not come within the grace";
}

TEST_F(SchedulerTest, AClaimWithoutAnAnswerIsRepeated) {
  start({hello("w1")});
  submit_until_claim();
  world.fault = TestWorld::Fault::answer_lost;
  world.settle();
  EXPECT_EQ(world.sent(), "assign t1#1 w1");
}

TEST_F(SchedulerTest, AReleaseDoesNotOvertakeItsClaim) {
  start({hello("w1"), hello("w2")});
  submit_until_claim();
  world.feed(WorkerDraining{{"w1"}});
  world.feed(WorkerLeft{{"w1"}});
  while (!world.calls.empty()) world.answer(world.calls.size() - 1);
  EXPECT_EQ(world.sent(), "assign t1#2 w2");
}

TEST_F(SchedulerTest, AnAttemptThatOnlyTheStoreHasIsReleasedSoon) {
  start({hello("w1")});
  world.heartbeating[{"w1"}];
  task::Task& stray = world.rows[TestWorld::id(1)].task;
  stray.id = TestWorld::id(1);
  stray.attempt = {1};
  stray.status = Status::assigned;
  stray.worker = {"w1"};
  world.pass(11s);
  EXPECT_EQ(world.sent(), "assign t1#2 w1");
}

TEST_F(SchedulerTest, AnAttemptThatTheStoreHasEndedIsStoppedSoon) {
  start({hello("w1")});
  world.submit();
  starts(1, 1, "w1");
  world.sent();
  task::cancel(world.rows.at(TestWorld::id(1)), world.now);  // No notification comes.
  world.pass(11s);
  EXPECT_EQ(world.sent(), "cancel t1#1 w1");
}

TEST_F(SchedulerTest, APauseOfTheLeaderEndsNoLease) {
  start({hello("w1")});
  world.submit();
  world.sent();
  world.now += 3600s;
  world.tell(Tick{});
  world.now -= 7200s;
  world.tell(Tick{});
  EXPECT_EQ(world.sent(), "");
  EXPECT_LE(world.scheduler().next_tick(), world.now + 2s);
}

class SetupTest : public SchedulerTest {
 protected:
  void want() {
    world.wanted[{"test/1"}] = "";
    world.tell(CircuitChanged{});
    pass(100ms);
  }
  void pass(base::Duration duration) {
    for (const char* worker : {"w1", "w2"}) world.heartbeating[{worker}];
    world.pass(duration);
  }
};

TEST_F(SetupTest, OneWorkerMakesTheKeyAndTheTaskFollowsAtOnce) {
  start({hello("w1"), hello("w2")});
  want();
  TestWorld::Row row;
  row.task.statement.circuit = "test/1";
  world.submit(row);
  EXPECT_EQ(world.sent(), "setup test/1 w1");
  world.tell(SetupSucceeded{{"w1"}, {"test/1"}, "r1cs", "zkey"});
  EXPECT_EQ(world.sent(), "assign t1#1 w1");
}

TEST_F(SetupTest, ATaskThatMustRunAloneLeavesTheWorkerOfASetupToOthers) {
  start({hello("w1", 3)});
  want();
  EXPECT_EQ(world.sent(), "setup test/1 w1");
  TestWorld::Row suspected;
  suspected.task.losses = task::kLossesBeforeIsolation;
  world.submit(suspected);
  TestWorld::Row other;
  other.task.statement.circuit = "test/2";
  world.submit(other);
  EXPECT_EQ(world.sent(), "assign t2#1 w1");
}

TEST_F(SetupTest, AFailedSetupIsTriedElsewhereAndGivenUpAfterThree) {
  start({hello("w1"), hello("w2")});
  want();
  EXPECT_EQ(world.sent(), "setup test/1 w1");
  world.tell(SetupFailed{{"w1"}, {"test/1"}, "disk full"});
  EXPECT_EQ(world.sent(), "setup test/1 w2");
  world.wanted[{"test/1"}] = "delta is the generator";
  world.tell(SetupSucceeded{{"w2"}, {"test/1"}, "r1cs", "zkey"});
  EXPECT_EQ(world.sent(),
            "quarantined w2 'its key for test/1 is not accepted: delta is the generator'; "
            "setup test/1 w1");
  world.tell(SetupFailed{{"w1"}, {"test/1"}, "disk full"});
  EXPECT_EQ(world.sent(), "");
  EXPECT_TRUE(world.wanted.empty()) << "the circuit has failed";
}

TEST_F(SetupTest, AFailedSetupWaitsForAWorkerThatHasNotTriedIt) {
  start({hello("w1"), hello("w2")});
  world.wanted[{"test/2"}] = "";
  want();
  EXPECT_EQ(world.sent(), "setup test/1 w1; setup test/2 w2");
  world.tell(SetupFailed{{"w2"}, {"test/2"}, "too little memory"});
  EXPECT_EQ(world.sent(), "");
  world.tell(SetupSucceeded{{"w1"}, {"test/1"}, "r1cs", "zkey"});
  pass(7s);
  EXPECT_EQ(world.sent(), "setup test/2 w1");
}

TEST_F(SetupTest, ALostWorkersSetupIsLeasedToAnother) {
  start({hello("w1"), hello("w2")});
  want();
  world.sent();
  world.heartbeating = {{{"w2"}, {}}};
  world.pass(7s);
  EXPECT_EQ(world.sent(),
            "disconnect w1 'it sent nothing for a whole lease'; "
            "setup test/1 w2");
}

TEST_F(SetupTest, ANewLeaderLeavesASetupWhereItRuns) {
  world.wanted[{"test/1"}] = "";
  start({hello("w1")});
  WorkerJoined second = hello("w2");
  second.setups_running = {{"test/1"}};
  world.tell(second);
  world.now += 1s;
  world.tell(Heartbeat{{"w2"}, {}, {{"test/1"}}});
  world.tell(Heartbeat{{"w1"}, {}, {{"other/1"}}});
  EXPECT_EQ(world.sent(), "cancel-setup other/1 w1");
}

// The worker's key might not hide the private inputs.
TEST_F(SetupTest, AQuarantinedWorkersKeyIsIgnored) {
  world.wanted[{"test/1"}] = "";
  world.feed(TookOver{.in_flight = {},
                      .wanted = {{"test/1"}},
                      .workers = {{{"liar"}, {.quarantined = true, .reason = "a wrong proof"}}}});
  world.settle();
  WorkerJoined liar = hello("liar");
  liar.setups_running = {{"test/1"}};
  world.tell(liar);
  world.tell(hello("w1"));
  EXPECT_EQ(world.sent(), "cancel-setup test/1 liar");
  world.tell(SetupSucceeded{{"liar"}, {"test/1"}, "r1cs", "zkey"});
  world.tell(SetupFailed{{"liar"}, {"test/1"}, "disk full"});
  EXPECT_TRUE(world.wanted.contains({"test/1"}));
  world.heartbeating = {{{"w1"}, {}}, {{"liar"}, {}}};
  world.pass(3s);
  EXPECT_EQ(world.sent(), "setup test/1 w1");
}

TEST_F(SetupTest, OnlyTheWorkerThatHasTheJobCanEndIt) {
  start({hello("w1"), hello("w2")});
  want();
  EXPECT_EQ(world.sent(), "setup test/1 w1");
  world.wanted[{"test/1"}] = "it is junk";
  for (int i = 0; i < 3; ++i) world.tell(SetupSucceeded{{"w2"}, {"test/1"}, "r1cs", "junk"});
  EXPECT_EQ(world.sent(), "");
  EXPECT_TRUE(world.wanted.contains({"test/1"})) << "the circuit has failed";
}

TEST_F(SetupTest, FewSetupsRunAtOnceAndOnePerWorker) {
  start({hello("w1"), hello("w2"), hello("w3")});
  for (const CircuitId& circuit : {CircuitId("a/1"), CircuitId("b/1"), CircuitId("c/1")}) {
    world.wanted[circuit] = "";
  }
  world.tell(CircuitChanged{});
  pass(100ms);
  EXPECT_EQ(world.sent(), "setup a/1 w1; setup b/1 w2");
  world.tell(SetupSucceeded{{"w1"}, {"a/1"}, "r1cs", "zkey"});
  EXPECT_EQ(world.sent(), "setup c/1 w1");
}

TEST_F(SetupTest, ProjectsTakeTurns) {
  start({hello("w1")});
  for (const auto& [project, circuit] : {std::pair("batch", "a"), {"batch", "b"}, {"shop", "c"}}) {
    TestWorld::Row row;
    row.task.project = {project};
    row.task.statement.circuit = statement::Shape{circuit, {1}};
    world.wanted[row.task.statement.circuit] = "";
    world.submit(row);
  }
  world.tell(CircuitChanged{});
  pass(100ms);
  world.tell(SetupSucceeded{{"w1"}, {"a/1"}, "r1cs", "zkey"});
  EXPECT_EQ(world.sent(), "setup a/1 w1; setup c/1 w1; assign t1#1 w1");
}

}  // namespace
}  // namespace zkp::cluster::coordinator::scheduler
