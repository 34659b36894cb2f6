#include "base/text/rfc3339.h"
#include "cluster/gateway/cluster/history.h"
#include "cluster/gateway/test_gateway.h"
#include "cluster/store/testing/faulty_store.h"

namespace zkp::cluster::gateway {
namespace {

// Tests GET /api/v1/statistics, and the History behind it.

using namespace std::chrono_literals;
using nlohmann::json;

std::uint64_t sum(const json& values) {
  std::uint64_t all = 0;
  for (const json& value : values) all += value.get<std::uint64_t>();
  return all;
}

class StatisticsTest : public GatewayTest {
 protected:
  void SetUp() override {
    publish(proved_addition());
    start();
  }
  // Submits a task, and completes it 44 ms later.
  void prove() {
    submit(kAddition);
    complete(run_next(), proved_addition().proof);
  }
  json statistics(const std::string& period = "15m") {
    const auto reply = client().get("/api/v1/statistics?period=" + period);
    EXPECT_EQ(reply.status, 200U) << reply.body;
    return reply.json();
  }
};

TEST_F(StatisticsTest, ShowsOneValueForEachStep) {
  clock_.advance(5s);
  prove();
  clock_.advance(15s);
  prove();
  prove();
  submit(kAddition);
  const json shown = statistics();
  EXPECT_EQ(shown["step_s"], 15);
  for (const char* name : {"submitted", "completed", "failed", "pending"}) {
    EXPECT_THAT(shown[name], testing::SizeIs(60)) << name;
  }
  EXPECT_EQ(shown["submitted"][59], 3);
  EXPECT_EQ(shown["submitted"][58], 1);
  EXPECT_EQ(shown["completed"][59], 2);
  EXPECT_EQ(shown["completed"][58], 1);
  EXPECT_EQ(shown["pending"][59], 1);
  EXPECT_EQ(shown["pending"][58], 0);
  EXPECT_EQ(shown["latency_ms"]["p50"][59], 44);
  EXPECT_EQ(shown["latency_ms"]["p95"][58], 44);
  EXPECT_TRUE(shown["latency_ms"]["p50"][57].is_null());
  const json& circuit = shown["circuits"].at(0);
  EXPECT_EQ(circuit["circuit_type"], "addition");
  EXPECT_EQ(circuit["completed"], 3);
  EXPECT_EQ(circuit["prove_ms"], json({{"p50", 41}, {"p95", 41}}));
  EXPECT_EQ(circuit["prove_ms_p50"][58], 41);
  EXPECT_TRUE(circuit["prove_ms_p50"][57].is_null());
  const base::Time to = base::parse_rfc3339(shown["to"]).value();
  const base::Time from = base::parse_rfc3339(shown["from"]).value();
  EXPECT_EQ(to, clock_.now());
  EXPECT_LE(from + 59 * 15s, to);
  EXPECT_GT(from + 60 * 15s, to);
}

// The gateway caches what it has read, and reads only the rest. It must give the same results as a
// gateway that has just started.
TEST_F(StatisticsTest, CachingDoesNotChangeTheResult) {
  for (int i = 0; i < 40; ++i) {
    prove();
    if (i % 3 == 0) submit(kAddition);
    clock_.advance(17s * (i % 5));
    statistics();
    statistics("1h");
  }
  for (const char* period : {"15m", "1h"}) {
    const json kept = statistics(period);
    start();
    EXPECT_EQ(statistics(period), kept);
    EXPECT_GT(sum(kept["completed"]), 10U);
  }
}

TEST_F(StatisticsTest, ShowsOnlyTheProject) {
  store::Submission other{.id = task::TaskId::make(clock_.now(), random_),
                          .project = {"shop"},
                          .statement = {proved_addition().circuit.id},
                          .now = clock_.now()};
  ASSERT_TRUE(store_->tasks().submit(other, 10).ok());
  EXPECT_EQ(sum(statistics()["submitted"]), 0U);
}

TEST_F(StatisticsTest, RejectsUnknownPeriods) {
  const auto reply = client().get("/api/v1/statistics?period=2h");
  EXPECT_EQ(reply.status, 400U);
  EXPECT_THAT(reply.body, testing::HasSubstr("15m, 1h, 6h or 24h"));
  EXPECT_EQ(client().get("/api/v1/statistics").json()["step_s"], 60);
}

TEST_F(StatisticsTest, ManyViewersCauseOneQuery) {
  options_.reuse_statistics = 1h;
  start();
  EXPECT_EQ(sum(statistics()["submitted"]), 0U);
  submit(kAddition);
  EXPECT_EQ(sum(statistics()["submitted"]), 0U);
  EXPECT_EQ(sum(statistics("1h")["submitted"]), 1U);
}

class HistoryTest : public testing::Test {
 protected:
  using Store = store::FaultyStore;
  const std::unique_ptr<store::Store> memory_ = store::make_memory_store();
  Store store_{*memory_};
  History history_{store_.tasks(), {"default"}, 15s};
  base::Time now_{1'700'000'000s};
};

TEST_F(HistoryTest, AfterAnErrorNothingIsMissingOrCountedTwice) {
  base::SeededRandom random(1);
  for (int i = 0; i < 20; ++i) {
    now_ += 10s;
    ASSERT_TRUE(memory_->tasks()
                    .submit({.id = task::TaskId::make(now_, random),
                             .project = {"default"},
                             .statement = {"test/1"},
                             .now = now_},
                            100)
                    .ok());
    int calls = 0;
    store_.set([&, allowed = i % 5](std::string_view) {
      return calls++ < allowed ? Store::Fault::none : Store::Fault::not_sent;
    });
    EXPECT_FALSE(history_.refresh(now_, 1h).ok());
  }
  store_.heal();
  ASSERT_TRUE(history_.refresh(now_, 1h).ok());
  const json shown = history_.json();
  EXPECT_EQ(sum(shown["submitted"]), 20U);
  EXPECT_EQ(shown["pending"].back(), 20);
}

TEST_F(HistoryTest, WithoutATimeBudgetItReadsOnlyTheLatestSteps) {
  ASSERT_TRUE(history_.refresh(now_, 0ms).ok());
  const auto first = history_.json()["submitted"].size();
  EXPECT_GE(first, 1U);
  EXPECT_LT(first, 5U);
  ASSERT_TRUE(history_.refresh(now_, 1h).ok());
  EXPECT_EQ(history_.json()["submitted"].size(), 60U);
}

}  // namespace
}  // namespace zkp::cluster::gateway
