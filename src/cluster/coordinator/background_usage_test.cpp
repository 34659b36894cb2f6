#include "cluster/coordinator/background_usage.h"

#include <gtest/gtest.h>

#include "cluster/coordinator/test_cluster.h"

namespace zkp::cluster::coordinator::background_usage_test {
namespace {

TEST_F(CoordinatorTest, BackgroundWorkIsChargedOnlyToTheProjectThatUsesTheCircuit) {
  connection_.heal();
  const auto coordinator = lead();
  const WorkerPtr worker = join(*coordinator, hello("worker-1"));
  v1::WorkerEvent event;
  const auto report = [&](const char* project, const char* circuit, std::uint32_t ms) {
    v1::Heartbeat::BackgroundWork& work = *event.mutable_heartbeat()->add_background();
    work.set_project(project);
    work.set_circuit_id(circuit);
    work.set_cpu_ms(ms);
  };
  report("game", "shop:vote@1", 5);
  report("", "test/1", 6);
  report("shop", "shop:vote@1", 700);
  send_event(*coordinator, worker, event);

  const auto usage_of = [&](const char* project) {
    using namespace std::chrono;
    const sys_days first = 2000y / January / 1, last = 2200y / January / 1;
    return store_->accounts().usage({{project}, first, last}).value().rows;
  };
  ASSERT_TRUE(base::eventually([&] { return !usage_of("shop").empty(); }));
  EXPECT_EQ(usage_of("shop").at(0).second, store::Usage{.worker_ms = 700});
  EXPECT_TRUE(usage_of("game").empty());
}

TEST(BackgroundAllowanceTest, GrowsWithTheTimeOfTheConnection) {
  using namespace std::chrono_literals;
  const BackgroundAllowance::Clock::time_point start;
  BackgroundAllowance allowance(start);
  const auto accepted = [&](base::Duration passed) {
    v1::Heartbeat heartbeat;
    for (int i = 0; i < 64; ++i) heartbeat.add_background()->set_cpu_ms(60'000);
    allowance.limit(heartbeat, start + passed);
    base::Duration sum{0};
    for (const auto& work : heartbeat.background()) sum += base::Duration(work.cpu_ms());
    return sum;
  };
  EXPECT_EQ(accepted(0s), 10min);
  EXPECT_EQ(accepted(2s), 4s);
  EXPECT_EQ(accepted(3min), 6min - 4s);
}

}  // namespace
}  // namespace zkp::cluster::coordinator::background_usage_test
