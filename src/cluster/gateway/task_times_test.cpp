// Tests who sees the times of a task, on each path that has them.
#include <regex>

#include "cluster/gateway/test_gateway.h"

namespace zkp::cluster::gateway::task_times_test {
namespace {

using nlohmann::json;
using statement::Timing;
using store::Role;
using testing::HasSubstr;

class TaskTimesTest : public GatewayTest {
 protected:
  void SetUp() override {
    options_.access.needs_api_keys = true;
    options_.cors_origins = {kOrigin};
    start();
    publish(proved_addition());
    ASSERT_TRUE(store_->clock().set_retention(kTerm, std::chrono::hours(1)).ok());
  }

  io::http::TestReply send(const std::string& key, const std::string& method,
                           const std::string& path, const std::string& body = "") {
    io::http::TestClient::Headers headers{{"Content-Type", "application/json"},
                                          {"Authorization", "Bearer " + key},
                                          {"Idempotency-Key", std::to_string(tasks_)}};
    if (key.size() > 100) headers.emplace_back("Origin", kOrigin);  // The key is a token.
    auto reply = client().request(method, "/api/v1/" + path, body, headers);
    EXPECT_LT(reply.status, 300U) << path << reply.body;
    return reply;
  }
  std::string token_of(const std::string& key) {
    const json wanted{{"circuits", {"addition"}}, {"origin", kOrigin}};
    return send(key, "POST", "tokens", wanted.dump()).json().at("token");
  }
  // Submits a task, and starts it 3 ms later. Tasks are submitted at whole seconds.
  task::Task begin(const std::string& key) {
    clock_.advance(base::Duration(1000) -
                   clock_.now().time_since_epoch() % std::chrono::seconds(1));
    ++tasks_;
    send(key, "POST", "proof", kAddition);
    return run_next();
  }
  std::string prove(const std::string& key, const std::optional<task::Stages>& stages) {
    const task::Task task = begin(key);
    clock_.advance(base::Duration(41));
    task::JsonProof proof = proved_addition().proof;
    proof.receipt = "signed";
    EXPECT_TRUE(store_->tasks()
                    .complete_all(kTerm, {{task.id, task.attempt, proof, {}, stages}}, clock_.now())
                    .ok());
    return task.id.to_string();
  }
  // Returns whether an answer has a duration, a receipt, or a time that is no whole second.
  static bool has_times(const io::http::TestReply& reply) {
    return std::regex_search(reply.body, std::regex(R"(_ms"|"receipt"|\.(?!000)\d{3}Z)"));
  }
  bool sees_times(const std::string& key, const std::string& id) {
    return has_times(send(key, "GET", "proof/" + id));
  }

  static constexpr const char* kOrigin = "https://app.example";
  const std::string submitter_ = issue("default", Role::submit);
  const std::string other_ = issue("default", Role::register_circuits);
  const std::string admin_ = issue("default", Role::admin);
  int tasks_ = 0;
};

TEST_F(TaskTimesTest, NoPathShowsThemToAnotherKey) {
  const std::string id = prove(submitter_, task::Stages{.timing = Timing::fastest});
  const std::string ids = json{{"task_ids", {id}}}.dump();
  for (const auto& [method, path, body] :
       std::vector<std::array<std::string, 3>>{{"GET", "proof/" + id},
                                               {"GET", "proof"},
                                               {"GET", "results"},
                                               {"POST", "proofs/wait", ids},
                                               {"POST", "proof", kAddition}}) {
    const auto reply = send(other_, method, path, body);
    EXPECT_THAT(reply.body, HasSubstr(id));
    EXPECT_THAT(reply.body, HasSubstr("expires_at"));
    EXPECT_THAT(reply.body, HasSubstr("completed_at"));
    EXPECT_FALSE(has_times(reply)) << reply.body;
    EXPECT_TRUE(has_times(send(submitter_, method, path, body))) << path;
    EXPECT_TRUE(has_times(send(admin_, method, path, body))) << path;
  }
  for (const std::string& path : {"proof/" + id + "/events", std::string("results/events")}) {
    for (const std::string& key : {other_, submitter_}) {
      auto stream = client();
      stream.send("GET /api/v1/" + path + " HTTP/1.0\r\nAuthorization: Bearer " + key + "\r\n\r\n");
      stream.read_until("\r\n\r\n");
      EXPECT_EQ(has_times({.body = stream.read_until("\n\n")}), key == submitter_) << path;
    }
  }
}

TEST_F(TaskTimesTest, OtherKeysSeeOnlyThoseOfUniformProofs) {
  EXPECT_TRUE(sees_times(other_, prove(submitter_, task::Stages{.timing = Timing::uniform})));
  const task::Stages varying{.timing = Timing::uniform, .witness_time_varies = true};
  EXPECT_FALSE(sees_times(other_, prove(submitter_, varying)));
  EXPECT_FALSE(sees_times(other_, prove(submitter_, std::nullopt)));

  const task::Task failed = begin(submitter_);
  EXPECT_FALSE(sees_times(other_, failed.id.to_string()));
  fail(failed, task::FailureCode::unsatisfied, "an assertion");
  EXPECT_FALSE(sees_times(other_, failed.id.to_string()));
  EXPECT_FALSE(has_times(send(other_, "DELETE", "proof/" + begin(submitter_).id.to_string())));
}

TEST_F(TaskTimesTest, AVisitorSeesOnlyThoseOfTheVisitorsOfItsKey) {
  const std::string visitor = token_of(admin_);
  EXPECT_TRUE(sees_times(visitor, prove(visitor, std::nullopt)));
  EXPECT_FALSE(sees_times(visitor, prove(admin_, std::nullopt)));
  const std::string of_other_site = prove(token_of(submitter_), std::nullopt);
  EXPECT_FALSE(sees_times(visitor, of_other_site));
  EXPECT_TRUE(sees_times(submitter_, of_other_site));
}

TEST_F(TaskTimesTest, OnlyAdminsSeeThemInStatisticsAndUsage) {
  prove(submitter_, task::Stages{.timing = Timing::fastest});
  for (const std::string& key : {admin_, other_}) {
    const bool is_admin = key == admin_;
    const json statistics = send(key, "GET", "statistics").json();
    const json& circuit = statistics.at("circuits").at(0);
    EXPECT_EQ(circuit["completed"], 1);
    EXPECT_EQ(circuit["prove_ms"]["p50"], is_admin ? json(41) : json());
    EXPECT_EQ(circuit["prove_ms_p50"].back(), is_admin ? json(41) : json());
    EXPECT_EQ(statistics["latency_ms"]["p95"].back(), is_admin ? json(44) : json());
    const json usage = send(key, "GET", "usage").json();
    EXPECT_EQ(usage["total"]["worker_seconds"], is_admin ? 0.041 : 0);
    EXPECT_EQ(usage["usage"][0]["worker_seconds"], is_admin ? 0.041 : 0);
  }
}

}  // namespace
}  // namespace zkp::cluster::gateway::task_times_test
