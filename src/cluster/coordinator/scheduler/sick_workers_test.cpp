#include <algorithm>

#include <gmock/gmock.h>

#include "cluster/coordinator/scheduler/test_world.h"

// Tests the scheduler with workers that stall, are slow or decline, and its assignments ahead.
namespace zkp::cluster::coordinator::scheduler::sick_workers_test {
namespace {

using namespace std::chrono_literals;
using task::Status;

constexpr auto ref = &TestWorld::ref;

class SickWorkerTest : public testing::Test {
 protected:
  SickWorkerTest() { world.take_over(); }

  void join(const std::string& worker, std::size_t slots = 1, const std::string& process = "") {
    WorkerJoined hello = TestWorld::hello(worker, slots);
    hello.process_id = process;
    world.tell(hello);
    world.heartbeating[{worker}];
  }
  const TestWorld::Row& row(int number) { return world.rows.at(TestWorld::id(number)); }
  WorkerView view(const std::string& worker) {
    const std::vector<WorkerView> views = world.scheduler().workers();
    return *std::ranges::find(views, WorkerId{worker}, &WorkerView::id);
  }
  // Submits a task, which its worker starts.
  int start(const TestWorld::Row& submitted = {}) {
    const int number = world.submit(submitted);
    world.tell(AttemptStarted{row(number).task.worker, ref(number, 1)});
    return number;
  }
  // From now on the attempt makes no progress, and ignores cancellations.
  void hang(int number) { world.hanging[latest_attempt(row(number).task)] = world.now; }
  void succeed(const std::string& worker, const AttemptRef& attempt,
               const std::optional<task::Stages>& took = {}) {
    std::erase(world.heartbeating[{worker}], attempt);
    world.hanging.erase(attempt);
    world.tell(AttemptSucceeded{{worker}, attempt, {.proof_json = "good"}, took});
  }
  // Lets time pass in which all workers send a heartbeat, however short it is.
  void pass(base::Duration time) {
    world.pass(time);
    world.send_heartbeats();
  }
  // Runs tasks one after the other, for the times in `stages`. Returns how many each worker got.
  std::map<std::string, int> run(int tasks, const TestWorld::Row& submitted = {}) {
    std::map<std::string, int> counts;
    for (int i = 0; i < tasks; ++i) {
      const int number = start(submitted);
      const std::string worker = row(number).task.worker.value;
      const task::Stages& took = stages.at(worker);
      pass(std::chrono::ceil<base::Duration>(took.witness + took.proof));
      succeed(worker, ref(number, 1), worker == "old" ? std::nullopt : std::optional(took));
      counts[worker] += 1;
    }
    return counts;
  }
  // Makes w1 ten times as slow as w2, and runs tasks until the leader knows that.
  void slow_down_w1() {
    join("w1");
    join("w2");
    stages["w1"].proof = 1s;
    run(16);
    ASSERT_EQ(view("w1").condition, Condition::slow);
  }
  // Gives w1 one short task, and then a backlog whose first task it starts. Returns that task.
  int begin_backlog(const TestWorld::Row& submitted = {}) {
    join("w1");
    run(1, submitted);
    const int first = start(submitted);
    for (int i = 0; i < 3; ++i) world.submit(submitted);
    pass(80ms);
    return first;
  }

  TestWorld world;
  std::map<std::string, task::Stages> stages{
      {"w1", {.proof = 100ms}}, {"w2", {.proof = 100ms}}, {"old", {.proof = 1s}}};
};

// --- stalls -------------------------------------------------------------------------------------

TEST_F(SickWorkerTest, AStalledAttemptMovesAndCountsAgainstNothing) {
  join("w1", 2);
  join("w2");
  hang(start());
  world.sent();
  pass(7s);
  EXPECT_EQ(world.sent(), "assign t1#2 w2");
  EXPECT_EQ(row(1).attempts.at(0).outcome, "declined");
  EXPECT_EQ(row(1).task.failures + row(1).task.losses, 0);
  EXPECT_EQ(view("w1").condition, Condition::stalled);
  EXPECT_EQ(view("w1").counts.stalled, 1U);
  EXPECT_EQ(view("w1").used, 1U);
  succeed("w2", ref(1, 2));
  EXPECT_EQ(world.sent(), "ack t1#2 w2");
  EXPECT_EQ(run(20)["w1"], 0);
  pass(2min);
  EXPECT_THAT(world.sent(), testing::HasSubstr("cancel t1#1 w1"));
}

TEST_F(SickWorkerTest, AnOvertakenAttemptIsCancelledOnlyOnceItsDownloadHasAdvanced) {
  join("w1");
  join("w2");
  hang(start());
  pass(7s);
  succeed("w2", ref(1, 2));
  world.sent();
  pass(40s);
  EXPECT_EQ(world.sent(), "");
  world.hanging.clear();
  world.send_heartbeats();
  EXPECT_EQ(world.sent(), "cancel t1#1 w1");
}

TEST_F(SickWorkerTest, AnAttemptThatOnlySeemedToStallStillCompletesItsTask) {
  for (const char* worker : {"w1", "w2", "w3"}) join(worker);
  hang(start());
  pass(7s);
  world.tell(AttemptStarted{{"w2"}, ref(1, 2)});
  hang(1);
  world.sent();
  pass(20s);
  EXPECT_EQ(world.sent(), "") << "the second attempt gets more time";
  succeed("w1", ref(1, 1));
  EXPECT_EQ(row(1).task.status, Status::completed);
  pass(2s);
  EXPECT_EQ(view("w1").condition, Condition::healthy);
  EXPECT_EQ(view("w1").used, 0U);
}

TEST_F(SickWorkerTest, AWorkerThatHasRecoveredTakesOverAnothersStalledTask) {
  join("w1");
  join("w2");
  hang(start());
  pass(7s);
  succeed("w2", ref(1, 2));
  world.heartbeating[{"w1"}].clear();
  pass(2s);
  hang(start());
  ASSERT_EQ(row(2).task.worker.value, "w2");
  pass(7s);
  EXPECT_EQ(row(2).task.worker.value, "w1");
}

TEST_F(SickWorkerTest, ALongAttemptWithProgressStays) {
  join("w1");
  join("w2");
  start();
  pass(10min);
  EXPECT_EQ(world.sent(), "assign t1#1 w1");
  EXPECT_EQ(view("w1").condition, Condition::healthy);
}

TEST_F(SickWorkerTest, AWorkerKeepsAStalledTaskThatNoOtherCanRun) {
  join("w1");
  world.tell(TestWorld::hello("small", 1, 100));
  world.heartbeating[{"small"}];
  hang(start({.key_memory_bytes = 1'000}));
  pass(1min);
  EXPECT_EQ(world.sent(), "assign t1#1 w1");
  EXPECT_EQ(view("w1").condition, Condition::stalled);
  join("w2");
  pass(1s);
  EXPECT_EQ(world.sent(), "assign t1#2 w2");
}

TEST_F(SickWorkerTest, ASlotThatDoesNotStopIsNotFree) {
  join("w1");
  hang(start());
  world.cancel(1);
  pass(3s);
  world.submit();
  pass(3s);
  EXPECT_EQ(row(2).task.status, Status::pending);
  world.heartbeating[{"w1"}].clear();
  pass(1s);
  EXPECT_EQ(row(2).task.status, Status::assigned);
}

TEST_F(SickWorkerTest, AStalledSetupMovesAndTheFirstKeyWins) {
  const CircuitId circuit{"test/1"};
  join("w1");
  join("w2");
  world.wanted[circuit] = "";
  world.tell(CircuitChanged{});
  pass(200ms);
  EXPECT_EQ(world.sent(), "setup test/1 w1");
  for (int i = 0; i < 2; ++i) {
    world.tell(Heartbeat{.worker = {"w1"}, .setups = {circuit}, .setup_idle = 13s});
  }
  EXPECT_EQ(world.sent(), "setup test/1 w2");
  EXPECT_EQ(view("w1").condition, Condition::stalled);
  world.tell(SetupSucceeded{{"w1"}, circuit, "r1cs", "zkey"});
  EXPECT_TRUE(world.wanted.empty());
}

TEST_F(SickWorkerTest, AWorkerWhoseDiskHangsGetsOnlyTasksWhoseKeyItHas) {
  join("w1");
  run(1);
  join("w2");
  world.tell(Heartbeat{.worker = {"w1"}, .disk_delay = 20s});
  EXPECT_EQ(view("w1").condition, Condition::stalled);
  EXPECT_EQ(row(start()).task.worker.value, "w2");
  const int other = world.submit({.key_memory_bytes = 1, .key = "other"});
  EXPECT_EQ(row(other).task.status, Status::pending);
  EXPECT_EQ(row(world.submit()).task.worker.value, "w1");
}

// --- speed --------------------------------------------------------------------------------------

TEST_F(SickWorkerTest, ASlowWorkerGetsOnlyProbesUntilItRecovers) {
  slow_down_w1();
  EXPECT_NEAR(*view("w1").relative_speed, 0.1, 0.05);
  EXPECT_EQ(view("w2").condition, Condition::healthy);
  EXPECT_THAT(run(250)["w1"], testing::AllOf(testing::Ge(1), testing::Le(3)));
  stages["w1"].proof = 100ms;
  run(150);
  EXPECT_EQ(view("w1").condition, Condition::healthy);
}

TEST_F(SickWorkerTest, ASlowWorkerWorksOnceTasksHaveWaitedForLong) {
  slow_down_w1();
  EXPECT_EQ(row(start()).task.worker.value, "w2");
  const int number = world.submit();
  pass(300ms);
  EXPECT_EQ(row(number).task.status, Status::pending);
  pass(1s);
  EXPECT_EQ(row(number).task.worker.value, "w1");
}

TEST_F(SickWorkerTest, ASlowWorkerThatIsAloneWorksAtOnceAndARestartClearsItsName) {
  slow_down_w1();
  world.tell(WorkerDraining{{"w2"}});
  EXPECT_EQ(run(1)["w1"], 1);
  join("w1");
  EXPECT_EQ(view("w1").condition, Condition::slow);
  join("w1", 1, "another process");
  EXPECT_EQ(view("w1").condition, Condition::healthy);
}

TEST_F(SickWorkerTest, ASmallerMachineComesSecondButNeverIdles) {
  join("w1");
  join("w2");
  stages["w1"].proof = 200ms;
  run(30);
  EXPECT_LE(run(30)["w1"], 3);
  EXPECT_EQ(view("w1").condition, Condition::healthy);
  const int first = start(), second = start();
  EXPECT_NE(row(first).task.worker, row(second).task.worker);
  EXPECT_EQ(row(second).task.status, Status::running);
}

TEST_F(SickWorkerTest, SlowWitnessesUnpreparedKeysAndOldWorkersAreNotSlow) {
  join("w1");
  join("w2");
  join("old");
  stages["w1"] = {.witness = 2s, .proof = 260ms};
  stages["w2"].is_key_prepared = true;
  for (int i = 0; i < 60; ++i) {
    run(1);
    for (const char* worker : {"w1", "w2", "old"}) {
      ASSERT_EQ(view(worker).condition, Condition::healthy) << worker;
    }
  }
}

TEST_F(SickWorkerTest, NobodyIsSlowIfTasksBecomeHarderForAll) {
  join("w1");
  join("w2");
  run(40);
  stages["w1"].proof = stages["w2"].proof = 1s;
  for (int i = 0; i < 30; ++i) {
    run(1);
    ASSERT_EQ(view("w1").condition, Condition::healthy);
    ASSERT_EQ(view("w2").condition, Condition::healthy);
  }
}

TEST(Timings, ComparesOnlyLikeWithLike) {
  Timings timings;
  const TaskKind kind = kind_of({}, "key");
  const auto ratio = [&](const TaskKind& of, const Timings::Sample& sample) {
    return timings.add(of, sample, 0s).value_or(TimeRatio{.ratio = 0}).ratio;
  };
  EXPECT_EQ(ratio(kind, {{"w1"}, 100ms, {.proof = 100ms}}), 0);
  EXPECT_EQ(ratio(kind, {{"w2"}, 9'100ms, {.key = 9s, .proof = 100ms}}), 1) << "a download";
  EXPECT_EQ(ratio(kind, {{"w2"}, 400ms, {.queue = 300ms, .proof = 100ms}}), 1);
  EXPECT_EQ(ratio(kind, {.worker = {"w2"}, .elapsed = 400ms, .stages = {}, .load = 4}), 1);
  EXPECT_EQ(ratio(kind, {{"w2"}, 1'270ms, {.proof = 100ms}}), 10) << "a slow link";
  EXPECT_EQ(ratio(kind, {{"w2"}, 1'270ms, {.key = 1'170ms}, true}), 10) << "a slow disk";
  EXPECT_EQ(ratio(kind, {{"w2"}, 9s, {.timing = statement::Timing::fastest}}), 0);
  EXPECT_EQ(ratio(kind_of({.project = {"other"}}, "key"), {{"w2"}, 9s, {}}), 0);
  EXPECT_EQ(ratio(kind_of({.input_bytes = 1 << 20}, "key"), {{"w2"}, 9s, {}}), 0);
}

TEST_F(SickWorkerTest, RepeatedDeclinesAreNamedAlthoughOtherTasksSucceed) {
  join("w1", 2);
  world.submit({.key_memory_bytes = 1, .key = "large"});
  for (std::uint64_t attempt = 1; attempt <= 4; ++attempt) {
    EXPECT_EQ(view("w1").condition, Condition::healthy);
    world.heartbeating[{"w1"}].clear();
    world.tell(AttemptFailed{{"w1"}, ref(1, attempt), {task::FailureCode::declined, "full"}});
    pass(4s);
    run(1);
  }
  EXPECT_EQ(view("w1").condition, Condition::declining);
  EXPECT_EQ(view("w1").counts.declined, 4U);
  succeed("w1", ref(1, 5));
  EXPECT_EQ(view("w1").condition, Condition::healthy);
}

// --- assignments ahead --------------------------------------------------------------------------

TEST_F(SickWorkerTest, WithABacklogOfShortTasksOneWaitsAtTheWorker) {
  const int first = begin_backlog();
  EXPECT_EQ(row(first + 1).task.status, Status::assigned);
  EXPECT_EQ(row(first + 2).task.status, Status::pending);
  EXPECT_EQ(view("w1").used, 1U);
  pass(20ms);
  succeed("w1", ref(first, 1), stages["w1"]);
  pass(70ms);
  EXPECT_EQ(row(first + 2).task.status, Status::pending) << "it is chosen as late as possible";
  pass(10ms);
  EXPECT_EQ(row(first + 2).task.status, Status::assigned);
  pass(20ms);
  succeed("w1", ref(first + 1, 1), stages["w1"]);
  pass(80ms);
  EXPECT_EQ(row(first + 3).task.status, Status::pending) << "the last one takes any free slot";
}

TEST_F(SickWorkerTest, TheTasksAheadOfAllWorkersAreClaimedTogether) {
  join("w1");
  join("w2");
  const int first = start(), second = start();
  pass(100ms);
  succeed("w1", ref(first, 1), stages["w1"]);
  succeed("w2", ref(second, 1), stages["w2"]);
  start();
  pass(50ms);
  const int last = start();
  for (int i = 0; i < 4; ++i) world.submit();
  EXPECT_EQ(row(last + 1).task.status, Status::pending);
  EXPECT_EQ(world.scheduler().next_tick(), world.now + 25ms);
  pass(25ms);
  EXPECT_EQ(row(last + 1).task.status, Status::assigned);
  EXPECT_EQ(row(last + 2).task.status, Status::assigned);
}

TEST_F(SickWorkerTest, NoTaskWaitsBehindLongOnes) {
  stages["w1"].proof = 2s;
  EXPECT_EQ(row(begin_backlog() + 1).task.status, Status::pending);
}

TEST_F(SickWorkerTest, NoTaskWaitsAtAWorkerWithoutMemoryForIt) {
  EXPECT_EQ(row(begin_backlog({.key_memory_bytes = 5'000}) + 1).task.status, Status::pending);
}

TEST_F(SickWorkerTest, NoTaskWaitsOnAQuotaOfSlots) {
  world.allowances[TestWorld::Row().task.project].max_slots = 2;
  EXPECT_EQ(row(begin_backlog() + 1).task.status, Status::pending);
}

TEST_F(SickWorkerTest, TasksAheadDoNotKeepTheSlotFromAnotherProject) {
  const int first = begin_backlog();
  for (int i = 0; i < 5; ++i) world.submit();
  TestWorld::Row other{.key = "other"};
  other.task.project = {"other"};
  const int number = world.submit(other);
  pass(100ms);
  succeed("w1", ref(first, 1), stages["w1"]);
  pass(100ms);
  succeed("w1", ref(first + 1, 1), stages["w1"]);
  EXPECT_EQ(row(number).task.status, Status::assigned);
  EXPECT_EQ(row(first + 2).task.status, Status::pending);
}

TEST_F(SickWorkerTest, ATaskBehindAnUnexpectedlyLongOneIsRecalledForAnIdleWorker) {
  const int waiting = begin_backlog() + 1;
  join("w2", 3);
  world.sent();
  pass(1500ms);
  EXPECT_EQ(world.sent(), "recall t3#1 w1");
  std::erase(world.heartbeating[{"w1"}], ref(waiting, 1));
  world.tell(AttemptReturned{{"w1"}, ref(waiting, 1)});
  EXPECT_EQ(world.sent(), "assign t3#2 w2");
  EXPECT_FALSE(row(waiting).attempts.at(0).started_at.has_value());
}

TEST_F(SickWorkerTest, ATaskThatWaitsHasNotStartedAfterAReconnect) {
  const int first = begin_backlog();
  WorkerJoined hello = TestWorld::hello("w1");
  hello.running = {ref(first, 1), ref(first + 1, 1)};
  hello.queued = {ref(first + 1, 1)};
  world.tell(hello);
  EXPECT_EQ(row(first + 1).task.status, Status::assigned);
  EXPECT_EQ(row(first + 1).task.attempt.value, 1U);
}

}  // namespace
}  // namespace zkp::cluster::coordinator::scheduler::sick_workers_test
