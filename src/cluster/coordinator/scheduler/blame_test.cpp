#include <algorithm>

#include <gmock/gmock.h>

#include "cluster/coordinator/scheduler/test_world.h"

// Tests whom the scheduler blames when workers crash or fail: the worker, or the task.
namespace zkp::cluster::coordinator::scheduler::blame_test {
namespace {

using namespace std::chrono_literals;
using task::Status;
using testing::HasSubstr;

class BlameTest : public testing::Test {
 protected:
  BlameTest() { world.take_over(); }

  // Starts a new process of the worker, whether or not one was running.
  void start_process(const std::string& worker, std::size_t slots = 1) {
    WorkerJoined hello = TestWorld::hello(worker, slots);
    hello.process_id = std::to_string(++processes);
    world.heartbeating[{worker}].clear();
    world.tell(hello);
  }
  // Returns the task with which the new worker is busy until the test ends it.
  int join_busy(const std::string& worker) {
    start_process(worker);
    const int number = world.submit();
    world.tell(AttemptStarted{{worker}, latest_attempt(task(number))});
    return number;
  }
  const task::Task& task(int number) { return world.rows.at(TestWorld::id(number)).task; }
  WorkerView view(const std::string& worker) {
    const std::vector<WorkerView> views = world.scheduler().workers();
    return *std::ranges::find(views, WorkerId{worker}, &WorkerView::id);
  }
  // Lets the worker that has the task crash with it and restart. Returns that worker.
  std::string crash_with(int number) {
    const std::string worker = task(number).worker.value;
    EXPECT_EQ(task(number).status, Status::assigned);
    world.tell(AttemptStarted{{worker}, latest_attempt(task(number))});
    world.tell(WorkerLeft{{worker}});
    start_process(worker);
    world.pass(3s);
    return worker;
  }
  void fail_inside(int number) {
    ASSERT_EQ(task(number).status, Status::assigned);
    const AttemptRef attempt = latest_attempt(task(number));
    std::erase(world.heartbeating[task(number).worker], attempt);
    world.tell(AttemptFailed{task(number).worker, attempt, {task::FailureCode::internal, "ill"}});
    world.pass(3s);
  }
  // Returns the worker that has proved the task.
  std::string prove(int number) {
    const WorkerId worker = task(number).worker;
    const AttemptRef attempt = latest_attempt(task(number));
    std::erase(world.heartbeating[worker], attempt);
    world.tell(AttemptSucceeded{worker, attempt, {.proof_json = "good"}});
    EXPECT_EQ(task(number).status, Status::completed);
    return worker.value;
  }

  TestWorld world;
  int processes = 0;
};

TEST_F(BlameTest, ATaskWaitsForABusyWorkerInsteadOfCrashingWithTheSameOne) {
  const int long_task = join_busy("w2");
  start_process("w1");
  const int good = world.submit();
  EXPECT_EQ(crash_with(good), "w1");
  EXPECT_EQ(view("w1").condition, Condition::healthy) << "one crash can happen to any machine";
  EXPECT_EQ(crash_with(good), "w1");
  EXPECT_EQ(view("w1").condition, Condition::unreliable);
  EXPECT_EQ(view("w1").faults, 2U);
  world.pass(20min);
  EXPECT_EQ(task(good).status, Status::pending);
  prove(long_task);
  EXPECT_EQ(prove(good), "w2");
}

TEST_F(BlameTest, ANewLeaderKnowsAWorkersFaults) {
  for (int i = 0; i < 3; ++i) start_process("w1");
  for (int i = 0; i < 2; ++i) start_process("w2");
  TestWorld next;
  next.tell(TookOver{.workers = world.scheduler().worker_records()});
  for (const char* worker : {"w1", "w2"}) next.tell(TestWorld::hello(worker));
  const std::vector<WorkerView> views = next.scheduler().workers();
  EXPECT_EQ(std::pair(views.at(0).condition, views.at(0).faults),
            std::pair(Condition::unreliable, 2UL));
  EXPECT_EQ(std::pair(views.at(1).condition, views.at(1).faults),
            std::pair(Condition::healthy, 1UL));
  const int good = next.submit();
  EXPECT_EQ(next.rows.at(TestWorld::id(good)).task.worker.value, "w2");
}

TEST_F(BlameTest, ANewLeaderDoesNotCountTheAbsenceOfAnUnreliableWorkerAgain) {
  TestWorld next;
  next.tell(TookOver{.workers = {{{"w1"}, {.faults = 2}}}});
  next.pass(1min);
  EXPECT_EQ(next.scheduler().workers().at(0).health, Health::dead);
  EXPECT_EQ(next.scheduler().workers().at(0).faults, 2U);
}

TEST_F(BlameTest, ANewLeaderKnowsWhereATaskWasLost) {
  TestWorld::Row lost;
  lost.task.losses = task::kMaxLosses - 1;
  lost.task.failed_on = {{"w1"}};
  const int long_task = join_busy("w2");
  start_process("w1");
  const int good = world.submit(lost);
  EXPECT_EQ(task(good).status, Status::pending);
  prove(long_task);
  EXPECT_EQ(prove(good), "w2");
}

TEST_F(BlameTest, TheFourthLossOnOneWorkerIsNoFailureIfAnotherHasJoined) {
  start_process("w1");
  const int good = world.submit();
  for (int i = 1; i < task::kMaxLosses; ++i) crash_with(good);
  start_process("w2");
  EXPECT_EQ(crash_with(good), "w1");
  EXPECT_EQ(prove(good), "w2");
}

TEST_F(BlameTest, ATaskWaitsForAWorkerThatRestartsButNotForEver) {
  const auto leave = [&] {
    world.heartbeating.erase({"w2"});
    world.tell(WorkerDraining{{"w2"}});
    world.tell(WorkerLeft{{"w2"}});
  };
  start_process("w1");
  start_process("w2");
  for (const bool returns : {true, false}) {
    leave();
    const int number = world.submit();
    for (int i = 0; i < task::kLossesBeforeIsolation; ++i) crash_with(number);
    world.pass(4min);
    EXPECT_EQ(task(number).status, Status::pending);
    if (returns) start_process("w2");
    world.pass(1min);
    EXPECT_EQ(prove(number), returns ? "w2" : "w1");
  }
}

TEST_F(BlameTest, WithoutAnotherWorkerTheErrorNamesBothCauses) {
  start_process("w1");
  start_process("small");
  world.tell(TestWorld::hello("small", 1, 10));
  const int number = world.submit({.key_memory_bytes = 100});
  for (int i = 0; i < task::kMaxLosses; ++i) crash_with(number);
  ASSERT_EQ(task(number).status, Status::failed);
  EXPECT_THAT(task(number).failure->message, HasSubstr("w1 was lost 4 times"));
  EXPECT_EQ(view("w1").condition, Condition::unreliable);
}

TEST_F(BlameTest, ATaskThatKillsWorkersFailsAndTheirFaultsAreForgotten) {
  for (const std::vector<std::string>& workers :
       {std::vector<std::string>{"w1", "w2"}, {"w3", "w4", "w5", "w6"}}) {
    for (const std::string& worker : workers) start_process(worker);
    const int killer = world.submit();
    std::set<std::string> killed;
    for (int i = 0; i < task::kMaxLosses; ++i) killed.insert(crash_with(killer));
    ASSERT_EQ(task(killer).status, Status::failed);
    EXPECT_EQ(killed.size(), workers.size());
    for (const std::string& worker : killed) {
      EXPECT_THAT(task(killer).failure->message, HasSubstr(worker));
      EXPECT_EQ(view(worker).faults, 0U);
    }
  }
}

TEST_F(BlameTest, TasksThatWaitForAnotherWorkerHoldUpNoOthers) {
  join_busy("w2");
  start_process("w1");
  TestWorld::Row lost;
  lost.task.losses = task::kLossesBeforeIsolation;
  lost.task.failed_on = {{"w1"}};
  for (int i = 0; i < 10; ++i) world.submit(lost);
  EXPECT_EQ(prove(world.submit()), "w1");
}

TEST_F(BlameTest, AWorkerThatFreezesRestsLongerEachTimeAndRecoversWithAProof) {
  join_busy("w2");
  for (const base::Duration rest : {0s, 30s, 60s}) {
    start_process("w1");
    world.heartbeating.erase({"w1"});
    world.pass(8s);
    start_process("w1");
    const int number = world.submit();
    if (rest > 0s) {
      world.pass(rest - 5s);
      EXPECT_EQ(task(number).status, Status::pending);
      world.pass(10s);
      EXPECT_EQ(view("w1").condition, Condition::unreliable);
    }
    EXPECT_EQ(prove(number), "w1");
    EXPECT_EQ(view("w1").condition, Condition::healthy);
    world.tell(WorkerDraining{{"w1"}});
    world.tell(WorkerLeft{{"w1"}});
  }
  EXPECT_EQ(view("w1").faults, 3U) << "it is no fault to drain and restart";
}

TEST_F(BlameTest, MostWorkersNeverRestAtOnce) {
  join_busy("w3");
  for (int i = 0; i < 6; ++i) {
    for (const char* worker : {"w1", "w2"}) start_process(worker);
  }
  const int number = world.submit();
  world.pass(35s);
  EXPECT_EQ(task(number).status, Status::assigned);
}

TEST_F(BlameTest, ASetupWaitsForABusyWorkerInsteadOfCrashingWithTheSameOne) {
  start_process("w2");
  TestWorld::Row alone;
  alone.task.losses = task::kLossesBeforeIsolation;
  const int long_task = world.submit(alone);
  start_process("w1");
  world.wanted[{"test/1"}] = "";
  world.pass(3s);
  ASSERT_THAT(world.sent(), HasSubstr("setup test/1 w1"));
  start_process("w1");
  world.pass(1min);
  EXPECT_EQ(world.sent(), "");
  prove(long_task);
  world.pass(7s);
  EXPECT_THAT(world.sent(), HasSubstr("setup test/1 w2"));
}

TEST_F(BlameTest, FaultsEndWithTimeOrByCommand) {
  for (const char* worker : {"w1", "w1", "w1", "w2", "w2", "w2"}) start_process(worker);
  world.tell(ReleaseRequested{{"w2"}});
  EXPECT_EQ(view("w1").condition, Condition::unreliable);
  EXPECT_EQ(view("w2").condition, Condition::healthy);
  world.pass(16min);
  EXPECT_EQ(view("w1").condition, Condition::healthy);
}

TEST_F(BlameTest, AConnectionThatKeepsBreakingIsAFault) {
  const auto reconnect = [&](int times, base::Duration pause) {
    for (int i = 0; i < times; ++i) {
      world.tell(WorkerLeft{{"w1"}});
      world.tell(TestWorld::hello("w1"));
      world.heartbeating[{"w1"}];
      world.pass(pause);
    }
  };
  reconnect(10, 40s);
  EXPECT_EQ(view("w1").faults, 0U);
  reconnect(6, 5s);
  EXPECT_EQ(view("w1").condition, Condition::unreliable);
}

TEST_F(BlameTest, AWorkerThatFailsEveryTaskGetsNoLastAttempt) {
  const int long_task = join_busy("w2");
  start_process("w1");
  const int first = world.submit();
  fail_inside(first);
  fail_inside(first);
  TestWorld::Row twice;
  twice.task.max_attempts = 2;
  const int second = world.submit(twice);
  fail_inside(second);
  EXPECT_EQ(view("w1").condition, Condition::healthy) << "the tasks may be the cause";
  prove(long_task);
  EXPECT_EQ(prove(first), "w2");
  EXPECT_EQ(prove(second), "w2");
  EXPECT_EQ(view("w1").condition, Condition::unreliable);
}

}  // namespace
}  // namespace zkp::cluster::coordinator::scheduler::blame_test
