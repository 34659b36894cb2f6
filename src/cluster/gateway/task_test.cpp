#include <future>
#include <semaphore>

#include "cluster/gateway/test_circuit_files.h"
#include "cluster/gateway/test_gateway.h"

namespace zkp::cluster::gateway {
namespace {

// Tests the routes that read, wait for, follow, cancel and list tasks.

using namespace std::chrono_literals;
using testing::HasSubstr;

class TaskTest : public GatewayTest {
 protected:
  std::string path_of(const task::TaskId& id) { return "/api/v1/proof/" + id.to_string(); }

  static constexpr const char* kUnknown = "/api/v1/proof/018bcfe5-6800-7000-8000-000000000000";
};

TEST_F(TaskTest, ShowsNoNegativeWaitIfTheCoordinatorsClockIsBehind) {
  const auto id = submit(kAddition);
  publish(proved_addition());
  const auto task = claim_first(*store_, kTerm, 1, clock_.now()).value().at(0);
  ASSERT_TRUE(start_one(*store_, kTerm, id, task.attempt, clock_.now() - 40ms).ok());
  EXPECT_EQ(client().get(path_of(id)).json()["queue_ms"], 0);
}

TEST_F(TaskTest, ShowsAFinishedTask) {
  ProvedCircuit made = proved_addition();
  made.proof.receipt = "e30.e30.c2ln";
  const auto id = submit(kAddition);
  publish(made);
  complete(run_next(), made.proof);

  const auto task = client().get(path_of(id)).json();
  EXPECT_EQ(task["task_id"], id.to_string());
  EXPECT_EQ(task["status"], "completed");
  EXPECT_EQ(task["circuit_type"], "addition");
  EXPECT_EQ(task["result"]["proof"], nlohmann::json::parse(made.proof.proof_json));
  EXPECT_EQ(task["result"]["public_signals"], nlohmann::json({"7"}));
  EXPECT_EQ(task["result"]["verified"], true);
  EXPECT_EQ(task["result"]["receipt"], made.proof.receipt);
  EXPECT_EQ(task["circuit_digest"], made.circuit.circuit_digest);
  EXPECT_EQ(task["verification_key"],
            "/api/v1/keys/" + made.circuit.key_digest + "/verification_key.json");
  EXPECT_EQ(task["worker_id"], "worker-1");
  EXPECT_EQ(task["attempts"], 1);
  EXPECT_EQ(task["progress"], 1.0);
  EXPECT_EQ(task["started_at"], "2023-11-14T22:13:20.003Z");
  EXPECT_EQ(task["completed_at"], "2023-11-14T22:13:20.044Z");
  EXPECT_EQ(task["queue_ms"], 3);
  EXPECT_EQ(task["prove_ms"], 41);
  EXPECT_EQ(client().get(task["verification_key"].get<std::string>()).body,
            made.circuit.verification_key_json);
}

TEST_F(TaskTest, ShowsTheStagesOfATaskWhichAddUpToItsTime) {
  const ProvedCircuit made = proved_addition();
  const auto id = submit(kAddition);
  publish(made);
  const auto running = run_next();
  EXPECT_FALSE(client().get(path_of(id)).json().contains("stages"));
  clock_.advance(41ms);
  const task::Stages stages{.queue = 1ms,
                            .key = 2ms,
                            .program = 500us,
                            .witness = 4ms,
                            .proof = 30ms,
                            .verification = 1ms,
                            .is_key_prepared = true};
  ASSERT_TRUE(
      store_->tasks()
          .complete_all(kTerm, {{id, running.attempt, made.proof, {}, stages}}, clock_.now())
          .ok());

  const auto task = client().get(path_of(id)).json();
  const nlohmann::json expected{{"waiting_ms", 3},  {"key_ms", 2},    {"program_ms", 0.5},
                                {"witness_ms", 4},  {"proof_ms", 30}, {"verification_ms", 1},
                                {"storing_ms", 3.5}};
  EXPECT_EQ(task["stages"], expected);
  EXPECT_EQ(task["key_prepared"], true);
  EXPECT_EQ(task["references_used"], false);
}

TEST_F(TaskTest, ShowsWhyATaskFailed) {
  const auto id = submit(kAddition);
  publish(proved_addition());
  fail(run_next(), task::FailureCode::unsatisfied, "the statement is false");
  const auto task = client().get(path_of(id)).json();
  EXPECT_EQ(task["status"], "failed");
  EXPECT_EQ(task["error"]["code"], "unsatisfied");
  EXPECT_EQ(task["error"]["message"], "the statement is false");
  EXPECT_THAT(task["error"]["advice"].get<std::string>(), HasSubstr("correct them"));
  EXPECT_FALSE(task.contains("result"));
  EXPECT_FALSE(task.contains("prove_ms"));
}

TEST_F(TaskTest, ShowsItsHistory) {
  const auto id = submit(kAddition);
  const auto history = [&] { return client().get(path_of(id)).json()["history"]; };
  EXPECT_EQ(history(), nlohmann::json::array());
  publish(proved_addition());
  const auto first = run_next();
  const task::Release release{
      .not_before = clock_.now(),
      .failure = task::Failure{task::FailureCode::out_of_memory, "too large"}};
  ASSERT_TRUE(store_->tasks().release(kTerm, id, first.attempt, release, clock_.now()).ok());
  complete(run_next(), proved_addition().proof);

  const auto expected = nlohmann::json::parse(R"([
    {"attempt": 1, "worker_id": "worker-1", "assigned_at": "2023-11-14T22:13:20.000Z",
     "started_at": "2023-11-14T22:13:20.003Z", "ended_at": "2023-11-14T22:13:20.003Z",
     "outcome": "out_of_memory"},
    {"attempt": 2, "worker_id": "worker-1", "assigned_at": "2023-11-14T22:13:20.003Z",
     "started_at": "2023-11-14T22:13:20.006Z", "ended_at": "2023-11-14T22:13:20.047Z",
     "outcome": "completed"}])");
  EXPECT_EQ(history(), expected);
  EXPECT_THAT(client().get(path_of(id) + "/events").body,
              HasSubstr(R"("outcome":"out_of_memory")"));
  EXPECT_FALSE(client().get("/api/v1/proof").json()["tasks"][0].contains("history"));
}

TEST_F(TaskTest, ReturnsTheCalldataThatSnarkjsPrints) {
  const auto id = submit(kAddition);
  const std::string path = path_of(id) + "/calldata";
  publish(proved_addition());
  const auto early = client().get(path);
  EXPECT_EQ(early.status, 409U);
  EXPECT_THAT(early.body, HasSubstr("there is no proof: the task is pending"));
  const auto file = [](const std::string& name) { return test_file(name); };
  complete(run_next(), {file("proof.json"), file("public.json")});
  const auto reply = client().get(path);
  EXPECT_EQ(reply.status, 200U);
  EXPECT_EQ(reply.header("Content-Type"), "text/plain; charset=utf-8");
  EXPECT_EQ(reply.body, file("calldata.txt"));

  const auto damaged = submit(kAddition);
  complete(run_next(), {"{}", "[]"});
  EXPECT_EQ(client().get(path_of(damaged) + "/calldata").status, 500U);
}

TEST_F(TaskTest, ReportsUnknownTasks) {
  auto client = this->client();
  for (const std::string& path :
       {std::string(kUnknown), std::string("/api/v1/proof/7"), std::string(kUnknown) + "/events"}) {
    EXPECT_EQ(client.get(path).status, 404U) << path;
  }
  EXPECT_EQ(client.request("DELETE", kUnknown, "").status, 404U);
  EXPECT_EQ(client.get(std::string(kUnknown) + "?wait=30s").status, 404U);
}

TEST_F(TaskTest, CancelsOnce) {
  const auto id = submit(kAddition);
  auto client = this->client();
  const auto cancelled = client.request("DELETE", path_of(id), "");
  EXPECT_EQ(cancelled.status, 200U);
  EXPECT_EQ(cancelled.json()["status"], "cancelled");
  EXPECT_EQ(client.request("DELETE", path_of(id), "").status, 409U);
}

TEST_F(TaskTest, WaitsForTheRequestedTime) {
  const auto id = submit(kAddition);
  auto client = this->client();
  EXPECT_EQ(client.get(path_of(id) + "?wait=0s").json()["status"], "pending");
  EXPECT_EQ(client.get(path_of(id) + "?wait=20ms").json()["status"], "pending");
  for (const char* wait : {"", "30", "s", "ms", "-1s", "1.5s", "61s", "60001ms", "1m",
                           "99999999999999999999s", " 1s"}) {
    std::string query = std::string("?wait=") + wait;
    if (query.contains(' ')) query = "?wait=%201s";
    EXPECT_EQ(client.get(path_of(id) + query).status, 400U) << wait;
  }
}

TEST_F(TaskTest, WaitingRequestsReturnWhenTheTaskEnds) {
  options_.poll_interval = 1h;  // Only a notification can then wake the requests in time.
  start_on(faulty_);
  publish(proved_addition());
  const auto id = submit(kAddition);
  std::counting_semaphore<> reads(0);
  faulty_.set([&](std::string_view call) {
    if (call == "find") reads.release();
    return store::FaultyStore::Fault::none;
  });
  std::vector<std::future<std::string>> waiters;
  for (int i = 0; i < 4; ++i) {
    waiters.push_back(std::async(std::launch::async, [&] {
      return client().get(path_of(id) + "?wait=60s").json()["status"].get<std::string>();
    }));
  }
  for (std::size_t i = 0; i < waiters.size(); ++i) reads.acquire();
  const auto began = std::chrono::steady_clock::now();
  complete(run_next(), proved_addition().proof);
  for (auto& waiter : waiters) EXPECT_EQ(waiter.get(), "completed");
  EXPECT_LT(std::chrono::steady_clock::now() - began, 50s);
  gateway_.reset();  // The gateway must stop before `reads` is destroyed.
}

TEST_F(TaskTest, ASubmissionCanWaitForItsResult) {
  publish(proved_addition());
  EXPECT_EQ(client().post("/api/v1/proof?wait=1m", kAddition).status, 400U);
  auto waiting = std::async(std::launch::async,
                            [&] { return client().post("/api/v1/proof?wait=60s", kAddition); });
  ASSERT_TRUE(base::eventually([&] { return store_->tasks().counts().value().pending > 0; }));
  const auto task = run_next();
  complete(task, proved_addition().proof);
  const auto reply = waiting.get();
  EXPECT_EQ(reply.status, 200U);
  EXPECT_EQ(reply.header("Location"), path_of(task.id));
  EXPECT_EQ(reply.json()["result"]["public_signals"], nlohmann::json({"7"}));
  EXPECT_EQ(client().post("/api/v1/proof?wait=1ms", kAddition).status, 202U);
}

// This gateway polls tasks so often that the tests do not need notifications.
class RereadTest : public TaskTest {
 protected:
  void SetUp() override {
    options_.poll_interval = 10ms;
    options_.heartbeat = 20ms;
    start();
  }
};

TEST_F(RereadTest, SendsHeartbeatsWhileNothingHappens) {
  const auto id = submit(kAddition);
  auto client = this->client();
  client.send("GET " + path_of(id) + "/events HTTP/1.1\r\nHost: localhost\r\n\r\n");
  EXPECT_THAT(client.read_until("\n\n"), HasSubstr("event: status\ndata: {\"task_id\""));
  EXPECT_THAT(client.read_until(": nothing new\n\n"), HasSubstr(": nothing new"));
}

TEST_F(RereadTest, EndsStreamsSoThatClientsConnectAgain) {
  options_.max_stream_time = 50ms;
  start();
  const auto id = submit(kAddition);
  const auto stream = client().get(path_of(id) + "/events");
  EXPECT_THAT(stream.body, HasSubstr("event: status"));
  EXPECT_EQ(client().get(path_of(id)).json()["status"], "pending");
}

TEST_F(RereadTest, SendsProgressWithoutNotifications) {
  publish(proved_addition());
  const auto id = submit(kAddition);
  const auto running = run_next();
  auto client = this->client();
  client.send("GET " + path_of(id) + "/events HTTP/1.1\r\nHost: localhost\r\n\r\n");
  EXPECT_THAT(client.read_until("\n\n"), HasSubstr("\"running\""));
  ASSERT_TRUE(store_->tasks().report_progress(kTerm, {{id, running.attempt, 0.5}}).ok());
  EXPECT_THAT(client.read_until("0.5}\n\n"), HasSubstr("event: progress"));
}

TEST_F(TaskTest, SendsAnEventForEveryState) {
  publish(proved_addition());
  const auto id = submit(kAddition);
  auto client = this->client();
  client.send("GET " + path_of(id) + "/events HTTP/1.1\r\nHost: localhost\r\n\r\n");
  EXPECT_THAT(client.read_until("\n\n"),
              AllOf(HasSubstr("text/event-stream"), HasSubstr("\"pending\"")));
  const auto running = run_next();
  EXPECT_THAT(client.read_until("running\""), HasSubstr("event: status"));
  complete(running, proved_addition().proof);
  EXPECT_THAT(client.read_until("0\r\n\r\n"), HasSubstr("\"status\":\"completed\""));
  EXPECT_EQ(this->client().get(path_of(id) + "/events").body.find("event: status"), 0U);
}

TEST_F(TaskTest, RespondsToWaitingRequestsWhenItStops) {
  const auto id = submit(kAddition);
  auto waiting = client();
  waiting.send("GET " + path_of(id) + "?wait=60s HTTP/1.1\r\nHost: localhost\r\n\r\n");
  auto following = client();
  following.send("GET " + path_of(id) + "/events HTTP/1.1\r\nHost: localhost\r\n\r\n");
  EXPECT_THAT(following.read_until("\n\n"), HasSubstr("\"pending\""));

  const auto began = std::chrono::steady_clock::now();
  gateway_->stop();
  EXPECT_LT(std::chrono::steady_clock::now() - began, 30s);
  EXPECT_TRUE(waiting.closed());
  EXPECT_TRUE(following.closed());
}

TEST_F(TaskTest, ListsNewestFirstPageByPage) {
  std::vector<std::string> newest_first;
  for (int i = 0; i < 5; ++i) {
    clock_.advance(1ms);
    newest_first.insert(newest_first.begin(), submit(kAddition).to_string());
  }
  auto client = this->client();
  std::vector<std::string> seen;
  std::string cursor;
  int pages = 0;
  do {
    const auto page = client.get("/api/v1/proof?limit=2&cursor=" + cursor).json();
    for (const auto& task : page["tasks"]) seen.push_back(task["task_id"]);
    cursor = page.value("next_cursor", "");
    clock_.advance(1ms);
    submit(kAddition);  // A new task does not change the following pages.
    ++pages;
  } while (!cursor.empty());
  EXPECT_EQ(pages, 3);
  EXPECT_EQ(seen, newest_first);
}

TEST_F(TaskTest, ListsByStateAndCircuit) {
  publish(proved_addition());
  const auto id = submit(kAddition);
  complete(run_next(), proved_addition().proof);
  submit(R"({"circuit_type": "test", "public_inputs": [1]})");
  auto client = this->client();
  const auto list = [&](const std::string& query) {
    return client.get("/api/v1/proof" + query).json()["tasks"];
  };
  EXPECT_EQ(list("").size(), 2U);
  EXPECT_EQ(list("?status=&circuit_type=&limit=&cursor=").size(), 2U);
  ASSERT_EQ(list("?status=completed").size(), 1U);
  EXPECT_EQ(list("?status=completed")[0]["task_id"], id.to_string());
  EXPECT_FALSE(list("?status=completed")[0].contains("result"));
  EXPECT_EQ(list("?circuit_type=test")[0]["status"], "pending");
  EXPECT_EQ(list("?circuit_type=test&status=completed").size(), 0U);
  for (const char* query :
       {"?status=done", "?limit=0", "?limit=201", "?limit=x", "?limit=-1", "?cursor=x"}) {
    EXPECT_EQ(client.get(std::string("/api/v1/proof") + query).status, 400U) << query;
  }
}

}  // namespace
}  // namespace zkp::cluster::gateway
