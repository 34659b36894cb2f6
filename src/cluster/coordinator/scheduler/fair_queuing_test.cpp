#include <gtest/gtest.h>

#include "cluster/coordinator/scheduler/test_world.h"

namespace zkp::cluster::coordinator::scheduler {
namespace {

using namespace std::chrono_literals;

// Simulates projects that always have tasks, and workers that finish each task after its cost.
class BusyProjects {
 public:
  struct Project {
    base::Duration cost;
    task::Allowance allowance = {};
    std::uint64_t memory_bytes = 0;
  };
  struct Use {
    double slot_ms = 0;
    std::size_t max_slots = 0;
    base::Duration longest_pause{0};  // The longest time between two starts.
    base::Time started_at{};
  };

  explicit BusyProjects(const std::vector<WorkerJoined>& workers) {
    world.take_over();
    for (const WorkerJoined& worker : workers) {
      world.tell(worker);
      world.heartbeating[worker.worker];
      slots_ += worker.slots;
    }
  }
  void add(const std::string& name, const Project& project) {
    projects_[name] = project;
    world.allowances[{name}] = project.allowance;
    for (std::size_t i = 0; i < slots_ + 5; ++i) submit(name);
  }
  std::map<std::string, Use> run(base::Duration duration) {
    std::map<std::string, Use> uses;
    for (const auto& [name, project] : projects_) uses[name].started_at = world.now;
    for (const base::Time end = world.now + duration; world.now < end;) step(uses);
    return uses;
  }

  TestWorld world{{.heartbeat = 1h, .poll = 1min, .compare = 1h}};

 private:
  void submit(const std::string& name) {
    TestWorld::Row row{.key_memory_bytes = projects_.at(name).memory_bytes};
    row.task.project = {name};
    world.submit(row);
  }
  // Advances the time until the next task ends.
  void step(std::map<std::string, Use>& uses) {
    std::map<std::string, std::size_t> slots;
    std::pair<base::Time, TaskId> next{base::Time::max(), {}};
    for (const auto& [id, row] : world.rows) {
      if (!task::is_in_flight(row.task)) continue;
      const std::string& name = row.task.project.value;
      slots[name] += 1;
      uses[name].started_at = std::max(uses[name].started_at, *row.task.assigned_at);
      next = std::min(next, {*row.task.assigned_at + projects_.at(name).cost, id});
    }
    for (auto& [name, use] : uses) {
      use.slot_ms +=
          static_cast<double>(slots[name]) * static_cast<double>((next.first - world.now).count());
      use.max_slots = std::max(use.max_slots, slots[name]);
      use.longest_pause = std::max(use.longest_pause, next.first - use.started_at);
    }
    world.now = next.first;
    const task::Task task = world.rows.at(next.second).task;
    world.tell(AttemptSucceeded{task.worker, latest_attempt(task), {}});
    world.rows.erase(task.id);
    submit(task.project.value);
  }

  std::map<std::string, Project> projects_;
  std::size_t slots_ = 0;
};

TEST(FairQueuing, SlotTimeFollowsTheWeightsWhateverTasksCost) {
  base::SeededRandom random(1);
  for (int round = 0; round < 4; ++round) {
    const std::size_t slots = 1 + random.next_u64() % 6;
    const std::uint64_t quick = 1 + random.next_u64() % 4, slow = 1 + random.next_u64() % 4;
    BusyProjects busy({TestWorld::hello("w1", slots)});
    busy.add("slow", {.cost = 3s, .allowance = {slow}});
    busy.add("quick", {.cost = 150ms, .allowance = {quick}});
    auto uses = busy.run(4min);
    const double ratio = uses["quick"].slot_ms / uses["slow"].slot_ms;
    EXPECT_NEAR(ratio * static_cast<double>(slow) / static_cast<double>(quick), 1, 0.1)
        << slots << " slots, weights " << quick << " and " << slow;
  }
}

TEST(FairQueuing, ANewProjectGetsTheNextSlotAndTheOldOneGoesOn) {
  BusyProjects busy({TestWorld::hello("w1")});
  busy.add("batch", {.cost = 1s, .allowance = {100}});
  busy.run(1min);
  busy.add("shop", {.cost = 1s});
  EXPECT_EQ(busy.run(2s)["shop"].slot_ms, 1000);
  EXPECT_LE(busy.run(1min)["batch"].longest_pause, 2s);
}

TEST(FairQueuing, PriorityCountsOnlyWithinAProject) {
  TestWorld world;
  world.take_over();
  for (const auto& [project, priority] : {std::pair("a", 8), {"a", 9}, {"a", 9}, {"b", 0}}) {
    TestWorld::Row row;
    row.task.project = {project};
    row.task.priority = priority;
    world.submit(row);
  }
  world.tell(TestWorld::hello("w1", 2));
  EXPECT_EQ(world.sent(), "assign t2#1 w1; assign t4#1 w1");
}

TEST(FairQueuing, ASlotLimitHoldsAndEarnsNoCredit) {
  BusyProjects busy({TestWorld::hello("w1", 6)});
  busy.add("batch", {.cost = 1s, .allowance = {.max_slots = 1}});
  EXPECT_EQ(busy.run(10s)["batch"].max_slots, 1U) << "also beside idle slots";
  busy.add("shop", {.cost = 1s});
  EXPECT_EQ(busy.run(2min)["batch"].max_slots, 1U);
  busy.world.allowances[{"batch"}] = {};
  EXPECT_LE(busy.run(1min)["shop"].longest_pause, 2s);
}

TEST(FairQueuing, ProjectsThatNeedTheLargeWorkerUseItByTheirWeights) {
  BusyProjects busy({TestWorld::hello("large", 1, 8'000), TestWorld::hello("small", 4, 1'000)});
  busy.add("light", {.cost = 700ms});
  busy.add("one", {.cost = 3s, .allowance = {1}, .memory_bytes = 5'000});
  busy.add("three", {.cost = 1s, .allowance = {3}, .memory_bytes = 5'000});
  auto uses = busy.run(5min);
  EXPECT_NEAR(uses["three"].slot_ms / uses["one"].slot_ms, 3, 0.3);
}

TEST(FairQueuing, LongTasksDoNotTakeAllSlotsFromShortOnes) {
  BusyProjects busy({TestWorld::hello("w1", 8)});
  busy.add("shop", {.cost = 500ms});
  busy.run(5s);
  busy.add("batch", {.cost = 1min});
  EXPECT_LE(busy.run(4min)["shop"].longest_pause, 1s);
}

}  // namespace
}  // namespace zkp::cluster::coordinator::scheduler
