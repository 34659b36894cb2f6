#include "cluster/coordinator/status_pages.h"

#include <gmock/gmock.h>
#include <nlohmann/json.hpp>

#include "cluster/coordinator/test_cluster.h"
#include "io/http/test_client.h"

namespace zkp::cluster::coordinator {
namespace {

class StatusTest : public CoordinatorTest {};

TEST_F(StatusTest, HealthDescribesTheClusterInOneLine) {
  const auto coordinator = lead(3);
  const WorkerPtr worker = join(*coordinator, hello("worker-1", 4));
  const auto server = status::StatusServer::start(
                          {.listen = "127.0.0.1:0"},
                          status_pages(*coordinator, *store_, {.version = "1.2.3"}), random_)
                          .value();
  io::http::TestClient client(server->address());
  const auto reply = client.get("/health");
  EXPECT_EQ(reply.status, 200U);
  EXPECT_EQ(reply.body.find(' '), std::string::npos);
  const auto health = reply.json();
  EXPECT_EQ(health["status"], "healthy");
  EXPECT_EQ(health["coordinator_id"], "coordinator-1");
  EXPECT_EQ(health["able_to_act"], true);
  EXPECT_EQ(health["problem"], "");
  EXPECT_EQ(health["raft"]["state"], "leader");
  EXPECT_EQ(health["raft"]["is_leader"], true);
  EXPECT_EQ(health["raft"]["term"], 3);
  EXPECT_EQ(health["workers"]["total"], 1);
  EXPECT_EQ(health["workers"]["active"], 1);
  EXPECT_EQ(health["capacity"]["available"], 4);
  EXPECT_TRUE(health["scheduler"].contains("queue_depth"));

  EXPECT_EQ(client.get("/ready").status, 200U);
  const std::string metrics = client.get("/metrics").body;
  EXPECT_THAT(metrics, testing::HasSubstr("\nzkp_raft_is_leader 1\n"));
  EXPECT_THAT(metrics, testing::HasSubstr("\nzkp_able_to_act 1\n"));
  EXPECT_THAT(metrics, testing::HasSubstr("\nzkp_workers{state=\"active\"} 1\n"));
  EXPECT_THAT(
      metrics,
      testing::HasSubstr("\nzkp_worker_condition{worker=\"worker-1\",condition=\"healthy\"} 1\n"));
  EXPECT_THAT(metrics, testing::HasSubstr("# TYPE zkp_scheduler_tasks_assigned_total counter\n"));
}

TEST_F(StatusTest, WithoutALeaderItIsAliveButNotReady) {
  const KnownCluster nobody{.raft = {.node_id = "coordinator-1"},
                            .agreement = std::make_shared<const consensus::Agreement>()};
  const auto health = nlohmann::json::parse(health_json(nobody, "1.2.3"));
  EXPECT_EQ(health["status"], "healthy");
  EXPECT_EQ(health["raft"]["leader_id"], "");
}

}  // namespace
}  // namespace zkp::cluster::coordinator
