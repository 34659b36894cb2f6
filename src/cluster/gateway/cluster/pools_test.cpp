#include "cluster/gateway/cluster/pools.h"

#include <map>
#include <random>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cluster/task/queue.h"

namespace zkp::cluster::gateway {
namespace {

using store::Backlog;
using testing::ElementsAre;
using testing::Pair;

constexpr std::uint64_t kMebibyte = 1 << 20;
constexpr const char* kTwoPools = "large=32768,small=4096";

// Returns the values of a metric by pool. A metric without labels has the empty name.
std::map<std::string, double> values_of(std::string_view name, std::string_view pools,
                                        const std::vector<Backlog>& backlog) {
  status::Metrics metrics;
  Pools::parse(pools).value().add_metrics(backlog, metrics);
  std::map<std::string, double> values;
  for (const auto& family : metrics.families()) {
    if (family.name != name) continue;
    for (const auto& metric : family.metric) {
      values[metric.label.empty() ? "" : metric.label[0].value] = metric.gauge.value;
    }
  }
  return values;
}

// Returns the one pool that has demand for a task of this size, or "none".
std::string woken_by(std::uint64_t memory_bytes, std::string_view pools = kTwoPools) {
  std::string woken;
  for (const auto& [pool, seconds] :
       values_of("zkp_pool_demand_seconds", pools, {{memory_bytes, 1, 5}})) {
    if (seconds > 0) woken += pool;
  }
  return woken.empty() ? "none" : woken;
}

TEST(Pools, WithoutPoolsThereAreNoMetrics) {
  status::Metrics metrics;
  Pools::parse("").value().add_metrics(std::vector<Backlog>{{0, 1, 1}}, metrics);
  EXPECT_TRUE(metrics.families().empty());
}

TEST(Pools, IdleOnesReportZero) {
  EXPECT_THAT(values_of("zkp_pool_demand_seconds", kTwoPools, {}),
              ElementsAre(Pair("large", 0), Pair("small", 0)));
  EXPECT_THAT(values_of("zkp_pool_memory_bytes", kTwoPools, {}),
              ElementsAre(Pair("large", 32768 * kMebibyte), Pair("small", 4096 * kMebibyte)));
}

TEST(Pools, ATaskWakesTheSmallestThatCanRunIt) {
  EXPECT_EQ(woken_by(1), "small");
  EXPECT_EQ(woken_by(4096 * kMebibyte), "small");
  EXPECT_EQ(woken_by(4096 * kMebibyte + 1), "large");
  EXPECT_EQ(woken_by(32768 * kMebibyte), "large");
  EXPECT_EQ(woken_by(32768 * kMebibyte + 1), "none");
}

TEST(Pools, ATaskThatRanOutOfMemoryWakesTheNext) {
  EXPECT_EQ(woken_by(task::min_memory_bytes(kMebibyte, 4096 * kMebibyte)), "large");
}

TEST(Pools, ACircuitWithoutAKeyWakesOneThatCanMakeIt) {
  EXPECT_EQ(woken_by(0), "small");
  EXPECT_EQ(woken_by(0, "tiny=128,small=512,large=4096"), "small");
  EXPECT_EQ(woken_by(0, "a=64,b=128"), "b");
}

TEST(Pools, TasksThatFitNoneAreCounted) {
  const std::vector<Backlog> backlog{{kMebibyte, 5, 1}, {40'000 * kMebibyte, 2, 1}};
  EXPECT_EQ(values_of("zkp_tasks_without_pool", kTwoPools, backlog).at(""), 2);
  EXPECT_EQ(values_of("zkp_largest_task_memory_bytes", kTwoPools, backlog).at(""),
            40'000 * kMebibyte);
}

TEST(Pools, ALongTaskAsksForOneSlot) {
  const std::vector<Backlog> backlog{{kMebibyte, 1000, 50}, {2 * kMebibyte, 2, 1800}};
  EXPECT_EQ(values_of("zkp_pool_work_seconds", kTwoPools, backlog).at("small"), 1850);
  EXPECT_EQ(values_of("zkp_pool_demand_seconds", kTwoPools, backlog).at("small"), 50 + 2 * 60);
}

TEST(Pools, TheShortestTaskIsNotRoundedAway) {
  EXPECT_EQ(values_of("zkp_pool_demand_seconds", kTwoPools, {{1, 1, 0}}).at("small"), 1);
}

TEST(Pools, EachTaskCountsOnce) {
  std::mt19937_64 random(1);
  for (int round = 0; round < 200; ++round) {
    const std::string pools = fmt::format("a={},b={},c={}", 3 * (random() % 500) + 1,
                                          3 * (random() % 500) + 2, 3 * (random() % 500) + 3);
    std::vector<Backlog> backlog(random() % 10);
    std::uint64_t tasks = 0;
    for (Backlog& group : backlog) {
      group = {random() % 20 * 100 * kMebibyte, random() % 100 + 1, 1};
      tasks += group.tasks;
    }
    double counted = values_of("zkp_tasks_without_pool", pools, backlog).at("");
    for (const auto& [pool, count] : values_of("zkp_pool_tasks", pools, backlog)) counted += count;
    ASSERT_EQ(counted, tasks) << pools;
  }
}

TEST(Pools, AWrongSettingIsRefusedWithItsCause) {
  std::string many = "a=100";
  for (int i = 1; i <= 32; ++i) many += fmt::format(",a{0}={0}", i);
  const std::pair<std::string, const char*> wrong[] = {{"small", "want NAME=MIB"},
                                                       {"a=1,", "want NAME=MIB"},
                                                       {"=1", "want a name"},
                                                       {"a=1, b=2", "got ' b'"},
                                                       {"a\"=1", "want a name"},
                                                       {"a-=1", "want a name"},
                                                       {std::string(64, 'a') + "=1", "want a name"},
                                                       {"a=", "want 1 to"},
                                                       {"a=0", "want 1 to"},
                                                       {"a=-1", "want 1 to"},
                                                       {"a=4Gi", "without a unit, got '4Gi'"},
                                                       {"a=17592186044417", "want 1 to"},
                                                       {"a=99999999999999999999999", "want 1 to"},
                                                       {"a=1,a=2", "a is there twice"},
                                                       {"a=1,b=1", "a and b have the same memory"},
                                                       {many, "at most 32"}};
  for (const auto& [text, cause] : wrong) {
    const auto pools = Pools::parse(text);
    ASSERT_FALSE(pools.ok()) << text;
    EXPECT_THAT(pools.error().message, testing::HasSubstr(cause));
  }
}

}  // namespace
}  // namespace zkp::cluster::gateway
