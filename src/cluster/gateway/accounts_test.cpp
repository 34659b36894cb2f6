// Tests batches of tasks, the deletion of circuits, and usage reports.
#include <map>
#include <mutex>
#include <thread>

#include <fmt/format.h>

#include "cluster/gateway/test_gateway.h"

namespace zkp::cluster::gateway::accounts_test {
namespace {

using nlohmann::json;
using store::FaultyStore;
using testing::ElementsAre;
using testing::HasSubstr;

json sum_of(int a, int b) { return {{"circuit_type", "addition"}, {"private_inputs", {a, b}}}; }

class AccountsTest : public GatewayTest {
 protected:
  io::http::TestReply send_all(const json& tasks, const std::string& key = "") {
    io::http::TestClient::Headers headers;
    if (!key.empty()) headers.emplace_back("Idempotency-Key", key);
    return client().post("/api/v1/proofs", json{{"tasks", tasks}}.dump(), headers);
  }
  // Returns the status of each result of a batch, with 202 for an accepted task.
  static std::vector<int> statuses_of(const io::http::TestReply& reply) {
    EXPECT_EQ(reply.status, 200U) << reply.body;
    std::vector<int> statuses;
    const json body = reply.json();
    for (const json& result : body.at("results")) {
      statuses.push_back(result.contains("task") ? 202
                                                 : result.at("problem").at("status").get<int>());
    }
    return statuses;
  }
  std::size_t pending() { return store_->tasks().counts().value().pending; }

  // Registers the next version of a circuit with one input, x. Its program has 4 bytes.
  store::Circuit add(const std::string& name, const std::string& key,
                     const std::string& project = "default") {
    store::Circuit circuit = proved_addition().circuit;
    circuit.circuit_digest = "";
    circuit.program_digest = store_file(*artifacts_, base::as_bytes("wasm"));
    circuit.key_digest = store_file(*artifacts_, base::as_bytes(key));
    // The hash is the FNV-1a of "x".
    circuit.inputs = {{.name_hash = 0xaf63f54c86021707, .value_count = 1}};
    circuit.created_at = clock_.now();
    return store_->circuits().register_circuit({{project}, name}, circuit, {}).value();
  }
  io::http::TestReply remove(const std::string& name) {
    // Only files that were stored before the deletion are removed.
    const base::Time now = base::SystemClock().now();
    while (base::SystemClock().now() == now) std::this_thread::yield();
    return client().request("DELETE", "/api/v1/circuits/" + name, "");
  }
  json usage(const std::string& query) {
    const auto reply = client().get("/api/v1/usage?" + query);
    EXPECT_EQ(reply.status, 200U) << reply.body;
    return reply.json();
  }

  static constexpr const char* kVote = R"({"circuit_type": "vote", "inputs": {"x": 1}})";
};

TEST_F(AccountsTest, EachTaskOfABatchHasItsOwnResult) {
  json urgent = sum_of(5, 6);
  urgent["options"]["priority"] = 9;
  const json wrong{{"circuit_type", "addition"}, {"private_inputs", {"-secret-", 4.5}}};
  const auto reply = send_all({sum_of(3, 4), wrong, 7, {{"circuit_type", "aditon"}}, urgent});
  ASSERT_THAT(statuses_of(reply), ElementsAre(202, 422, 422, 404, 202));
  const json body = reply.json();
  EXPECT_EQ(body["accepted"], 2);
  EXPECT_EQ(body["refused"], 3);
  const auto pointer = [&](std::size_t i) {
    return body["results"][i]["problem"]["errors"][0]["pointer"];
  };
  EXPECT_EQ(pointer(1), "/tasks/1/private_inputs/1");
  EXPECT_EQ(pointer(2), "/tasks/2");
  EXPECT_EQ(pointer(3), "/tasks/3/circuit_type");
  EXPECT_THAT(reply.body, testing::Not(HasSubstr("-secret-")));
  EXPECT_EQ(reply.header("Retry-After"), "");

  const std::string id = body["results"][4]["task"]["task_id"];
  const auto task = store_->tasks().find(task::TaskId::parse(id).value()).value();
  EXPECT_EQ(task.priority, 9);
  const auto single = store_->tasks().find(submit(urgent.dump())).value();
  EXPECT_EQ(inputs_of(task), inputs_of(single));
  EXPECT_EQ(expected_signals_of(*store_, task.id)->json,
            expected_signals_of(*store_, single.id)->json);
}

TEST_F(AccountsTest, ABatchHasOneToAThousandTasks) {
  for (const char* body :
       {"[]", "{}", R"({"tasks": {}})", R"({"tasks": []})", R"({"tasks": [1], "x": 1})"}) {
    EXPECT_EQ(client().post("/api/v1/proofs", body).status, 422U) << body;
  }
  EXPECT_EQ(client().post("/api/v1/proofs", "{").status, 400U);
  EXPECT_THAT(send_all(std::vector<json>(1001, sum_of(1, 2))).body,
              HasSubstr("1 to 1000 tasks, got 1001"));
  EXPECT_THAT(statuses_of(send_all(json::array({nullptr}))), ElementsAre(422));
  EXPECT_EQ(pending(), 0U);
  EXPECT_EQ(send_all(std::vector<json>(1000, sum_of(1, 2))).json()["accepted"], 1000);
  EXPECT_EQ(pending(), 1000U);
}

TEST_F(AccountsTest, ARepeatedBatchMakesNoSecondTask) {
  options_.max_pending = 2;
  start();
  const json tasks = {sum_of(1, 1), sum_of(1, 1), sum_of(3, 3)};
  const auto first = send_all(tasks, "k");
  ASSERT_THAT(statuses_of(first), ElementsAre(202, 202, 429));
  EXPECT_EQ(first.header("Retry-After"), "1");
  options_.max_pending = 100;
  start();
  const auto second = send_all(tasks, "k");
  ASSERT_THAT(statuses_of(second), ElementsAre(202, 202, 202));
  EXPECT_EQ(second.json()["results"][1], first.json()["results"][1]);
  EXPECT_THAT(statuses_of(send_all({sum_of(1, 1), sum_of(2, 2)}, "k")), ElementsAre(202, 409));
  EXPECT_EQ(pending(), 3U);
  EXPECT_EQ(client().post("/api/v1/proof", kAddition, {{"Idempotency-Key", "k"}}).status, 202U);
}

TEST_F(AccountsTest, ABatchFindsEachCircuitOnceAndCanBeRepeatedAfterALostAnswer) {
  add("vote", "key");
  std::vector<std::string> calls;
  std::mutex mutex;
  faulty_.set([&](std::string_view call) {
    const std::lock_guard lock(mutex);
    calls.emplace_back(call);
    return call == "submit_all" ? FaultyStore::Fault::answer_lost : FaultyStore::Fault::none;
  });
  start_on(faulty_);
  calls.clear();
  const std::vector<json> tasks(20, json::parse(kVote));
  EXPECT_EQ(send_all(tasks, "k").status, 503U);
  EXPECT_EQ(send_all(tasks, "k").json()["accepted"], 20);
  gateway_.reset();
  std::erase(calls, "now");  // The gateway reads the database's clock every few seconds.
  EXPECT_THAT(calls, ElementsAre("admission_state", "current_circuit", "submit_all",
                                 "admission_state", "current_circuit"));
  EXPECT_EQ(store_->tasks().counts()->pending, 20U);
}

TEST_F(AccountsTest, ABatchReservesMemoryForItsTasks) {
  options_.max_body_bytes = options_.max_witness_bytes = 4096;
  options_.max_memory_bytes = 1 << 20;
  start();
  EXPECT_EQ(send_all(std::vector<json>(10, 0)).status, 200U);
  EXPECT_EQ(send_all(std::vector<json>(1000, 0)).status, 413U);
}

TEST_F(AccountsTest, ADeletionRemovesTheFilesThatNobodyElseHas) {
  const auto first = add("vote", "first key"), second = add("vote", "second key");
  add("vote", "first key", "other");
  EXPECT_THAT(remove("vote@1").body, HasSubstr("current version"));
  for (const char* name : {"vote@", "vote@0", "vote@3", "vote@x", "vot", "%00", "@1"}) {
    EXPECT_EQ(remove(name).status, 404U) << name;
  }
  EXPECT_EQ(remove(first.key_digest).status, 404U);
  EXPECT_EQ(remove("vote?version=2").status, 400U);
  EXPECT_THAT(remove("merkle_tree%2F3,2").body, HasSubstr("built-in"));

  EXPECT_EQ(remove("vote@2").json(), json::parse(R"({"deleted": ["vote@2"], "freed_bytes": 10})"));
  EXPECT_FALSE(artifacts_->size_bytes(second.key_digest).ok());
  EXPECT_EQ(remove("vote").json(), json::parse(R"({"deleted": ["vote@1"], "freed_bytes": 13})"));
  EXPECT_TRUE(artifacts_->size_bytes(first.key_digest).ok());
  EXPECT_TRUE(artifacts_->size_bytes(first.program_digest).ok());
  EXPECT_EQ(remove("vote").status, 404U);
  EXPECT_EQ(usage("")["stored_bytes"], 0);
}

TEST_F(AccountsTest, TheTasksOfADeletedCircuitKeepTheirProofsAndKeys) {
  const auto circuit = add("vote", "key");
  const std::string task = "/api/v1/proof/" + submit(kVote).to_string();
  const auto refused = remove("vote");
  EXPECT_EQ(refused.status, 409U);
  EXPECT_THAT(refused.body, HasSubstr("1 unfinished task needs vote@1"));
  complete(run_next(), proved_addition().proof);
  const std::string key = "/api/v1/keys/" + circuit.key_digest;
  std::map<std::string, std::string> before;
  for (const std::string& path : {task, task + "/calldata", key + "/verification_key.json",
                                  key + "/verifier.sol?allow_insecure_setup=true"}) {
    const auto reply = client().get(path);
    ASSERT_EQ(reply.status, 200U) << reply.body;
    before[path] = reply.body;
  }
  ASSERT_EQ(remove("vote").status, 200U);
  for (const auto& [path, body] : before) EXPECT_EQ(client().get(path).body, body);
  for (const std::string& name : {std::string("vote"), std::string("vote@1"), circuit.key_digest}) {
    const json request{{"circuit_type", name}, {"inputs", {{"x", 1}}}};
    EXPECT_EQ(client().post("/api/v1/proof", request.dump()).status, 404U) << name;
  }
}

TEST_F(AccountsTest, UsageHasTheDaysOfTasksAndOfFiles) {
  add("vote", "key");  // The date is 2023-11-14.
  add("foreign", "key", "other");
  clock_.advance(std::chrono::days(1));
  submit(kVote);
  const auto task = run_next();
  complete(task, proved_addition().proof);
  clock_.advance(std::chrono::days(1));
  ASSERT_EQ(remove("vote").status, 200U);
  const json body = usage("from=2023-11-15&to=2023-11-15");
  const json used{{"proofs", 1},
                  {"failed", 0},
                  {"cancelled", 0},
                  {"worker_seconds", 0.041},
                  {"input_bytes", task.input_bytes}};
  EXPECT_EQ(body["total"], used);
  json row{{"day", "2023-11-15"},
           {"circuit", "vote@1"},
           {"circuit_type", "vote"},
           {"deleted", true},
           {"stored_bytes", 7}};
  row.update(used);
  EXPECT_EQ(body["usage"], json::array({row}));
  row.erase("day");
  EXPECT_EQ(usage("by=circuit")["usage"], json::array({row}));
  EXPECT_EQ(usage("")["from"], "2023-10-18");
  EXPECT_EQ(usage("")["usage"].size(), 3U);
  EXPECT_EQ(usage("to=2023-11-13&by=circuit")["usage"].size(), 0U);

  const std::string metrics = client().get("/metrics").body;
  EXPECT_THAT(
      metrics,
      HasSubstr(R"(zkp_usage_tasks_total{project="default",circuit="vote",status="completed"} 1)"));
  EXPECT_THAT(
      metrics,
      HasSubstr(R"(zkp_usage_worker_seconds_total{project="default",circuit="vote"} 0.041)"));
  EXPECT_THAT(metrics, HasSubstr(R"(zkp_usage_stored_bytes{project="other"} 7)"));
}

TEST_F(AccountsTest, PagesOfUsageAddUpToTheWholeList) {
  for (const char* name : {"vote", "age", "zone", "vote"}) {
    add(name, "key" + base::to_rfc3339(clock_.now()));
    for (const char* body :
         {kVote, kAddition, R"({"circuit_type": "test", "public_inputs": [1]})"}) {
      EXPECT_TRUE(store_->tasks().cancel(submit(body), clock_.now()).ok());
    }
    clock_.advance(std::chrono::days(2));
  }
  for (const auto& [by, count] :
       {std::pair("day", 9U + 7 + 5 + 3 + 2 * 4), std::pair("circuit", 6U)}) {
    const json whole = usage(std::string("by=") + by)["usage"];
    EXPECT_EQ(whole.size(), count);
    for (const int limit : {1, 2, 3, 6}) {
      json joined = json::array(), page{{"next_cursor", ""}};
      while (page.contains("next_cursor")) {
        page = usage(fmt::format("by={}&limit={}&cursor={}", by, limit,
                                 page["next_cursor"].get<std::string>()));
        ASSERT_EQ(page["total"]["cancelled"], 12);
        joined.insert(joined.end(), page["usage"].begin(), page["usage"].end());
      }
      EXPECT_EQ(joined, whole) << by << limit;
    }
  }
}

TEST_F(AccountsTest, UsageByCircuitNamesRevokedKeys) {
  add("vote", "key");
  EXPECT_FALSE(usage("by=circuit")["usage"].at(0).contains("key_revoked"));
  ASSERT_EQ(client().request("PUT", "/api/v1/circuits/vote@1/revocation", "").status, 200U);
  EXPECT_EQ(usage("by=circuit")["usage"].at(0)["key_revoked"], true);
}

TEST_F(AccountsTest, AListHasTheTasksOfOneVersionOrSize) {
  add("vote", "first");
  add("vote", "second");
  submit(kVote);
  const auto second = submit(R"({"circuit_type": "vote@2", "inputs": {"x": 1}})");
  submit(R"({"circuit_type": "test", "public_inputs": [1]})");
  const auto pair = submit(R"({"circuit_type": "test", "public_inputs": [1, 2]})");
  for (const auto& [circuit, id] : {std::pair("vote@2", second), {"test/2", pair}}) {
    const json tasks =
        client().get(std::string("/api/v1/proof?circuit_type=") + circuit).json()["tasks"];
    ASSERT_EQ(tasks.size(), 1U) << circuit;
    EXPECT_EQ(tasks[0]["task_id"], id.to_string());
  }
}

TEST_F(AccountsTest, OnlyOperatorsSeeTheUsageOfOtherProjects) {
  add("vote", "key", "shop");
  EXPECT_TRUE(store_->tasks().cancel(submit(kAddition), clock_.now()).ok());
  const std::string admin = issue("bank", store::Role::admin);
  const std::string all = issue("monitoring", store::Role::read, {.sees_all_metrics = true});
  options_.access.needs_api_keys = true;
  start();
  const auto get = [&](const std::string& key, const std::string& query) {
    return client().get("/api/v1/usage?" + query, {{"Authorization", "Bearer " + key}});
  };
  for (const char* query : {"by=project", "project=shop", "project=unknown"}) {
    EXPECT_EQ(get(admin, query).status, 403U) << query;
  }
  EXPECT_EQ(get(admin, "project=bank").status, 200U);
  EXPECT_EQ(get(all, "project=shop").json()["usage"].at(0)["circuit"], "vote@1");

  const json first = get(all, "by=project&limit=1").json();
  ASSERT_EQ(first["projects"].size(), 1U);
  EXPECT_EQ(first["projects"][0]["project"], "default");
  EXPECT_EQ(first["projects"][0]["cancelled"], 1);
  const json last = get(all, "by=project&limit=1&cursor=" + first.value("next_cursor", "")).json();
  EXPECT_EQ(last["projects"].at(0)["project"], "shop");
  EXPECT_EQ(last["projects"].at(0)["stored_bytes"], 7);
  EXPECT_EQ(last["total"]["cancelled"], 1);
  EXPECT_FALSE(last.contains("next_cursor"));
}

TEST_F(AccountsTest, UsageNamesAWrongParameter) {
  for (const std::string query :
       {"from=2023-02-30", "to=yesterday", "to=1969-12-31", "from=2023-11-15", "from=2022-11-13",
        "by=week", "cursor=x", "limit=0"}) {
    const auto reply = client().get("/api/v1/usage?" + query);
    EXPECT_EQ(reply.status, 400U) << query;
    EXPECT_THAT(reply.json().value("detail", ""),
                testing::StartsWith(query.substr(0, query.find('='))));
  }
  for (const char* query : {"from=2022-11-14", "to=1970-01-01", "to=9999-12-31"}) usage(query);
}

}  // namespace
}  // namespace zkp::cluster::gateway::accounts_test
