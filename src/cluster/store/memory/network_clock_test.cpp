#include "cluster/store/network_clock.h"

#include <gtest/gtest.h>

#include "cluster/store/memory/memory_store.h"

namespace zkp::cluster::store::network_clock_test {
namespace {

using namespace std::chrono_literals;
using std::chrono::days;

constexpr base::Time kStart{days(20'000)};
constexpr base::Duration kRetention = days(30);
constexpr Term kTerm{1};

struct WrongClock final : base::Clock {
  explicit WrongClock(const base::Duration& since_start) : passed(since_start) {}
  [[nodiscard]] base::Time now() const override { return kStart + passed + ahead; }

  const base::Duration& passed;
  base::Duration ahead{0};
};

// A database, a leader and a gateway on three machines. The parameter is the size of a jump.
class NetworkClockTest : public testing::TestWithParam<base::Duration> {
 protected:
  NetworkClockTest() { run_for(10s); }

  std::unique_ptr<NetworkClock> start_on(const WrongClock& machine) {
    auto clock = std::make_unique<NetworkClock>(
        store_->clock(),
        NetworkClock::Machine{.monotonic = [this] { return NetworkClock::Moment(passed_); },
                              .system = [&machine] { return machine.now(); }});
    EXPECT_TRUE(clock->read().ok());
    return clock;
  }
  // Returns the largest error that either program has had.
  base::Duration run_for(base::Duration time) {
    base::Duration error{0};
    for (const base::Duration end = passed_ + time; passed_ < end;) {
      passed_ += 1s;
      EXPECT_TRUE(gateway_->read().ok() && leader_->read().ok() && leader_->mark(kTerm).ok());
      for (const auto* clock : {gateway_.get(), leader_.get()}) {
        error = std::max(error, std::chrono::abs(clock->now() - kStart - passed_));
      }
    }
    return error;
  }
  void set_all(base::Duration ahead) {
    database_.ahead = leaders_machine_.ahead = gateways_machine_.ahead = ahead;
  }
  // Returns the time before which finished tasks are deleted.
  base::Time deleted_before() {
    return subtract_running_time(store_->clock().read()->mark->time, kRetention,
                                 store_->clock().gaps().value());
  }

  base::Duration passed_{0};
  WrongClock database_{passed_}, leaders_machine_{passed_}, gateways_machine_{passed_};
  std::unique_ptr<Store> store_ = make_memory_store({.clock = &database_});
  std::unique_ptr<NetworkClock> leader_ = start_on(leaders_machine_);
  std::unique_ptr<NetworkClock> gateway_ = start_on(gateways_machine_);
};

TEST_P(NetworkClockTest, OneWrongClockChangesNothingHoweverLongItIsWrong) {
  for (WrongClock* wrong : {&database_, &leaders_machine_, &gateways_machine_}) {
    wrong->ahead = GetParam();
    EXPECT_EQ(run_for(6min), 0ms);
    gateway_ = start_on(gateways_machine_);
    leader_ = start_on(leaders_machine_);
    EXPECT_EQ(run_for(10s), 0ms);
    wrong->ahead = 0ms;
    EXPECT_EQ(run_for(10s), 0ms);
  }
  EXPECT_TRUE(store_->clock().gaps()->empty());
}

TEST_P(NetworkClockTest, ProgramsThatStartTogetherOutvoteOneWrongClock) {
  for (WrongClock* wrong : {&database_, &leaders_machine_, &gateways_machine_}) {
    passed_ += 20s;
    wrong->ahead = GetParam();
    gateway_ = start_on(gateways_machine_);
    leader_ = start_on(leaders_machine_);
    EXPECT_EQ(run_for(10s), 0ms);
    wrong->ahead = 0ms;
    run_for(2s);
  }
}

TEST_P(NetworkClockTest, AJumpOfAllClocksIsFollowedLateAndAgesNoTask) {
  const base::Time ended_before_jump = leader_->now();
  set_all(GetParam());
  EXPECT_EQ(run_for(4min), 0ms);
  run_for(2min);
  EXPECT_EQ(gateway_->now(), database_.now());
  EXPECT_EQ(leader_->now(), database_.now());
  EXPECT_LT(deleted_before(), ended_before_jump - kRetention + 7min);

  const base::Time ended_in_wrong_time = leader_->now();
  set_all(0ms);
  run_for(6min);
  EXPECT_EQ(run_for(10s), 0ms);
  EXPECT_LT(deleted_before(),
            std::min(ended_before_jump, ended_in_wrong_time) - kRetention + 14min);
}

TEST_P(NetworkClockTest, AStartWithAllClocksWrongAgesNoTask) {
  const base::Time ended = leader_->now();
  set_all(GetParam());
  leader_ = start_on(leaders_machine_);
  run_for(10s);
  EXPECT_LT(deleted_before(), ended - kRetention + 20s);
}

TEST_P(NetworkClockTest, FollowsTheDriftOfTheDatabase) {
  for (int step = 0; step < 100; ++step) {
    database_.ahead += GetParam() > 0ms ? 200ms : -200ms;
    run_for(1s);
  }
  EXPECT_EQ(gateway_->now(), database_.now());
  EXPECT_EQ(store_->clock().read()->mark->steady_since, base::Time());
}

INSTANTIATE_TEST_SUITE_P(Jumps, NetworkClockTest,
                         testing::Values(1min, -1min, 1h, -1h, days(365), -days(365)));

TEST(RunningTime, LeavesOutTheGaps) {
  const std::vector<ClockGap> gaps{{kStart + 10h, kStart + 20h}, {kStart + 21h, kStart + 30h}};
  EXPECT_EQ(subtract_running_time(kStart + 32h, 2h, gaps), kStart + 30h);
  EXPECT_EQ(subtract_running_time(kStart + 32h, 150min, gaps), kStart + 20h + 30min);
  EXPECT_EQ(subtract_running_time(kStart + 32h, 4h, gaps), kStart + 9h);
  EXPECT_EQ(subtract_running_time(kStart + 15h, 1h, gaps), kStart + 9h);
}

}  // namespace
}  // namespace zkp::cluster::store::network_clock_test
