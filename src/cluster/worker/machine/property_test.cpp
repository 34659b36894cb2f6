#include <array>
#include <rapidcheck.h>
#include <set>

#include <gtest/gtest.h>

#include "base/random.h"
#include "cluster/worker/machine/test_shell.h"

// Feeds the state machine random events, and checks what must hold after each of them. The state
// machine also checks its own invariants.
namespace zkp::cluster::worker::machine {
namespace {

constexpr std::array kFromLeader = {"assign",      "cancel",    "recall",
                                    "acknowledge", "reconnect", "restart"};

// Simulates a worker whose leader sends any message at any time.
class RandomScenario {
 public:
  // `seen` collects the combinations of a leader's message and an attempt's phase that occurred.
  RandomScenario(std::uint64_t seed, std::set<std::string>& seen) : random_(seed), seen_(seen) {}

  void step() {
    const AttemptRef ref = test_ref(static_cast<int>(1 + draw(5)));
    const CircuitId circuit{draw(2) == 0 ? "test/1" : "test/2"};
    switch (draw(15)) {
      case 0:
      case 1:
      case 2:
        note("assign", ref);
        shell_.assign(ref);
        break;
      case 3:
        note("cancel", ref);
        shell_.feed(Cancelled{ref});
        break;
      case 4:
        note("acknowledge", ref);
        results_.erase(ref);
        shell_.feed(Acknowledged{ref});
        break;
      case 5:
        note("reconnect", ref);
        shell_.feed(Disconnected{});
        reconnect();
        break;
      case 6:
        if (draw(4) != 0) break;
        note("restart", ref);
        shell_.restart();
        results_.clear();
        for (const auto& [stored, result] : shell_.disk) results_.insert(stored);
        reconnect();
        break;
      case 7:
        shell_.feed(SetupRequested{circuit});
        break;
      case 8:
        shell_.feed(SetupCancelled{circuit});
        break;
      case 9:
        if (shell_.setup) end_setup();
        break;
      case 10:
        shell_.now += std::chrono::milliseconds(draw(2000));
        shell_.feed(TimerFired{});
        break;
      case 13:
        note("recall", ref);
        shell_.feed(Recalled{ref});
        break;
      case 11:
      case 12:
        if (!shell_.in_slots.empty()) end_attempt();
        break;
      default:
        if (!shell_.disk_queue.empty()) shell_.advance_disk(draw(4) == 0);
    }
  }

  void check() {
    const auto hello = shell_.machine.hello({});
    RC_ASSERT(shell_.in_slots.size() <= kSlots);
    // The shell holds the inputs of exactly the attempts that are not over.
    RC_ASSERT(shell_.inputs == std::set<AttemptRef>(hello.running.begin(), hello.running.end()));
    // No result is lost.
    RC_ASSERT(results_ == std::set<AttemptRef>(hello.finished.begin(), hello.finished.end()));
  }

  // Ends all attempts and setups, and acknowledges every result.
  void finish() {
    while (shell_.setup) end_setup();
    while (!shell_.in_slots.empty()) end_attempt();
    for (const AttemptRef& ref : shell_.machine.hello({}).finished) shell_.feed(Acknowledged{ref});
    while (!shell_.disk_queue.empty()) shell_.advance_disk();
    RC_ASSERT(shell_.machine.is_idle());
    RC_ASSERT(shell_.inputs.empty());
    RC_ASSERT(shell_.disk.empty());
    RC_ASSERT(shell_.machine.hello({}).setups_running.empty());
  }

 private:
  std::size_t draw(std::size_t below) { return random_.next_u64() % below; }

  // Returns the attempt's phase as the shell sees it, without asking the state machine.
  [[nodiscard]] std::string phase_of(const AttemptRef& ref) const {
    if (shell_.stopped.contains(ref)) return "stopping";
    if (shell_.in_slots.contains(ref)) return "running";
    if (shell_.inputs.contains(ref)) return "queued";
    if (!results_.contains(ref)) return "unknown";
    for (const Effect& effect : shell_.disk_queue) {
      const auto* store = std::get_if<StoreResult>(&effect);
      if (store != nullptr && store->ref == ref) return "storing";
    }
    return "unacknowledged";
  }
  void note(const char* event, const AttemptRef& ref) {
    seen_.insert(std::string(event) + " " + phase_of(ref));
  }

  // Reconnects, and checks that every unacknowledged result is sent again.
  void reconnect() {
    shell_.sent.clear();
    const auto hello = shell_.machine.hello({});
    shell_.feed(Welcomed{{1}, std::chrono::milliseconds(20)});
    RC_ASSERT(shell_.sent.size() == hello.finished.size());
  }
  void end_attempt() {
    const AttemptRef ref =
        *std::next(shell_.in_slots.begin(), static_cast<int>(draw(shell_.in_slots.size())));
    const bool succeeds = draw(2) == 0;
    const bool has_result = succeeds || !shell_.stopped.contains(ref);
    if (has_result) results_.insert(ref);
    shell_.effects();
    shell_.end(ref, succeeds ? AttemptResult(Success{}) : AttemptResult(task::Failure{}));
    // The result is sent at once, whatever the disk does.
    const std::string sending = succeeds ? "send proof" : "send failure";
    RC_ASSERT(shell_.effects().starts_with(sending) == has_result);
  }
  void end_setup() {
    using Key = base::Result<KeyDigests>;
    shell_.end_setup(draw(2) == 0 ? Key(KeyDigests{}) : Key(base::Error{}));
  }

  static constexpr std::size_t kSlots = 2;
  TestShell shell_{.options = {.id = {"w1"}, .slots = kSlots}};
  base::SeededRandom random_;
  std::set<std::string>& seen_;
  std::set<AttemptRef> results_;  // The results that have not been acknowledged.
};

TEST(WorkerProperties, HoldWhateverTheLeaderSaysInWhicheverPhase) {
  std::set<std::string> seen;
  std::uint64_t seed = 0;  // The seeds are fixed, because rare events must occur in every run.
  const auto run_scenario = [&] {
    RandomScenario scenario(++seed, seen);
    for (int i = 0; i < 300; ++i) {
      scenario.step();
      scenario.check();
    }
    scenario.finish();
  };
  while (seed < 100) ASSERT_TRUE(rc::check(run_scenario));  // RC_PARAMS may ask for fewer cases.
  for (const char* event : kFromLeader) {
    for (const char* phase :
         {"unknown", "queued", "running", "stopping", "storing", "unacknowledged"}) {
      EXPECT_TRUE(seen.contains(std::string(event) + " " + phase)) << event << " " << phase;
    }
  }
}

}  // namespace
}  // namespace zkp::cluster::worker::machine
