#include <algorithm>
#include <rapidcheck.h>
#include <set>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "cluster/coordinator/scheduler/test_world.h"

// Feeds the scheduler random events, and answers in random order. It checks its own invariants.
namespace zkp::cluster::coordinator::scheduler {
namespace {

using task::FailureCode;

// A world in which a few workers send arbitrary events at any time.
class RandomScenario {
 public:
  explicit RandomScenario(std::uint64_t seed)
      : world_({.max_workers = 3, .max_input_bytes = 100, .seed = seed}), random_(seed) {
    world_.take_over();
  }

  void step() {
    switch (draw(14)) {
      case 0:
        if (world_.rows.size() < 12) world_.submit(row());
        break;
      case 1:
        if (!world_.rows.empty()) cancel(any_task());
        break;
      case 2:
        join(any_worker());
        break;
      case 3:
        leave(any_worker());
        break;
      case 4:
        if (const WorkerId worker = any_worker(); connected_.contains(worker)) {
          feed(WorkerDraining{worker});
        }
        break;
      case 5:
        world_.commit_late();
        break;
      case 6:
      case 7:
        world_.commit_late();  // Late calls are committed before a lease has passed.
        world_.now += base::Duration(draw(3) == 0 ? draw(9000) : draw(400));
        feed(Tick{});
        break;
      case 8:
      case 9:
        report(any_worker());
        break;
      default:
        if (!world_.calls.empty()) answer(draw(world_.calls.size()));
    }
  }

  // Disconnects all workers and answers all calls. No attempt may stay in flight afterwards.
  void disconnect_all() {
    world_.commit_late();
    for (const WorkerId& worker : std::set(connected_)) leave(worker);
    world_.heartbeating.clear();
    world_.settle();
    world_.pass(std::chrono::seconds(40));
  }

  void check() {
    std::set<AttemptRef> seen;
    for (const auto& [worker, refs] : world_.heartbeating) {
      for (const AttemptRef& ref : refs) RC_ASSERT(seen.insert(ref).second);
    }
    for (const WorkerView& worker : world_.scheduler().workers()) {
      RC_ASSERT(worker.used <= worker.slots);
    }
    RC_ASSERT(world_.scheduler().workers().size() <= 3U);
    RC_ASSERT(world_.scheduler().next_tick() <= world_.now + std::chrono::seconds(1));
    count_outstanding();
  }

  void check_nothing_in_flight() {
    for (const auto& [task, row] : world_.rows) {
      RC_ASSERT(row.task.status != task::Status::assigned);
      RC_ASSERT(row.task.status != task::Status::running);
    }
    RC_ASSERT(world_.scheduler().in_flight_count() == 0U);
    RC_ASSERT(world_.calls.empty());
  }

  // Lets one reliable worker finish all remaining tasks.
  void finish() {
    const WorkerId worker{"w9"};
    feed(TestWorld::hello(worker.value, kSlots, 100'000));
    for (int round = 0; round < 60; ++round) {
      world_.pass(std::chrono::seconds(1));
      for (auto& [circuit, problem] : world_.wanted) problem = "";
      for (const auto& [circuit, problem] : std::map(world_.wanted)) {
        world_.tell(SetupSucceeded{worker, circuit, "r1cs", "zkey"});
      }
      for (const AttemptRef& ref : std::exchange(world_.heartbeating[worker], {})) {
        world_.tell(AttemptSucceeded{worker, ref, {.proof_json = "good"}});
      }
    }
  }
  void check_finished() {
    for (const auto& [task, row] : world_.rows) RC_ASSERT(task::is_terminal(row.task.status));
  }

  const std::vector<std::string>& trace() const { return world_.trace; }

 private:
  std::size_t draw(std::size_t bound) {
    return static_cast<std::size_t>(random_.next_u64() % bound);
  }
  WorkerId any_worker() { return {fmt::format("w{}", draw(4) + 1)}; }
  int any_task() { return static_cast<int>(draw(world_.rows.size())) + 1; }
  TestWorld::Row row() {
    TestWorld::Row row;
    row.key = fmt::format("key{}", draw(3));
    row.task.project = {fmt::format("p{}", draw(3))};
    world_.allowances[row.task.project] = {.weight = 1 + draw(3), .max_slots = draw(3)};
    row.key_memory_bytes = draw(3) * 4'000;
    row.task.input_bytes = draw(3) * 50;
    if (draw(3) == 0) row.task.deadline_at = world_.now + std::chrono::seconds(draw(20));
    if (draw(4) == 0) {
      row.task.statement.circuit = statement::Shape{fmt::format("c{}", draw(2)), {1}};
      world_.wanted[row.task.statement.circuit] = draw(2) == 0 ? "" : "bad key";
    }
    return row;
  }

  // Cancels a task, and sometimes loses the notification.
  void cancel(int number) {
    if (draw(3) != 0) {
      world_.cancel(number);
    } else {
      task::cancel(world_.rows.at(TestWorld::id(number)), world_.now);
    }
  }
  void feed(Event event) {
    world_.feed(std::move(event));
    note_disconnects();
  }
  void answer(std::size_t place) {
    constexpr std::array kFaults = {TestWorld::Fault::refused, TestWorld::Fault::answer_lost,
                                    TestWorld::Fault::late};
    if (draw(5) == 0) world_.fault = kFaults[draw(kFaults.size())];
    world_.answer(place);
    note_disconnects();
  }
  void note_disconnects() {
    for (; read_ < world_.trace.size(); ++read_) {
      const std::string& line = world_.trace[read_];
      if (line.starts_with("disconnect ")) connected_.erase({line.substr(11, 2)});
    }
  }

  // Connects a worker with some of its attempts, and sometimes with one that it never had.
  void join(const WorkerId& worker) {
    WorkerJoined hello = TestWorld::hello(worker.value, kSlots, 4'000 + 4'000 * draw(2));
    std::vector<AttemptRef>& attempts = world_.heartbeating[worker];
    std::erase_if(attempts, [&](const AttemptRef&) { return draw(3) == 0; });
    hello.running = attempts;
    if (draw(3) == 0) hello.queued = attempts;
    hello.setups_running = {{"c1/1"}};
    if (draw(5) == 0) hello.running.push_back(TestWorld::ref(1, 1 + draw(3)));
    connected_.insert(worker);
    feed(std::move(hello));
  }
  void leave(const WorkerId& worker) {
    if (connected_.erase(worker) != 0) feed(WorkerLeft{worker});
  }

  void report(const WorkerId& worker) {
    if (!connected_.contains(worker)) return;
    std::vector<AttemptRef>& attempts = world_.heartbeating[worker];
    if (attempts.empty() || draw(4) == 0) {
      Heartbeat beat{.worker = worker, .setups = {{"c0/1"}}};
      for (const AttemptRef& ref : attempts) {
        beat.progress.push_back({ref, 0.1});
        if (draw(3) == 0) beat.idle[ref] = base::Duration(draw(20'000));
      }
      if (draw(4) == 0) beat.progress.push_back({TestWorld::ref(1, 1), 0.1});
      if (draw(8) == 0) beat.setup_idle = beat.disk_delay = base::Duration(draw(20'000));
      feed(std::move(beat));
      feed(SetupSucceeded{worker, {"c0/1"}, "r1cs", "zkey"});
      return;
    }
    const AttemptRef ref = attempts[draw(attempts.size())];
    const std::size_t action = draw(7);
    if (action < 2) {
      feed(AttemptStarted{worker, ref});
      return;
    }
    std::erase(attempts, ref);
    if (action == 2) {
      constexpr std::array kCodes = {FailureCode::internal, FailureCode::out_of_memory,
                                     FailureCode::unsatisfied, FailureCode::declined};
      feed(AttemptFailed{worker, ref, {kCodes[draw(kCodes.size())], "it broke"}});
    } else if (action == 3) {
      feed(AttemptReturned{worker, ref});
    } else {
      const task::Stages stages{.proof = base::Duration(draw(1000))};
      feed(AttemptSucceeded{worker, ref, {.proof_json = draw(12) == 0 ? "wrong" : "good"}, stages});
    }
  }

  // Checks that at most one read and one survey are outstanding, and that no attempt is sent twice.
  void count_outstanding() {
    const auto count = [&](auto matches) { return std::ranges::count_if(world_.calls, matches); };
    RC_ASSERT(count([](const Effect& e) { return std::holds_alternative<ReadQueues>(e); }) <= 1);
    RC_ASSERT(count([](const Effect& e) { return std::holds_alternative<Survey>(e); }) <= 1);
    for (; checked_ < world_.trace.size(); ++checked_) {
      const std::string& line = world_.trace[checked_];
      if (!line.starts_with("assign ")) continue;
      RC_ASSERT(assigned_.insert(line.substr(7, line.rfind(' ') - 7)).second);
    }
  }

  static constexpr std::size_t kSlots = 2;
  TestWorld world_;
  base::SeededRandom random_;
  std::set<WorkerId> connected_;
  std::set<std::string> assigned_;  // An element looks like "t1#2".
  std::size_t read_ = 0, checked_ = 0;
};

TEST(SchedulerProperties, InvariantsHoldForRandomEvents) {
  EXPECT_TRUE(rc::check([](std::uint64_t seed) {
    RandomScenario scenario(seed);
    for (int i = 0; i < 400; ++i) {
      scenario.step();
      scenario.check();
    }
    scenario.disconnect_all();
    scenario.check_nothing_in_flight();
    scenario.finish();
    scenario.check_finished();
  }));
}

TEST(SchedulerProperties, TheSameEventsGiveTheSameEffects) {
  EXPECT_TRUE(rc::check([](std::uint64_t seed) {
    RandomScenario first(seed), second(seed);
    for (int i = 0; i < 200; ++i) {
      first.step();
      second.step();
    }
    RC_ASSERT(first.trace() == second.trace());
    RC_ASSERT(!first.trace().empty());
  }));
}

}  // namespace
}  // namespace zkp::cluster::coordinator::scheduler
