#include <algorithm>
#include <string>

#include <gtest/gtest.h>

#include "cluster/coordinator/scheduler/test_world.h"

// Tests the scheduler with many workers and many tasks at once.
namespace zkp::cluster::coordinator::scheduler::fleet_test {
namespace {

using namespace std::chrono_literals;

template <class Call>
std::ptrdiff_t count_calls(const TestWorld& world) {
  return std::ranges::count_if(
      world.calls, [](const Effect& call) { return std::holds_alternative<Call>(call); });
}

// Carries out each call of the store unless it has the type Call.
template <class Call>
void settle_all_but(TestWorld& world) {
  for (std::size_t place = 0; place < world.calls.size();) {
    if (std::holds_alternative<Call>(world.calls[place])) {
      ++place;
    } else {
      world.answer(place);
    }
  }
}

void add_tasks(TestWorld& world, int count) {
  for (int number = 1; number <= count; ++number) {
    world.rows[TestWorld::id(number)].task.id = TestWorld::id(number);
  }
}

TEST(Fleet, ChangingWorkerNamesNeitherFillTheTableNorEvictAQuarantine) {
  TestWorld world({.max_workers = 4});
  world.take_over();
  world.tell(TestWorld::hello("liar"));
  const int task = world.submit();
  world.tell(AttemptSucceeded{{"liar"}, TestWorld::ref(task, 1), {.proof_json = "wrong"}});
  world.cancel(task);
  world.heartbeating.clear();
  world.pass(10s);

  for (int round = 0; round < 20; ++round) {
    const WorkerId drained{"drained-" + std::to_string(round)};
    const WorkerId killed{"killed-" + std::to_string(round)};
    for (const WorkerId& worker : {drained, killed}) {
      world.tell(TestWorld::hello(worker.value));
      ASSERT_TRUE(world.scheduler().hears(worker));
    }
    world.tell(WorkerDraining{drained});
    world.tell(WorkerLeft{drained});
    world.tell(WorkerLeft{killed});
    world.pass(8s);
  }
  const WorkerRecords records = world.scheduler().worker_records();
  ASSERT_EQ(records.size(), 1U);
  EXPECT_TRUE(records.at({"liar"}).quarantined);
}

TEST(Fleet, TheQueuesAreReadAgainWhenMostClaimsAreAnswered) {
  TestWorld world;
  world.take_over();
  add_tasks(world, 600);
  world.feed(TestWorld::hello("w1", 600));
  settle_all_but<Claim>(world);
  EXPECT_EQ(count_calls<Claim>(world), 256);
  world.settle();  // No time passes.
  EXPECT_EQ(world.scheduler().counters().tasks_assigned, 600U);
}

TEST(Fleet, ClaimsWithoutAnAnswerDelayOthersOnlyForAMoment) {
  TestWorld world;
  world.take_over();
  add_tasks(world, 300);
  world.feed(TestWorld::hello("w1", 300));
  settle_all_but<Claim>(world);
  world.now += 500ms;
  world.feed(Tick{});
  settle_all_but<Claim>(world);
  EXPECT_EQ(count_calls<Claim>(world), 300);
}

TEST(Fleet, WorkersGetNoTasksWhileTooManyProofsWaitForTheirVerdict) {
  TestWorld world;
  world.take_over();
  add_tasks(world, 1024);
  world.tell(TestWorld::hello("w1", 1024));
  for (const auto& [worker, refs] : std::exchange(world.heartbeating, {})) {
    for (const AttemptRef& ref : refs) world.feed(AttemptSucceeded{worker, ref, {}});
  }
  add_tasks(world, 1025);
  world.feed(TaskSubmitted{});
  settle_all_but<Verify>(world);
  EXPECT_EQ(world.scheduler().counters().tasks_assigned, 1024U);
  world.settle();
  EXPECT_EQ(world.scheduler().counters().tasks_assigned, 1025U);
}

TEST(Fleet, WithManyProjectsATaskMakesTheLeaderReadOnlyItsOwn) {
  TestWorld world;
  const auto submit_for = [&](const std::string& project) {
    TestWorld::Row row;
    row.task.project = {project};
    return world.submit(row);
  };
  world.take_over();
  for (int task = 0; task < 1200; ++task) submit_for("p" + std::to_string(task % 200));
  world.tell(TestWorld::hello("w1"));
  world.trace.clear();
  const int newcomer = submit_for("newcomer");
  while (!world.heartbeating[{"w1"}].empty()) {
    const AttemptRef ref = std::exchange(world.heartbeating[{"w1"}], {}).front();
    world.tell(AttemptSucceeded{{"w1"}, ref, {}});
    if (world.scheduler().counters().tasks_assigned == 201) {
      EXPECT_NE(world.rows.at(TestWorld::id(newcomer)).task.status, task::Status::pending);
    }
  }
  EXPECT_EQ(world.scheduler().counters().tasks_assigned, 1201U);
  const auto reads_all = [](const std::string& line) {
    return line.contains("read-queues") && !line.ends_with("of some projects");
  };
  EXPECT_EQ(std::ranges::count_if(world.trace, reads_all), 0);
}

TEST(Fleet, ATaskThatCompletesDuringAComparisonWithTheStoreIsNotReleased) {
  TestWorld world;
  world.take_over();
  world.tell(TestWorld::hello("w1"));
  const int number = world.submit();
  world.pass(9s);
  world.now += 1s;
  world.feed(Tick{});
  ASSERT_EQ(count_calls<ListInFlight>(world), 1);
  const task::Task listed = world.rows.at(TestWorld::id(number)).task;
  world.feed(AttemptSucceeded{{"w1"}, TestWorld::ref(number, 1), {}});
  settle_all_but<ListInFlight>(world);
  world.feed(InFlightListed{{listed}});
  EXPECT_EQ(count_calls<Requeue>(world), 0);
}

}  // namespace
}  // namespace zkp::cluster::coordinator::scheduler::fleet_test
