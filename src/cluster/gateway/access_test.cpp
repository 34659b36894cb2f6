#include <algorithm>
#include <fstream>
#include <iostream>
#include <map>

#include "base/test_source_path.h"
#include "cluster/gateway/access/token_handler.h"
#include "cluster/gateway/requests/limiters.h"
#include "cluster/gateway/requests/operations.h"
#include "cluster/gateway/test_gateway.h"
#include "cluster/store/upload_store.h"

namespace zkp::cluster::gateway {
namespace {

// Tests who may do what: API keys, roles, rate limits, visitors' tokens and dashboard sessions.

using namespace std::chrono_literals;
using io::http::TestReply;
using Headers = io::http::TestClient::Headers;
using nlohmann::json;
using store::Role;
using testing::HasSubstr;

// The credentials that an operation needs.
struct Need {
  std::string role;  // The role is empty if everybody may use the operation.
  bool takes_tokens = false;
  friend bool operator==(const Need&, const Need&) = default;
  friend void PrintTo(const Need& need, std::ostream* out) {
    *out << need.role << (need.takes_tokens ? " or a token" : "");
  }
};
using Needs = std::map<std::string, Need>;  // The key has the form "GET /path".

// Reads api/openapi.yaml: the lines "  /path:", "    method:" and "      security: [...]".
Needs described_needs() {
  std::ifstream file(base::source_path("api/openapi.yaml"));
  const std::string security = "      security: [", role = "{apiKey: [";
  Needs needs;
  std::string line, path, operation;
  while (std::getline(file, line) && !line.starts_with("components:")) {
    if (line.starts_with("  /")) path = line.substr(2, line.size() - 3);
    if (line.size() > 5 && line.starts_with("    ") && line[4] != ' ' && !path.empty()) {
      std::string method = line.substr(4, line.size() - 5);
      std::ranges::transform(method, method.begin(),
                             [](unsigned char c) { return std::toupper(c); });
      operation = method + " " + path;
    }
    if (!line.starts_with(security)) continue;
    const std::size_t begin = line.find(role);
    const std::size_t end = line.find(']');
    Need& need = needs[operation];
    need.takes_tokens = line.contains("browserToken");
    if (begin == std::string::npos) continue;
    need.role = line.substr(begin + role.size(), end - begin - role.size());
  }
  return needs;
}

class AccessTest : public GatewayTest {
 protected:
  AccessTest() {
    options_.access = {.needs_api_keys = true, .key_refresh_interval = 10ms};
    options_.cors_origins = {kShop};
  }

  TestReply send(const std::string& key, const std::string& method, const std::string& path,
                 const std::string& body = "", Headers headers = {}) {
    if (!key.empty()) headers.emplace_back("Authorization", "Bearer " + key);
    if (!body.empty()) headers.emplace_back("Content-Type", "application/json");
    return client().request(method, path, body, headers);
  }
  // Submits a task for the key's project, and returns its id.
  std::string submit_with(const std::string& key) {
    const auto reply = send(key, "POST", "/api/v1/proof", kAddition);
    EXPECT_EQ(reply.status, 202U) << reply.body;
    return reply.json()["task_id"];
  }
  // Registers the circuit "vote" with the key of proved_addition().
  void register_vote(const std::string& project) {
    store::Circuit circuit = proved_addition().circuit;
    circuit.program_digest = "sha256:" + std::string(64, 'd');
    EXPECT_TRUE(store_->circuits().register_circuit({{project}, "vote"}, circuit, {}).ok());
  }
  // Returns a token for pages of kShop and for the circuit "addition".
  std::string issue_token(const std::string& key, json more = json::object()) {
    more.update({{"circuits", {"addition"}}, {"origin", kShop}});
    const auto reply = send(key, "POST", "/api/v1/tokens", more.dump());
    EXPECT_EQ(reply.status, 201U) << reply.body;
    return reply.json()["token"];
  }
  static std::string verification_of(const std::string& circuit) {
    return claim_of(circuit, proved_addition().proof).dump();
  }

  static constexpr const char* kShop = "https://shop.example";
};

TEST_F(AccessTest, OperationsAndRolesMatchTheOpenApiFile) {
  Needs needs;
  for (const Operation& operation : operations()) {
    needs[std::string(operation.method) + " " + std::string(operation.pattern)] = {
        operation.role ? name_of(*operation.role) : "", operation.takes_tokens};
  }
  EXPECT_EQ(needs, described_needs());
}

// Sends a request for each operation from each kind of client, prints a table of the results, and
// compares them with api/openapi.yaml.
TEST_F(AccessTest, EachOperationIsServedToItsRolesOnly) {
  options_.max_stream_time = 0ms;
  start();
  struct Sender {
    const char* name;
    std::string credentials;
    std::optional<Role> role;
  };
  const std::string submitter = issue("shop", Role::submit), admin = issue("shop", Role::admin);
  const Sender senders[] = {
      {"nobody", "", {}},
      {"token", issue_token(submitter, {{"visitor", "ann"}}), Role::submit},
      {"read", issue("shop", Role::read), Role::read},
      {"submit", submitter, Role::submit},
      {"register", issue("shop", Role::register_circuits), Role::register_circuits},
      {"admin", admin, Role::admin},
      {"stranger", issue("mint", Role::admin), Role::admin}};
  // The requests refer to a task, a circuit and a key of the project "shop", and to a built-in
  // circuit, which all projects can use.
  register_vote("shop");
  store::Circuit built_in = proved_addition().circuit;
  // This task keeps the circuit from being deleted.
  EXPECT_TRUE(store_->tasks().submit({.project = {"shop"}, .statement = {"shop:vote@1"}}, 10).ok());
  built_in.id = {"test/1"};
  built_in.key_digest = "sha256:" + std::string(64, 'b');
  publish({built_in, {}});
  const std::string task = submit_with(admin);
  EXPECT_EQ(send(admin, "DELETE", "/api/v1/proof/" + task).status, 200U);
  const std::string other_key = id_of(issue("shop", Role::read));
  const std::map<std::string, std::string> bodies{
      {"POST /api/v1/proof", kAddition},
      {"POST /api/v1/api-keys", R"({"role": "read", "label": "a script"})"},
      {"POST /api/v1/verify", verification_of("vote")},
      {"PUT /api/v1/circuits/{type}/current", R"({"version": 1})"}};
  const store::Upload upload{.id = task::TaskId::make(clock_.now(), random_),
                             .project = {"shop"},
                             .visitor = "ann",
                             .kind = "share",
                             .parts = {1, 1},
                             .fingerprint = "f",
                             .expires_at = base::Time::max()};
  const store::Webhook webhook{.id = "wh_1", .project = {"shop"}, .url = kShop};
  const auto target = [&](std::string path) {
    const bool is_upload = path.starts_with("/api/v1/uploads");
    EXPECT_TRUE(store_->uploads().add(upload).ok());  // An earlier request may have deleted it.
    EXPECT_TRUE(store_->webhooks().add(webhook, {}).ok());
    const bool is_built_in = path.contains("{sizes}");
    for (const auto& [parameter, value] :
         std::map<std::string, std::string>{{"{id}", is_upload ? upload.id.to_string() : task},
                                            {"{type}", is_built_in ? "test" : "vote"},
                                            {"{sizes}", "1"},
                                            {"{number}", "0"},
                                            {"{digest}", proved_addition().circuit.key_digest},
                                            {"{key_id}", other_key},
                                            {"{webhook_id}", webhook.id},
                                            {"{file}", "app.js"},
                                            {"{page}", "api.html"}}) {
      const std::size_t at = path.find(parameter);
      if (at != std::string::npos) path.replace(at, parameter.size(), value);
    }
    return path;
  };
  // Returns whether the request refers to something that belongs to "shop".
  const auto is_private = [](const std::string& operation) {
    if (operation == "POST /api/v1/verify") return true;
    if (operation == "PUT /api/v1/circuits/{type}") return false;  // Each project has its own.
    return !operation.contains("{sizes}") &&
           (operation.contains("{id}") || operation.contains("_id}") ||
            operation.contains("{type}") || operation.contains("{digest}"));
  };
  const auto expected = [&](const std::string& operation, const Need& need, const Sender& sender) {
    if (need.role.empty()) return "served";
    if (!sender.role) return "401";
    const bool is_token = std::string(sender.name) == "token";
    if (is_token && !need.takes_tokens) return "403";
    if (*sender.role < store::parse_role(need.role).value()) return "403";
    return std::string(sender.name) == "stranger" && is_private(operation) ? "404" : "served";
  };

  std::string table = fmt::format("{:<60}", "");
  for (const Sender& sender : senders) table += fmt::format("{:<9}", sender.name);
  for (const auto& [operation, need] : described_needs()) {
    table += fmt::format("\n{:<60}", operation);
    const std::size_t space = operation.find(' ');
    const auto body = bodies.find(operation);
    for (const Sender& sender : senders) {
      const auto reply =
          send(sender.credentials, operation.substr(0, space), target(operation.substr(space + 1)),
               body == bodies.end() ? "" : body->second,
               std::string(sender.name) == "token" ? Headers{{"Origin", kShop}} : Headers());
      const bool is_served =
          reply.status < 500 && reply.status != 401 && reply.status != 403 && reply.status != 404;
      const std::string outcome = is_served ? "served" : std::to_string(reply.status);
      table += fmt::format("{:<9}", outcome);
      EXPECT_EQ(outcome, expected(operation, need, sender))
          << operation << " from " << sender.name << ": " << reply.body;
    }
  }
  std::cout << table << "\n";
}

TEST_F(AccessTest, StreamsAndWaitsShowOnlyTheCallersTasks) {
  const std::string shop = issue("shop", Role::admin), mint = issue("mint", Role::admin);
  const std::string token = issue_token(shop), task = submit_with(shop);
  const std::string other_circuit =
      send(shop, "POST", "/api/v1/proof", R"({"circuit_type": "test", "public_inputs": [1]})")
          .json()["task_id"];
  const std::string before = send(mint, "GET", "/api/v1/results").body;
  for (const std::string& id : {task, other_circuit}) send(shop, "DELETE", "/api/v1/proof/" + id);
  EXPECT_EQ(send(mint, "GET", "/api/v1/results").body, before);
  const std::string cursor = send(shop, "GET", "/api/v1/results").json()["next_cursor"];
  EXPECT_EQ(send(mint, "GET", "/api/v1/results?cursor=" + cursor).status, 400U);

  const json ids = json::array({task, other_circuit});
  const std::string wait = json{{"task_ids", ids}}.dump();
  EXPECT_EQ(send(mint, "POST", "/api/v1/proofs/wait", wait).json()["not_found"], ids);
  const json seen = send(token, "POST", "/api/v1/proofs/wait", wait, {{"Origin", kShop}}).json();
  EXPECT_EQ(seen["tasks"][0]["task_id"], task);
  EXPECT_EQ(seen["not_found"], json::array({other_circuit}));
  json labelled = json::parse(kAddition);
  labelled["labels"] = {{"order", "42"}};
  EXPECT_EQ(send(token, "POST", "/api/v1/proof", labelled.dump(), {{"Origin", kShop}}).status,
            403U);
}

TEST_F(AccessTest, TheStreamOfARevokedKeyEndsWithoutAnotherResult) {
  const std::string admin = issue("shop", Role::admin), reader = issue("shop", Role::read);
  auto stream = client();
  stream.send("GET /api/v1/results/events HTTP/1.0\r\nAuthorization: Bearer " + reader +
              "\r\n\r\n");
  stream.read_until("event: cursor");
  send(admin, "DELETE", "/api/v1/api-keys/" + id_of(reader));
  ASSERT_TRUE(
      base::eventually([&] { return send(reader, "GET", "/api/v1/session").status == 401; }));
  send(admin, "DELETE", "/api/v1/proof/" + submit_with(admin));
  const std::string rest = stream.read_until("event: result");
  EXPECT_THAT(rest, testing::HasSubstr("event: problem"));
  EXPECT_THAT(rest, testing::Not(testing::HasSubstr("event: result")));
}

TEST_F(AccessTest, ProjectsShareNothing) {
  const std::string shop = issue("shop", Role::admin), mint = issue("mint", Role::admin);
  register_vote("shop");
  const std::string task = submit_with(shop);
  const std::string path = "/api/v1/proof/" + task;
  EXPECT_EQ(send(mint, "GET", path).status, 404U);
  EXPECT_EQ(send(mint, "GET", path + "?wait=1s").status, 404U);
  EXPECT_EQ(send(mint, "DELETE", path).status, 404U);
  EXPECT_EQ(send(shop, "GET", path).json()["status"], "pending");
  EXPECT_EQ(send(mint, "GET", "/api/v1/proof").json()["tasks"], json::array());
  EXPECT_EQ(send(shop, "GET", "/api/v1/proof").json()["tasks"].size(), 1U);

  const auto circuits = [&](const std::string& key) {
    return send(key, "GET", "/api/v1/circuits").body;
  };
  EXPECT_THAT(circuits(shop), HasSubstr("vote@1"));
  EXPECT_THAT(circuits(mint), Not(HasSubstr("vote@1")));
  for (const char* name : {"vote", "vote@1", "shop:vote@1"}) {
    EXPECT_EQ(send(mint, "POST", "/api/v1/verify", verification_of(name)).status, 404U) << name;
    EXPECT_EQ(send(mint, "GET", std::string("/api/v1/circuits/") + name).status, 404U) << name;
    EXPECT_EQ(send(mint, "POST", "/api/v1/proof",
                   json({{"circuit_type", name}, {"inputs", json::object()}}).dump())
                  .status,
              404U)
        << name;
  }
  EXPECT_EQ(send(shop, "POST", "/api/v1/verify", verification_of("vote")).json()["verified"], true);

  // The same idempotency key in both projects names two tasks.
  const Headers once{{"Idempotency-Key", "order-1"}};
  const auto first = send(shop, "POST", "/api/v1/proof", kAddition, once);
  const auto second = send(mint, "POST", "/api/v1/proof", kAddition, once);
  EXPECT_EQ(second.status, 202U);
  EXPECT_NE(first.json()["task_id"], second.json()["task_id"]);
}

TEST_F(AccessTest, RejectsWrongKeys) {
  const std::string key = issue("shop", Role::admin), other = issue("shop", Role::admin);
  const auto missing = client().get("/api/v1/proof");
  EXPECT_EQ(missing.status, 401U);
  EXPECT_EQ(missing.header("WWW-Authenticate"), "Bearer");
  // The id and the secret do not match.
  const std::string mixed = key.substr(0, 21) + other.substr(21);
  const std::string unknown = "zkp_" + std::string(16, '0') + other.substr(20);
  for (const std::string& wrong : {mixed, unknown, key.substr(0, 30), std::string("x")}) {
    const auto reply = send(wrong, "GET", "/api/v1/proof");
    EXPECT_EQ(reply.status, 401U) << wrong;
    EXPECT_EQ(reply.header("WWW-Authenticate"), R"(Bearer error="invalid_token")");
    EXPECT_THAT(reply.body, Not(HasSubstr(wrong.substr(wrong.size() / 2)))) << reply.body;
  }
  EXPECT_EQ(client().get("/api/v1/proof", {{"Authorization", "Basic " + key}}).status, 401U);
  EXPECT_EQ(client().get("/api/v1/proof", {{"authorization", "bearer " + key}}).status, 200U);
}

// A client without a key cannot make the gateway keep its body in memory.
TEST_F(AccessTest, RejectsARequestBeforeItsBody) {
  auto client = this->client();
  client.send(
      "POST /api/v1/proof HTTP/1.1\r\nHost: localhost\r\n"
      "Content-Type: application/json\r\nContent-Length: 1000000\r\n\r\n");
  EXPECT_EQ(client.read().status, 401U);
}

TEST_F(AccessTest, ARevokedKeyStopsWorking) {
  const std::string key = issue("shop", Role::read);
  EXPECT_EQ(send(key, "GET", "/api/v1/proof").status, 200U);
  ASSERT_TRUE(store_->accounts().revoke_api_key(id_of(key), {}, clock_.now()).ok());
  ASSERT_TRUE(base::eventually([&] { return send(key, "GET", "/api/v1/proof").status != 200; }));
  EXPECT_EQ(send(key, "GET", "/api/v1/proof").status, 401U);
}

TEST_F(AccessTest, AKeyHasARateLimit) {
  const std::string limited = issue("shop", Role::read, {.max_requests_per_second = 1});
  TestReply reply;
  for (int i = 0; i < 100 && reply.status != 429; ++i) {
    reply = send(limited, "GET", "/api/v1/proof");
  }
  EXPECT_EQ(reply.status, 429U);
  EXPECT_EQ(reply.header("Retry-After"), "1");
  EXPECT_EQ(send(issue("shop", Role::read), "GET", "/api/v1/proof").status, 200U);
}

TEST_F(AccessTest, AKeyHasAQuotaOfWaitingTasks) {
  const std::string key = issue("shop", Role::submit, {.max_pending_tasks = 1});
  const std::string task = submit_with(key);
  const auto refused = send(key, "POST", "/api/v1/proof", kAddition);
  EXPECT_EQ(refused.status, 429U);
  EXPECT_EQ(refused.header("Retry-After"), "1");
  submit_with(issue("mint", Role::submit, {.max_pending_tasks = 1}));
  EXPECT_EQ(send(key, "DELETE", "/api/v1/proof/" + task).status, 200U);
  submit_with(key);
}

TEST_F(AccessTest, EachTaskOfABatchCountsForTheLimitsOfKeyAndToken) {
  const auto batch = [&](const std::string& credentials, const std::vector<json>& tasks,
                         Headers headers = {}) {
    const auto reply = send(credentials, "POST", "/api/v1/proofs", json{{"tasks", tasks}}.dump(),
                            std::move(headers));
    EXPECT_EQ(reply.status, 200U) << reply.body;
    return reply.json();
  };
  const json task = json::parse(kAddition);
  const std::vector<json> many(200, task);
  EXPECT_EQ(batch(issue("a", Role::submit, {.max_pending_tasks = 3}), many)["accepted"], 3);
  const std::string key = issue("shop", Role::submit);
  const auto start = std::chrono::steady_clock::now();
  for (const json& answer :
       {batch(issue("b", Role::submit, {.max_requests_per_second = 5}), many),
        batch(issue_token(key, {{"most_requests_per_second", 5}}), many, {{"Origin", kShop}})}) {
    // The limit admits five more for each second that has passed.
    const std::chrono::duration<double> passed = std::chrono::steady_clock::now() - start;
    EXPECT_GE(answer["accepted"].get<int>(), 5);
    EXPECT_LE(answer["accepted"].get<int>(), 6 + 5 * passed.count());
    EXPECT_THAT(answer["results"].dump(), HasSubstr("rate limit"));
  }
  json urgent = task;
  urgent["options"]["priority"] = 9;
  const json results = batch(issue_token(key), {urgent, {{"circuit_type", "test"}}, task},
                             {{"Origin", kShop}})["results"];
  EXPECT_EQ(results[0]["problem"]["status"], 403);
  EXPECT_EQ(results[1]["problem"]["status"], 403);
  EXPECT_TRUE(results[2].contains("task"));
}

TEST_F(AccessTest, TasksThatABatchRepeatsDoNotUseUpTheRate) {
  const std::string key = issue("shop", Role::submit, {.max_requests_per_second = 20});
  const std::string body = json{{"tasks", std::vector<json>(15, json::parse(kAddition))}}.dump();
  for (int i = 0; i < 4; ++i) {
    EXPECT_EQ(
        send(key, "POST", "/api/v1/proofs", body, {{"Idempotency-Key", "k"}}).json()["accepted"],
        15);
  }
}

TEST_F(AccessTest, ChangesAreLoggedWithTheirKey) {
  const std::string key = issue("shop", Role::register_circuits);
  register_vote("shop");
  store::Circuit second = proved_addition().circuit;
  second.key_digest = "sha256:" + std::string(64, 'e');
  ASSERT_TRUE(store_->circuits().register_circuit({{"shop"}, "vote"}, second, {}).ok());
  store::Submission submission{.id = task::TaskId::make(clock_.now(), random_),
                               .project = {"shop"},
                               .statement = {"shop:vote@2"},
                               .now = clock_.now()};
  ASSERT_TRUE(store_->tasks().submit(submission, 10).ok());
  complete(run_next(), proved_addition().proof);

  const auto reply = send(key, "PUT", "/api/v1/circuits/vote/current", R"({"version": 2})");
  EXPECT_EQ(reply.status, 200U) << reply.body;
  const auto entry = store_->accounts().audit_log({}).value().at(0);
  EXPECT_EQ(entry.author.name, "key " + id_of(key));
  EXPECT_EQ(entry.project.value, "shop");
  EXPECT_EQ(entry.change, "changed the current version of vote from vote@1 to vote@2");
}

TEST_F(AccessTest, ATokenIsForPagesOfItsOriginAndForItsCircuits) {
  const std::string key = issue("shop", Role::submit), token = issue_token(key);
  const auto from = [&](const std::string& origin) { return Headers{{"Origin", origin}}; };
  const auto accepted = send(token, "POST", "/api/v1/proof", kAddition, from(kShop));
  ASSERT_EQ(accepted.status, 202U) << accepted.body;
  EXPECT_EQ(accepted.header("Access-Control-Allow-Origin"), kShop);
  const std::string task = "/api/v1/proof/" + accepted.json()["task_id"].get<std::string>();
  EXPECT_EQ(send(token, "GET", task, "", from(kShop)).status, 200U);

  EXPECT_EQ(send(token, "GET", task).status, 403U);
  EXPECT_EQ(send(token, "GET", task, "", from("https://evil.example")).status, 403U);
  const char* const other_circuit = R"({"circuit_type": "test", "public_inputs": ["1"]})";
  EXPECT_EQ(send(token, "POST", "/api/v1/proof", other_circuit, from(kShop)).status, 403U);
  register_vote("shop");
  const json by_key{{"circuit_type", proved_addition().circuit.key_digest},
                    {"inputs", {{"a", "1"}}}};
  EXPECT_EQ(send(token, "POST", "/api/v1/proof", by_key.dump(), from(kShop)).status, 404U);
  EXPECT_EQ(send(key, "POST", "/api/v1/proof", by_key.dump()).status, 202U);
  const auto other = send(key, "POST", "/api/v1/proof", other_circuit);
  EXPECT_EQ(send(token, "GET", "/api/v1/proof/" + other.json()["task_id"].get<std::string>(), "",
                 from(kShop))
                .status,
            404U);
  EXPECT_EQ(send(token, "POST", "/api/v1/tokens", "{}", from(kShop)).status, 403U);
}

TEST_F(AccessTest, VisitorsCannotUseUpIdempotencyKeysOfTheServer) {
  const std::string key = issue("shop", Role::submit), token = issue_token(key);
  const char* const other_request = R"({"circuit_type": "addition", "private_inputs": ["5", "6"]})";
  const auto submit = [&](const std::string& sender, const char* request) {
    return send(sender, "POST", "/api/v1/proof", request,
                {{"Idempotency-Key", "order-1"}, {"Origin", kShop}});
  };
  const auto visitor = submit(token, other_request);
  EXPECT_EQ(visitor.status, 202U);
  EXPECT_EQ(submit(token, kAddition).status, 409U);
  EXPECT_EQ(submit(key, kAddition).status, 202U);
  EXPECT_EQ(submit(token, other_request).json()["task_id"], visitor.json()["task_id"]);

  // Another visitor cannot find out what the first visitor has sent.
  const std::string second = issue_token(key);
  EXPECT_EQ(submit(second, kAddition).status, 202U);
  EXPECT_EQ(submit(issue_token(key), other_request).status, 202U);
  EXPECT_NE(submit(second, kAddition).json()["task_id"], visitor.json()["task_id"]);
}

TEST_F(AccessTest, ANewTokenOfTheSameVisitorGetsTheSameTask) {
  const std::string key = issue("shop", Role::submit);
  const auto submit = [&](const char* visitor) {
    return send(issue_token(key, {{"visitor", visitor}}), "POST", "/api/v1/proof", kAddition,
                {{"Idempotency-Key", "order-1"}, {"Origin", kShop}})
        .json()["task_id"];
  };
  const json first = submit("ann");
  EXPECT_EQ(submit("ann"), first);
  EXPECT_NE(submit("bob"), first);
}

TEST_F(AccessTest, VisitorsLearnNothingAboutOtherCircuits) {
  const std::string token = issue_token(issue("shop", Role::submit));
  register_vote("shop");
  for (const char* body :
       {R"({"circuit_type": "vote", "inputs": {"guess": 1}})", R"({"circuit_type": "vote@1"})",
        R"({"circuit_type": "no_such_circuit"})", R"({"circuit_type": "test"})"}) {
    const auto reply = send(token, "POST", "/api/v1/proof", body, {{"Origin", kShop}});
    EXPECT_EQ(reply.status, 403U) << body;
    EXPECT_THAT(reply.body, HasSubstr("this token is for other circuits"));
  }
}

TEST_F(AccessTest, TheDigestOfAKeyMeansACircuitThatTheVisitorMayUse) {
  register_vote("shop");
  const auto vote = store_->circuits().current_circuit({{"shop"}, "vote"}).value();
  ASSERT_TRUE(store_->circuits().register_circuit({{"shop"}, "poll"}, vote, {}).ok());
  const std::string key = issue("shop", Role::submit);
  const auto status_with = [&](const char* allowed) {
    const json limits = {{"circuits", {allowed}}, {"origin", kShop}};
    const std::string token = send(key, "POST", "/api/v1/tokens", limits.dump()).json()["token"];
    const json task = {{"circuit_type", vote.key_digest}, {"inputs", {{"a", 1}}}};
    return send(token, "POST", "/api/v1/proof", task.dump(), {{"Origin", kShop}}).status;
  };
  EXPECT_EQ(status_with("poll"), 202U);
  EXPECT_EQ(status_with("vote"), 202U);
  EXPECT_EQ(status_with("other"), 404U);
}

TEST_F(AccessTest, VisitorsSendOnlySmallTasksWithoutOptions) {
  const std::string key = issue("shop", Role::submit), token = issue_token(key);
  const auto status = [&](const std::string& sender, const json& body) {
    return send(sender, "POST", "/api/v1/proof", body.dump(), {{"Origin", kShop}}).status;
  };
  json body = json::parse(kAddition);
  body["options"] = {{"priority", 9}};
  EXPECT_EQ(status(token, body), 403U);
  EXPECT_EQ(status(key, body), 202U);
  body = json::parse(kAddition);
  body["private_inputs"][0] = std::string(300 << 10, '0') + "3";
  EXPECT_EQ(status(token, body), 413U);
  EXPECT_NE(status(key, body), 413U);
  EXPECT_NE(status(issue_token(key, {{"most_request_kib", 400}}), body), 413U);
}

TEST_F(AccessTest, WithoutApiKeysPagesOfOtherWebsitesNeedAToken) {
  options_.access.needs_api_keys = false;
  start();
  const Headers from_shop{{"Origin", kShop}};
  EXPECT_EQ(send("", "GET", "/api/v1/proof", "", from_shop).status, 401U);
  EXPECT_EQ(send("", "POST", "/api/v1/proof", kAddition, from_shop).status, 401U);
  for (const char* sent : {"", "expired"}) {
    EXPECT_THAT(send(sent, "POST", "/api/v1/proof", kAddition, from_shop).body,
                testing::HasSubstr("POST /api/v1/tokens without a key"));
  }
  const std::string token = issue_token("");
  EXPECT_EQ(send(token, "POST", "/api/v1/proof", kAddition, from_shop).status, 202U);
  EXPECT_EQ(send(token, "GET", "/api/v1/proof", "", from_shop).status, 403U);
  EXPECT_EQ(send("", "GET", "/api/v1/proof").status, 200U);
}

// While the database does not answer, the gateway cannot know whether a key has been revoked.
TEST_F(AccessTest, KeysStopWorkingIfTheDatabaseDoesNotAnswer) {
  const std::string key = issue("shop", Role::read);
  options_.access.trust_keys = 2s;
  start_on(faulty_);
  EXPECT_EQ(send(key, "GET", "/api/v1/circuits").status, 200U);
  faulty_.set([](std::string_view call) {
    using Fault = store::FaultyStore::Fault;
    return call == "api_keys" ? Fault::not_sent : Fault::none;
  });
  TestReply reply;
  ASSERT_TRUE(base::eventually(
      [&] { return (reply = send(key, "GET", "/api/v1/circuits")).status != 200; }));
  EXPECT_EQ(reply.status, 503U);
  faulty_.heal();
  ASSERT_TRUE(base::eventually([&] { return send(key, "GET", "/api/v1/circuits").status == 200; }));
}

TEST_F(AccessTest, ATokenEndsAndCannotBeForged) {
  const std::string key = issue("shop", Role::submit);
  const std::string token = issue_token(key, {{"duration_s", 60}});
  const std::string other = issue_token(key, {{"duration_s", 61}});
  const auto status = [&](const std::string& sent) {
    return send(sent, "POST", "/api/v1/proof", kAddition, {{"Origin", kShop}}).status;
  };
  EXPECT_EQ(status(token), 202U);
  const std::size_t signature = token.rfind('_') + 1;
  for (const std::string& forged :
       {token.substr(0, signature) + other.substr(other.rfind('_') + 1), token + "0",
        token.substr(0, signature), token.substr(0, signature - 1), std::string("zkt_"),
        std::string("zkt__")}) {
    EXPECT_EQ(status(forged), 401U) << forged;
  }
  clock_.advance(60s);
  EXPECT_EQ(status(token), 401U);
  EXPECT_EQ(status(other), 202U);
}

TEST_F(AccessTest, ATokenHasARateLimit) {
  const std::string key = issue("shop", Role::submit);
  const std::string token = issue_token(key, {{"most_requests_per_second", 1}});
  unsigned status = 0;
  for (int i = 0; i < 100 && status != 429; ++i) {
    status = send(token, "POST", "/api/v1/proof", kAddition, {{"Origin", kShop}}).status;
  }
  EXPECT_EQ(status, 429U);
  EXPECT_EQ(send(key, "GET", "/api/v1/proof").status, 200U);
}

TEST_F(AccessTest, ATokenNamesKnownOriginsAndCircuits) {
  const std::string key = issue("shop", Role::submit);
  for (const char* body :
       {"{}", R"({"circuits": ["vote"]})",
        R"({"circuits": ["vote"], "origin": "https://x.example"})",
        R"({"circuits": [], "origin": "https://shop.example"})",
        R"({"circuits": ["vote@1"], "origin": "https://shop.example"})",
        R"({"circuits": ["vote"], "origin": "https://shop.example", "visitor": ""})",
        R"({"circuits": ["vote"], "origin": "https://shop.example", "duration_s": 3601})"}) {
    EXPECT_EQ(send(key, "POST", "/api/v1/tokens", body).status, 422U) << body;
  }
}

class UploadTest : public AccessTest {
 protected:
  // Begins to register a circuit. Returns when the gateway asks for the body or refuses it.
  static std::string begin(io::http::TestClient& client, const std::string& key) {
    client.send(
        fmt::format("PUT /api/v1/circuits/vote HTTP/1.1\r\nHost: localhost\r\n"
                    "Authorization: Bearer {}\r\nExpect: 100-continue\r\n"
                    "Content-Type: multipart/form-data; boundary=b\r\n"
                    "Content-Length: {}\r\n\r\n",
                    key, kEmptyForm.size()));
    return client.read_until("\r\n\r\n");
  }
  static constexpr std::string_view kEmptyForm = "--b--\r\n";
};

TEST_F(UploadTest, NeedsAKeyAlsoAtItsEnd) {
  const std::string key = issue("shop", Role::register_circuits);
  auto valid = client(), late = client();
  EXPECT_THAT(begin(valid, key), HasSubstr("100 Continue"));
  EXPECT_THAT(begin(late, key), HasSubstr("100 Continue"));
  valid.send(kEmptyForm);
  EXPECT_EQ(valid.read().status, 422U);  // The form has no files.
  ASSERT_TRUE(store_->accounts().revoke_api_key(id_of(key), {}, clock_.now()).ok());
  ASSERT_TRUE(base::eventually([&] { return send(key, "GET", "/api/v1/proof").status != 200; }));
  late.send(kEmptyForm);
  EXPECT_EQ(late.read().status, 403U);
}

TEST_F(UploadTest, OneProjectLeavesUploadsToOthers) {
  const std::string shop = issue("shop", Role::register_circuits);
  auto first = client(), second = client(), third = client(), other = client();
  EXPECT_THAT(begin(first, shop), HasSubstr("100 Continue"));
  EXPECT_THAT(begin(second, shop), HasSubstr("100 Continue"));
  EXPECT_THAT(begin(third, shop), HasSubstr("429 Too Many Requests"));
  EXPECT_THAT(begin(other, issue("mint", Role::register_circuits)), HasSubstr("100 Continue"));
}

TEST(Permits, EndWithTheirLastCopy) {
  Permits permits({.all = 3, .per_owner = 2});
  auto first = permits.try_take("a");
  const auto copy = first, second = permits.try_take("a");
  EXPECT_TRUE(first && second);
  EXPECT_FALSE(permits.try_take("a"));
  const auto other = permits.try_take("b");
  EXPECT_TRUE(other);
  EXPECT_FALSE(permits.try_take("c"));
  first.reset();
  EXPECT_FALSE(permits.try_take("a"));
}

class SessionTest : public AccessTest {
 protected:
  // Logs in, and returns the cookie.
  std::string log_in(const std::string& key, const std::string& origin = "http://localhost") {
    const auto reply = send(key, "POST", "/api/v1/session", "", {{"Origin", origin}});
    EXPECT_EQ(reply.status, 201U) << reply.body;
    cookie_ = reply.header("Set-Cookie");
    return cookie_.substr(0, cookie_.find(';'));
  }
  unsigned status_with(const std::string& cookie, const std::string& method = "GET",
                       const std::string& path = "/api/v1/proof") {
    return client().request(method, path, "", {{"Cookie", cookie}}).status;
  }
  std::string cookie_;  // The cookie with its attributes.
};

TEST_F(SessionTest, ReplacesTheApiKeyInBrowsers) {
  const std::string key = issue("shop", Role::submit);
  const std::string session = log_in(key);
  EXPECT_THAT(cookie_, testing::AllOf(HasSubstr("; HttpOnly"), HasSubstr("; SameSite=Strict"),
                                      Not(HasSubstr("; Secure")), Not(HasSubstr(key.substr(21)))));
  EXPECT_EQ(status_with(session), 200U);
  EXPECT_EQ(status_with("a=1; " + session + "; b=2"), 200U);
  EXPECT_EQ(status_with(session, "GET", "/api/v1/cluster"), 403U);
  EXPECT_EQ(status_with(session, "POST", "/api/v1/session"), 403U);  // Renewal is refused.
  const std::string secure = log_in(key, "https://localhost");
  EXPECT_THAT(cookie_, testing::AllOf(testing::StartsWith("__Host-zkp_session="),
                                      HasSubstr("; Path=/;"), HasSubstr("; Secure")));
  EXPECT_EQ(status_with("zkp_session=planted; " + secure), 200U);
  EXPECT_THAT(client().request("DELETE", "/api/v1/session", "").header("Set-Cookie"),
              testing::StartsWith("zkp_session=; Path=/; Max-Age=0;"));
}

TEST_F(SessionTest, SaysWhoSentTheRequest) {
  const std::string key = issue("shop", Role::submit);
  json expected{
      {"project", "shop"}, {"role", "submit"}, {"key_id", id_of(key)}, {"session", false}};
  EXPECT_EQ(send(key, "GET", "/api/v1/session").json(), expected);
  expected["session"] = true;
  EXPECT_EQ(client().get("/api/v1/session", {{"Cookie", log_in(key)}}).json(), expected);
  EXPECT_EQ(client().get("/api/v1/session").status, 401U);

  options_.access.needs_api_keys = false;
  start();
  EXPECT_EQ(
      client().get("/api/v1/session").json(),
      json({{"project", "default"}, {"role", "admin"}, {"session", false}, {"all_metrics", true}}));
}

// Browsers also send the cookie with requests from other pages of the same site.
TEST_F(SessionTest, IsOnlyForPagesOfTheDashboard) {
  const std::string session = log_in(issue("shop", Role::read));
  EXPECT_EQ(client().get("/api/v1/proof", {{"Cookie", session}, {"Origin", kShop}}).status, 401U);
}

TEST_F(SessionTest, CannotBeForged) {
  const std::string session = log_in(issue("shop", Role::read));
  const std::string other = log_in(issue("shop", Role::admin));
  const std::size_t claim = session.find('=') + 1, signature = session.rfind('_') + 1;
  for (const std::string& forged : {other.substr(0, signature) + session.substr(signature),
                                    session.substr(0, signature), session.substr(0, claim) + "x"}) {
    EXPECT_EQ(status_with(forged), 401U) << forged;
  }
}

TEST_F(SessionTest, Ends) {
  const std::string key = issue("shop", Role::read);
  const std::string session = log_in(key);
  clock_.advance(TokenHandler::kSessionDuration - 1min);
  EXPECT_EQ(status_with(session), 200U);
  clock_.advance(1min);
  EXPECT_EQ(status_with(session), 401U);

  const std::string next = log_in(key);
  ASSERT_TRUE(store_->accounts().revoke_api_key(id_of(key), {}, clock_.now()).ok());
  ASSERT_TRUE(base::eventually([&] { return status_with(next) != 200; }));
  EXPECT_EQ(status_with(next), 401U);
}

TEST_F(SessionTest, ALogoutHoldsOnAllGatewaysAtOnce) {
  const auto second = new_gateway(*store_, fingerprints_).value();
  const auto status_at_second = [&](const std::string& cookie) {
    return io::http::TestClient(second->address())
        .get("/api/v1/proof", {{"Cookie", cookie}})
        .status;
  };
  const std::string key = issue("shop", Role::read);
  const std::string session = log_in(key), other = log_in(key);
  EXPECT_EQ(status_at_second(session), 200U);
  EXPECT_EQ(status_with(session, "DELETE", "/api/v1/session"), 200U);
  EXPECT_EQ(status_at_second(session), 401U);
  EXPECT_EQ(status_with(session), 401U);
  EXPECT_EQ(send(session.substr(session.find('=') + 1), "GET", "/api/v1/proof").status, 401U);
  EXPECT_EQ(status_with(session, "DELETE", "/api/v1/session"), 200U);
  EXPECT_EQ(status_with(other), 200U);
}

TEST_F(SessionTest, ItsStreamEndsWithoutAnotherResult) {
  const std::string key = issue("shop", Role::submit), session = log_in(key);
  auto stream = client();
  stream.send("GET /api/v1/results/events HTTP/1.0\r\nCookie: " + session + "\r\n\r\n");
  stream.read_until("event: cursor");
  ASSERT_EQ(status_with(session, "DELETE", "/api/v1/session"), 200U);
  send(key, "DELETE", "/api/v1/proof/" + submit_with(key));
  EXPECT_THAT(stream.read_until("event: result"), Not(HasSubstr("event: result")));
}

TEST_F(SessionTest, ALogoutIsNotRateLimitedAndFailsIfItIsNotStored) {
  start_on(faulty_);
  const std::string session = log_in(issue("shop", Role::read, {.max_requests_per_second = 1}));
  using Fault = store::FaultyStore::Fault;
  faulty_.set(
      [](std::string_view call) { return call == "end_session" ? Fault::not_sent : Fault::none; });
  const auto failed = client().request("DELETE", "/api/v1/session", "", {{"Cookie", session}});
  EXPECT_EQ(failed.status, 503U);
  EXPECT_EQ(failed.header("Set-Cookie"), "");
  faulty_.heal();
  EXPECT_EQ(status_with(session, "DELETE", "/api/v1/session"), 200U);
  EXPECT_EQ(status_with(session), 401U);
}

TEST_F(SessionTest, DoesNothingForATabThatNamesAnotherKey) {
  const std::string shop = issue("shop", Role::admin), bank = issue("bank", Role::admin);
  const std::string session = log_in(bank);
  const auto request = [&](const char* method, const char* path, const std::string& id) {
    return client().request(method, path, "", {{"Cookie", session}, {"X-Key-Id", id}});
  };
  for (const auto& [method, path] : {std::pair("GET", "/api/v1/api-keys"),
                                     {"POST", "/api/v1/proof"},
                                     {"DELETE", "/api/v1/session"}}) {
    EXPECT_EQ(request(method, path, id_of(shop)).json()["type"], "urn:zkp:problem:other_key");
    EXPECT_EQ(request(method, path, "none").status, 409U);
  }
  EXPECT_EQ(request("GET", "/api/v1/api-keys", id_of(bank)).status, 200U);

  options_.access.needs_api_keys = false;
  start();
  EXPECT_EQ(request("GET", "/api/v1/proof", id_of(bank)).status, 409U);
  EXPECT_EQ(request("GET", "/api/v1/proof", "none").status, 200U);
}

TEST(RateLimit, AllowsTheRequestsOfOneSecondAtOnce) {
  RateLimit::Clock::time_point now{};
  RateLimit limit(2, now);
  EXPECT_TRUE(limit.try_acquire(now));
  EXPECT_TRUE(limit.try_acquire(now));
  EXPECT_FALSE(limit.try_acquire(now));
  EXPECT_FALSE(limit.try_acquire(now + 499ms));
  EXPECT_TRUE(limit.try_acquire(now + 501ms));
  EXPECT_FALSE(limit.try_acquire(now + 501ms));
  EXPECT_FALSE(limit.try_acquire(now));  // Another thread may have read the clock earlier.
  now += 1h;
  EXPECT_TRUE(limit.try_acquire(now));
  EXPECT_TRUE(limit.try_acquire(now));
  EXPECT_FALSE(limit.try_acquire(now));
}

TEST(RateLimit, ZeroMeansNoLimit) {
  RateLimit limit(0, {});
  for (int i = 0; i < 1000; ++i) EXPECT_TRUE(limit.try_acquire({}));
}

}  // namespace
}  // namespace zkp::cluster::gateway
