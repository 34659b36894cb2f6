#include "cluster/status/status_server.h"

#include <gmock/gmock.h>

#include "base/os/system_random.h"
#include "base/os/test_files.h"
#include "cluster/status/durations.h"
#include "cluster/status/process_metrics.h"
#include "io/certificates/authority.h"
#include "io/http/test_client.h"

namespace zkp::cluster::status {
namespace {

class StatusServerTest : public testing::Test {
 protected:
  std::unique_ptr<StatusServer> start(base::Result<std::string> ready) {
    StatusPages pages{.health = [] { return std::string(R"({"status":"healthy"})"); },
                      .ready = [ready] { return ready; },
                      .metrics = [] { return std::string("zkp_numbers 1\n"); }};
    return StatusServer::start({.listen = "127.0.0.1:0"}, std::move(pages), random_).value();
  }

  base::SystemRandom random_;
};

TEST_F(StatusServerTest, ServesThreePages) {
  const auto server = start(std::string(R"({"status":"ready"})"));
  io::http::TestClient client(server->address());
  EXPECT_EQ(client.get("/health").json()["status"], "healthy");
  EXPECT_EQ(client.get("/ready").json()["status"], "ready");
  EXPECT_EQ(client.get("/metrics").body, "zkp_numbers 1\n");
  EXPECT_EQ(client.get("/nothing").status, 404U);
}

TEST_F(StatusServerTest, IsHealthyEvenIfItIsNotReady) {
  const auto server = start(base::Error{base::ErrorCode::unavailable, "nobody leads"});
  io::http::TestClient client(server->address());
  EXPECT_EQ(client.get("/health").status, 200U);
  const auto reply = client.get("/ready");
  EXPECT_EQ(reply.status, 503U);
  EXPECT_EQ(reply.json()["detail"], "nobody leads");
}

TEST_F(StatusServerTest, RefusesAnAddressThatIsInUse) {
  const auto first = start(std::string("{}"));
  const auto second = StatusServer::start({.listen = first->address()}, {}, random_);
  ASSERT_FALSE(second.ok());
  EXPECT_THAT(second.error().message, testing::HasSubstr(first->address()));
}

TEST(Metrics, WritesTheTypeOnceAndEachValueWithItsLabels) {
  Metrics others;
  others.add("zkp_slots", "Slots", Metrics::Type::Gauge);
  others.value(1, {{"state", "used"}});
  Metrics metrics;
  metrics.add("zkp_slots", "Slots", Metrics::Type::Gauge);
  metrics.value(4, {{"state", "total"}});
  metrics.add("zkp_polls_total", "Polls", Metrics::Type::Counter);
  metrics.value(7);
  metrics.add(others.families());
  EXPECT_EQ(metrics.text(),
            "# HELP zkp_slots Slots\n# TYPE zkp_slots gauge\n"
            "zkp_slots{state=\"total\"} 4\nzkp_slots{state=\"used\"} 1\n"
            "# HELP zkp_polls_total Polls\n# TYPE zkp_polls_total counter\nzkp_polls_total 7\n");
}

TEST(Durations, AreInSeconds) {
  Durations durations("zkp_things_seconds", "Things");
  durations.observe(std::chrono::milliseconds(20), {{"stage", "one"}});
  EXPECT_EQ(durations.measure({{"stage", "two"}}, [] { return 7; }), 7);
  Metrics metrics;
  metrics.add(durations.collect());
  const std::string text = metrics.text();
  for (const char* line : {"zkp_things_seconds_bucket{stage=\"one\",le=\"0.01\"} 0",
                           "zkp_things_seconds_bucket{stage=\"one\",le=\"0.025\"} 1",
                           "zkp_things_seconds_sum{stage=\"one\"} 0.02",
                           "zkp_things_seconds_count{stage=\"two\"} 1"}) {
    EXPECT_THAT(text, testing::HasSubstr(std::string("\n") + line + "\n"));
  }
}

TEST(ProcessMetrics, HaveTheDiskAndTheExpiryOfCertificates) {
  const base::TemporaryFolder folder;
  const auto authority = io::certificates::Authority::create(folder.path());
  ASSERT_TRUE(authority.ok());
  const std::string text =
      process_metrics({.version = "1.2.3",
                       .data_folder = folder.path(),
                       .certificates = {folder.path() / "ca.crt", folder.path() / "missing.crt"}})
          .text();
  EXPECT_THAT(text, testing::HasSubstr("\nzkp_build_info{version=\"1.2.3\"} 1\n"));
  EXPECT_THAT(text, testing::ContainsRegex("\nzkp_data_available_bytes [1-9]"));
  EXPECT_THAT(text, testing::ContainsRegex(
                        "\nzkp_certificate_expiry_timestamp_seconds.file=\"ca.crt\". [1-9]"));
  EXPECT_THAT(text, testing::Not(testing::HasSubstr("missing.crt")));
}

}  // namespace
}  // namespace zkp::cluster::status
