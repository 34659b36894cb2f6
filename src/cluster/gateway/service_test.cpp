#include "cluster/gateway/embedded_files.h"
#include "cluster/gateway/test_gateway.h"

namespace zkp::cluster::gateway {
namespace {

// Tests the gateway's probes, metrics, dashboard and documentation.

using testing::HasSubstr;
using testing::Not;
using ServiceTest = GatewayTest;

TEST_F(ServiceTest, HealthDoesNotDependOnTheCluster) {
  cluster_.set({});
  const auto reply = client().get("/health");
  EXPECT_EQ(reply.status, 200U);
  EXPECT_EQ(reply.json()["status"], "healthy");
  EXPECT_EQ(reply.json()["version"], "1.2.3");
}

TEST_F(ServiceTest, IsReadyWhileThereIsALeader) {
  EXPECT_EQ(client().get("/ready").json()["leader_id"], "coordinator-1");
  cluster_.set({});
  const auto reply = client().get("/ready");
  EXPECT_EQ(reply.status, 503U);
  EXPECT_EQ(reply.header("Content-Type"), "application/problem+json");
}

TEST_F(ServiceTest, RejectsRequestsOfOtherWebsites) {
  const io::http::TestClient::Headers rebound{{"Host", "evil.example"}};
  for (const char* path : {"/", "/api/v1/proof", "/api/v1/cluster", "/assets/app.js"}) {
    EXPECT_EQ(client().get(path, rebound).status, 421U) << path;
  }
  for (const char* path : {"/health", "/ready", "/metrics"}) {
    EXPECT_EQ(client().get(path, rebound).status, 200U) << path;
  }
  // A form on another website can send this without a CORS preflight request.
  const auto forged = client().request(
      "POST", "/api/v1/proof", "--b--",
      {{"Origin", "https://evil.example"}, {"Content-Type", "multipart/form-data; boundary=b"}});
  EXPECT_EQ(forged.status, 403U);

  options_.public_urls = {"https://evil.example"};
  start();
  EXPECT_EQ(client().get("/api/v1/proof", rebound).status, 200U);
}

TEST_F(ServiceTest, NeedsMemoryForTheLargestRequest) {
  options_.max_memory_bytes = 10 * options_.max_body_bytes;
  const auto refused = new_gateway(*store_, fingerprints_);
  ASSERT_FALSE(refused.ok());
  EXPECT_EQ(refused.error().code, base::ErrorCode::invalid_argument);
}

TEST_F(ServiceTest, IsNotReadyWhileTheLeaderIsNotAbleToAct) {
  cluster_.set({.leader = {{"coordinator-1", "the store has not answered"}}});
  const auto reply = client().get("/ready");
  EXPECT_EQ(reply.status, 503U);
  EXPECT_THAT(reply.body, HasSubstr("the leader is not able to act"));
  EXPECT_THAT(reply.body, Not(HasSubstr("the store has"))) << "everybody can read this";
}

TEST_F(ServiceTest, CachesItsReadiness) {
  options_.reuse_ready = std::chrono::hours(1);
  start();
  EXPECT_EQ(client().get("/ready").status, 200U);
  cluster_.set({});
  EXPECT_EQ(client().get("/ready").status, 200U);
}

TEST_F(ServiceTest, ShowsTheCluster) {
  cluster_.set(
      {.leader = {{"coordinator-1"}},
       .term = 4,
       .coordinators = {{"coordinator-1", "127.0.0.1:9090", CoordinatorRole::leader, "a problem"}},
       .workers = {{"worker-1", "1.2.3", "portable", WorkerState::active, 4, 1},
                   {"worker-2", "1.2.3", "portable", WorkerState::dead, 8, 8}}});
  submit(kAddition);
  const auto cluster = client().get("/api/v1/cluster").json();
  EXPECT_EQ(cluster["leader_id"], "coordinator-1");
  EXPECT_EQ(cluster["term"], 4);
  EXPECT_EQ(cluster["coordinators"][0]["role"], "leader");
  EXPECT_EQ(cluster["coordinators"][0]["problem"], "a problem");
  EXPECT_EQ(cluster["workers"].size(), 2U);
  EXPECT_EQ(cluster["workers"][0]["slots"], 4);
  EXPECT_EQ(cluster["capacity"], nlohmann::json({{"total", 4}, {"used", 1}, {"available", 3}}));
  EXPECT_EQ(cluster["queue_depth"], 1);
  EXPECT_EQ(cluster["tasks"]["pending"], 1);
}

TEST_F(ServiceTest, CountsRequestsAndTasks) {
  options_.more_metrics = [] {
    status::Metrics metrics;
    metrics.add("of_another_service", "A metric", status::Metrics::Type::Gauge);
    metrics.value(1);
    return metrics;
  };
  start();
  auto client = this->client();  // A request is counted before the next one of its connection.
  client.post("/api/v1/proof", kAddition);
  client.get("/no/such/path");
  client.request("BREW", "/also/none", "");
  const std::string text = client.get("/metrics").body;
  EXPECT_THAT(text, HasSubstr("of_another_service 1"));
  EXPECT_THAT(text, HasSubstr("zkp_tasks{status=\"pending\"} 1"));
  EXPECT_THAT(text, HasSubstr("zkp_tasks{status=\"completed\"} 0"));
  EXPECT_THAT(text, HasSubstr("{method=\"POST\",route=\"/api/v1/proof\",status=\"202\"} 1"));
  EXPECT_THAT(text, HasSubstr("{method=\"any\",route=\"none\",status=\"404\"} 2"));
  EXPECT_THAT(text, HasSubstr("zkp_http_request_duration_seconds_bucket"));
  EXPECT_THAT(text, Not(HasSubstr("BREW")));
}

TEST_F(ServiceTest, HasMetricsOfRequestsWhileTheStoreIsUnreachable) {
  start_on(faulty_);
  auto client = this->client();  // A request is counted before the next one of its connection.
  EXPECT_THAT(client.get("/metrics").body, HasSubstr("zkp_tasks{"));
  faulty_.cut();
  const auto reply = client.get("/metrics");
  EXPECT_EQ(reply.status, 200U);
  EXPECT_THAT(reply.body, HasSubstr("zkp_http_requests_total"));
  EXPECT_THAT(reply.body, Not(HasSubstr("zkp_tasks{")));
}

TEST_F(ServiceTest, ReturnsTheDashboardOnlyToBrowsers) {
  auto client = this->client();
  EXPECT_EQ(client.get("/").json(),
            nlohmann::json({{"service", "zkp-api-gateway"}, {"version", "1.2.3"}}));
  const auto page = client.get("/", {{"Accept", "text/html,application/xhtml+xml"}});
  EXPECT_EQ(page.header("Content-Type"), "text/html; charset=utf-8");
  EXPECT_THAT(page.header("Content-Security-Policy"),
              HasSubstr("default-src 'none'; script-src 'self';"));
  // The content security policy forbids inline scripts, inline styles and other hosts.
  for (const char* refused : {"<script>", "<style", "style=", "onclick=", "http:", "https:"}) {
    EXPECT_THAT(page.body, Not(HasSubstr(refused)));
  }
  for (const char* asset : {"/assets/app.js", "/assets/dashboard.css", "/assets/logo.svg"}) {
    EXPECT_THAT(page.body, HasSubstr(asset));
    EXPECT_EQ(client.get(asset).status, 200U) << asset;
  }
  EXPECT_EQ(client.get("/assets/logo.svg").header("Content-Type"), "image/svg+xml");
  EXPECT_THAT(client.get("/assets/chart.min.js").body, HasSubstr("Chart.js"));
  EXPECT_EQ(client.get("/assets/gateway.cpp").status, 404U);
  EXPECT_EQ(client.get("/assets/..%2Findex.html").status, 404U);
}

TEST_F(ServiceTest, BrowsersKeepFilesUntilTheyChange) {
  auto client = this->client();
  const io::http::TestClient::Headers browser{{"Accept", "text/html"}};
  for (const char* path : {"/", "/assets/app.js", "/docs/"}) {
    const auto first = client.get(path, browser);
    EXPECT_EQ(first.header("Cache-Control"), "no-cache") << path;
    auto again = browser;
    again.emplace_back("If-None-Match", first.header("ETag"));
    const auto kept = client.get(path, again);
    EXPECT_EQ(kept.status, 304U) << path;
    EXPECT_EQ(kept.body, "");
    again.back().second = "\"of an older version\"";
    EXPECT_EQ(client.get(path, again).body, first.body) << path;
  }
}

TEST_F(ServiceTest, ReturnsTheDocumentation) {
  auto client = this->client();
  EXPECT_EQ(client.get("/docs").header("Location"), "/docs/");
  const auto front = client.get("/docs/");
  EXPECT_EQ(front.status, 200U);
  EXPECT_EQ(front.header("Content-Type"), "text/html; charset=utf-8");
  // The documentation's example proves in the browser. The dashboard, which handles API keys, may
  // not run WebAssembly.
  EXPECT_THAT(front.header("Content-Security-Policy"),
              HasSubstr("script-src 'self' 'wasm-unsafe-eval';"));
  for (const EmbeddedFile& file : documentation_files()) {
    const auto page = client.get("/docs/" + std::string(file.name));
    EXPECT_EQ(page.status, 200U) << file.name;
    if (!file.name.ends_with(".html")) continue;
    // The content security policy forbids inline scripts, inline styles and other hosts.
    for (const char* refused : {"<script>", "<style", "style=", "src=\"http"}) {
      EXPECT_THAT(page.body, Not(HasSubstr(refused))) << file.name;
    }
  }
  EXPECT_EQ(client.get("/docs/gateway.cpp").status, 404U);
}

TEST_F(ServiceTest, FailsIfTheAddressIsInUse) {
  options_.listen = gateway_->address();
  const auto second = new_gateway(*store_, fingerprints_);
  ASSERT_FALSE(second.ok());
  EXPECT_EQ(second.error().code, base::ErrorCode::unavailable);
}

}  // namespace
}  // namespace zkp::cluster::gateway
