#include <functional>
#include <set>

#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <openssl/hmac.h>

#include "base/crypto/base64.h"
#include "cluster/gateway/test_gateway.h"
#include "cluster/gateway/webhooks/backlog.h"
#include "cluster/gateway/webhooks/retry_rules.h"
#include "io/http/awaiting.h"
#include "io/http/server.h"

// Tests webhooks, with a receiver on the loopback interface.
namespace zkp::cluster::gateway::webhooks_test {
namespace {

namespace http = io::http;
using namespace std::chrono_literals;
using nlohmann::json;

struct Delivery {
  std::string name, id, timestamp, signatures, body;

  [[nodiscard]] bool is_signed_with(const std::string& secret) const {
    const base::Bytes key = base::from_base64(secret.substr(6)).value();
    const std::string content = id + "." + timestamp + "." + body;
    base::Sha256Digest code{};
    HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()), base::as_bytes(content).data(),
         content.size(), code.data(), nullptr);
    return (" " + signatures + " ").contains(" v1," + base::to_base64(code) + " ");
  }
};

// Records the requests for /hooks/NAME. It holds a request for as long as its rule gives status 0.
class Receiver {
 public:
  using Rule = std::function<http::Response(const Delivery&)>;

  Receiver() {
    http::Router router;
    router.add("POST", "/hooks/{name}",
               [this](const http::Request& request) { return take(request); });
    server_ = http::Server::start({.listen = "127.0.0.1:0"}, std::move(router), random_).value();
  }
  ~Receiver() {
    answer_with(200);
    server_->stop();
  }

  [[nodiscard]] std::string url() const { return "http://" + server_->address() + "/hooks/"; }
  void answer(Rule rule) {
    const std::lock_guard lock(mutex_);
    rule_ = std::move(rule);
  }
  void answer_with(int status) {
    answer([status](const Delivery&) { return http::Response{.status = status}; });
  }
  std::vector<Delivery> deliveries() {
    const std::lock_guard lock(mutex_);
    return deliveries_;
  }
  // Waits for the delivery with this number, counted from 1.
  Delivery await(std::size_t number) {
    EXPECT_TRUE(base::eventually([&] { return deliveries().size() >= number; }));
    return deliveries().at(number - 1);
  }

 private:
  http::Awaitable<base::Result<http::Response>> take(const http::Request& request) {
    const auto header = [&](const char* name) {
      return std::string(request.header(name).value_or(""));
    };
    const Delivery delivery{request.parameter("name"), header("webhook-id"),
                            header("webhook-timestamp"), header("webhook-signature"),
                            std::string(request.body)};
    boost::asio::steady_timer timer(co_await boost::asio::this_coro::executor);
    for (bool is_new = true;; is_new = false) {
      {
        const std::lock_guard lock(mutex_);
        if (is_new) deliveries_.push_back(delivery);
        if (http::Response response = rule_(delivery); response.status != 0) co_return response;
      }
      timer.expires_after(40ms);  // Hundreds of requests can be held at once.
      co_await timer.async_wait(http::kNoThrow);
    }
  }

  base::SystemRandom random_;
  std::mutex mutex_;
  Rule rule_ = [](const Delivery&) { return http::Response(); };
  std::vector<Delivery> deliveries_;
  std::unique_ptr<http::Server> server_;
};

class WebhooksTest : public GatewayTest {
 protected:
  static constexpr const char* kOtherCircuit =
      R"({"circuit_type": "test", "public_inputs": [1], "labels": {"a": "1"}})";

  WebhooksTest() {
    options_.webhooks = {.destinations = WebhookDestinations::parse({receiver_.url()}).value(),
                         .timeout = 2 * base::kTestTimeout,
                         .poll_interval = 5ms,
                         .lease = 2 * base::kTestTimeout};
  }
  ~WebhooksTest() override { gateway_.reset(); }

  // Creates a webhook, to which state() and post() refer from then on.
  json create(const std::string& name = "a", json more = json::object()) {
    more["url"] = receiver_.url() + name;
    const auto reply = client().post("/api/v1/webhooks", more.dump());
    EXPECT_EQ(reply.status, 201U) << reply.body;
    path_ = "/api/v1/webhooks/" + reply.json()["webhook_id"].get<std::string>();
    return reply.json();
  }
  json state() { return client().get(path_).json(); }
  json post(const std::string& action) { return client().post(path_ + action, "").json(); }
  bool reaches(const char* member, const json& value) {
    return base::eventually([&] { return state()[member] == value; });
  }
  bool fails_with(const std::string& message) {
    return base::eventually([&] {
      return state().value("last_error", json::object()).value("message", "").starts_with(message);
    });
  }
  std::string end_task(const std::string& body = kAddition) {
    const auto id = submit(body);
    EXPECT_TRUE(store_->tasks().cancel(id, clock_.now()).ok());
    return id.to_string();
  }

  Receiver receiver_;
  std::string path_;
};

TEST(WebhookDestinationsTest, AllowOnlyWhatTheOperatorHasNamed) {
  const auto allowed =
      WebhookDestinations::parse({"https://Shop.example/hooks", "http://[::1]:81", ""}).value();
  for (const char* url :
       {"https://shop.example/hooks", "HTTPS://SHOP.EXAMPLE:443/hooks/a%20b?c=/../d",
        "https://shop.example/hooks?a", "https://shop.example/hooks/[a]?b=100%", "http://[::1]:81",
        "http://[::1]:081/a"}) {
    EXPECT_TRUE(allowed.allows(url)) << url;
    EXPECT_FALSE(WebhookDestinations().allows(url)) << url;
  }
  for (const char* url : {"",
                          "http://shop.example/hooks",
                          "https://shop.example:444/hooks",
                          "https://shop.example/",
                          "https://shop.example/hooks2",
                          "https://shop.example/Hooks",
                          "https://shop.example?/hooks",
                          "https://shop.example.other.example/hooks",
                          "https://myshop.example/hooks",
                          "https://shop.example@other.example/hooks",
                          "https://a@shop.example/hooks",
                          "https://other.example\\@shop.example/hooks",
                          "https://other.example#shop.example/hooks",
                          "https://shop.example/hooks/../admin",
                          "https://shop.example/hooks/%2e%2E/admin",
                          "https://shop.example/hooks/..;/admin",
                          "https://shop.example/hooks/..%2fadmin",
                          "https://shop.example/hooks/%252e%252e/admin",
                          "https://shop.example/hooks/a\r\nB: c",
                          "https://shop.example:65979/hooks",
                          "https://shop.example:/hooks",
                          "https:shop.example/hooks",
                          "http://[::1]",
                          "http://[::1:81",
                          "ftp://shop.example/hooks"}) {
    EXPECT_FALSE(allowed.allows(url)) << url;
  }
  for (const char* url : {"*", "shop.example", "https://*.example", "https://shop.example/?a"})
    EXPECT_FALSE(WebhookDestinations::parse({url}).ok()) << url;
}

TEST(WebhookRetryTest, DelaysGrowToADayWithJitter) {
  EXPECT_EQ(retry_delay(1, 0s, 0), 5s);
  EXPECT_EQ(retry_delay(1, 0s, 100), 5500ms);
  EXPECT_EQ(retry_delay(1, 90s, 0), 90s);
  EXPECT_EQ(retry_delay(1, std::chrono::seconds::max(), 0), 24h);
  EXPECT_EQ(retry_delay(1000, 0s, 0), 24h);
  EXPECT_LT(retry_delay(1000, 0s, 199), kRetryHorizon);
}

TEST(WebhookRetryTest, OnlyNewTasksShowThatAReceiverIsDown) {
  const base::Time now = base::from_unix_ms(1'800'000'000'000);
  store::WebhookProgress progress{.retries = 1};
  for (int i = 0; i < 10; ++i) note_answer(progress, {503}, false, now);
  for (int i = 0; i < 10; ++i) note_answer(progress, {500}, true, now);
  EXPECT_FALSE(is_probe_due(progress, now + 1h));
  for (int i = 0; i < 10; ++i) note_answer(progress, {.failure = "caf\xe9"}, true, now);
  EXPECT_EQ(progress.last_error, "no answer: caf?");
  EXPECT_TRUE(may_send(progress, now));
  EXPECT_FALSE(is_probe_due(progress, now + 29s));
  EXPECT_TRUE(is_probe_due(progress, now + 30s));
  note_answer(progress, {429}, true, now);
  EXPECT_EQ(progress.paused_until, now + 1s);
  EXPECT_TRUE(may_send(progress, now - std::chrono::days(365)));
  note_answer(progress, {204}, true, now);
  for (int i = 0; i < 10; ++i) note_answer(progress, {502}, true, now);
  EXPECT_FALSE(would_end_outage(progress, true, now + 59s)) << "it refuses only some tasks";
  EXPECT_TRUE(would_end_outage(progress, true, now + 60s));
}

TEST_F(WebhooksTest, DeliversLaterTasksWithTheirResultsAndSignatures) {
  end_task();
  const std::string secret = create()["secret"];
  const std::string id = submit(kAddition).to_string();
  publish(proved_addition());
  const auto before = base::SystemClock().now();
  complete(run_next(), proved_addition().proof);
  const Delivery delivery = receiver_.await(1);
  EXPECT_EQ(delivery.id, id);
  EXPECT_TRUE(delivery.is_signed_with(secret));
  EXPECT_GE(std::stoll(delivery.timestamp), base::to_unix_ms(before) / 1000);
  json task = client().get("/api/v1/proof/" + id).json();
  task.erase("history");
  EXPECT_EQ(
      json::parse(delivery.body),
      (json{{"type", "task.completed"}, {"timestamp", task["completed_at"]}, {"data", task}}));
  EXPECT_TRUE(reaches("delivered", 1));
  EXPECT_EQ(state()["backlog"], 0);
  EXPECT_THAT(client().get("/api/v1/webhooks").body, testing::Not(testing::HasSubstr("whsec_")));
  EXPECT_EQ(client().request("DELETE", path_, "").status, 200U);
  EXPECT_EQ(client().get(path_).status, 404U);
  EXPECT_EQ(client().get("/api/v1/audit-log").json()["entries"].size(), 2U);
}

TEST_F(WebhooksTest, DeliversOnlyWhatItsFilterSelects) {
  create("failures", {{"event_types", {"task.failed"}}});
  create("votes", {{"circuit_type", "vote"}});
  EXPECT_EQ(create("orders", {{"labels", {{"a", "1"}}}})["labels"], (json{{"a", "1"}}));
  end_task();
  const std::string id = end_task(kOtherCircuit);
  EXPECT_TRUE(base::eventually([&] {
    return std::ranges::all_of(client().get("/api/v1/webhooks").json().at("webhooks"),
                               [](const json& webhook) { return webhook["backlog"] == 0; });
  }));
  ASSERT_EQ(receiver_.deliveries().size(), 1U);
  EXPECT_EQ(receiver_.await(1).id, id);
}

TEST_F(WebhooksTest, TheOperatorsListAppliesAtCreationAndAtDelivery) {
  const auto status_for = [&](const json& body) {
    return client().post("/api/v1/webhooks", body.dump()).status;
  };
  const std::string url = receiver_.url() + "a";
  EXPECT_EQ(status_for({{"url", receiver_.url() + "../admin"}}), 422U);
  EXPECT_EQ(status_for({{"url", url}, {"event_types", {"task.running"}}}), 422U);
  EXPECT_EQ(status_for({{"url", url}, {"circuit_type", "vote@1"}}), 422U);
  create("a");
  const std::string first = path_;
  create("b");
  options_.webhooks.destinations = {};
  start();
  EXPECT_EQ(status_for({{"url", url}}), 403U);
  options_.webhooks.destinations = WebhookDestinations::parse({receiver_.url() + "b"}).value();
  start();
  EXPECT_EQ(status_for({{"url", url}}), 403U);
  end_task();
  EXPECT_TRUE(reaches("delivered", 1));
  EXPECT_EQ(receiver_.deliveries().size(), 1U);
  path_ = first;
  EXPECT_EQ(state()["state"], "not_allowed");
  EXPECT_EQ(state()["backlog"], 1);
}

TEST_F(WebhooksTest, ARefusedTaskIsRepeatedAndHoldsUpNoOther) {
  create();
  receiver_.answer([](const Delivery& delivery) {
    const bool is_refused = json::parse(delivery.body)["data"]["circuit_type"] == "test";
    return http::Response{.status = is_refused ? 500 : 200, .body = "private words"};
  });
  const std::string refused = end_task(kOtherCircuit);
  for (int i = 0; i < 100; ++i) end_task();
  EXPECT_TRUE(reaches("delivered", 100));
  EXPECT_TRUE(reaches("backlog", 1));
  EXPECT_TRUE(
      reaches("last_error", {{"at", base::to_rfc3339(clock_.now())}, {"message", "status 500"}}));
  EXPECT_EQ(receiver_.deliveries().size(), 101U);
  clock_.advance(6s);
  EXPECT_EQ(receiver_.await(102).id, refused);
  EXPECT_TRUE(base::eventually(
      [&] { return state().value("next_retry_at", "") >= base::to_rfc3339(clock_.now() + 30s); }));
  // A clock that goes back by a year does not postpone the retry by a year.
  receiver_.answer_with(204);
  clock_.advance(-std::chrono::days(365));
  EXPECT_EQ(receiver_.await(103).id, refused);
  EXPECT_TRUE(reaches("backlog", 0));
  EXPECT_EQ(state()["state"], "active");
}

// The clock stands still, so no pause would ever end.
TEST_F(WebhooksTest, ManyTasksThatMeetAProxysErrorHoldUpNoOtherAndAreAProblem) {
  const std::string id = create()["webhook_id"];
  receiver_.answer([](const Delivery& delivery) {
    return http::Response{
        .status = json::parse(delivery.body)["data"]["circuit_type"] == "test" ? 502 : 200};
  });
  end_task();
  receiver_.await(1);
  for (int i = 0; i < 40; ++i) end_task(kOtherCircuit);
  end_task();
  EXPECT_TRUE(reaches("delivered", 2));
  receiver_.await(42);
  end_task();
  EXPECT_TRUE(reaches("delivered", 3));
  EXPECT_TRUE(reaches("backlog", 40));
  EXPECT_THAT(client().get("/api/v1/cluster").json()["problems"].dump(),
              testing::AllOf(testing::HasSubstr("webhook_failing"), testing::HasSubstr(id),
                             testing::HasSubstr("status 502")));
  const std::string labels = R"({project="default",webhook=")" + id + "\"} ";
  EXPECT_THAT(client().get("/metrics").body,
              testing::AllOf(testing::HasSubstr("zkp_webhook_backlog" + labels + "40"),
                             testing::HasSubstr("zkp_webhook_has_problem" + labels + "1")));
  receiver_.answer_with(200);
  post("/resume");
  EXPECT_TRUE(reaches("backlog", 0));
  EXPECT_THAT(client().get("/api/v1/cluster").body, testing::Not(testing::HasSubstr("webhook")));
}

TEST_F(WebhooksTest, ANewTaskPassesHundredsThatHang) {
  options_.webhooks.timeout = 8s;
  start();
  create();
  receiver_.answer([](const Delivery& delivery) {
    return http::Response{.status = delivery.body.contains(R"("circuit_type":"test")") ? 0 : 200};
  });
  for (int i = 0; i < 400; ++i) end_task(kOtherCircuit);
  const std::string good = end_task();
  const auto earlier = std::ssize(receiver_.deliveries());
  std::vector<Delivery> tried;
  ASSERT_TRUE(base::eventually([&] {
    tried = receiver_.deliveries();
    return std::ranges::count(tried, good, &Delivery::id) > 0;
  }));
  EXPECT_LT(std::ranges::find(tried, good, &Delivery::id) - tried.begin(), earlier + 64);
  EXPECT_LE(state()["delivered"], 1);
  receiver_.answer_with(200);
  // On a busy machine, any delivery can time out, and its retry is due only if the clock goes on.
  EXPECT_TRUE(base::eventually([&] {
    const json webhook = state();
    if (webhook.value("next_retry_at", "") > base::to_rfc3339(clock_.now())) clock_.advance(6s);
    return webhook["backlog"] == 0;
  }));
  std::set<std::string> received;
  for (const Delivery& delivery : receiver_.deliveries()) received.insert(delivery.id);
  EXPECT_EQ(received.size(), 401U);
}

TEST_F(WebhooksTest, HangingDeliveriesLeaveAllPlacesToTheNewestTasks) {
  WebhookBacklog backlog({}, clock_, random_);
  store::StreamPiece piece{.head = 40};
  for (std::uint64_t position = 1; position <= piece.head; ++position)
    piece.entries.push_back({position, 1, {.id = task::TaskId::make(clock_.now(), random_)}});
  ASSERT_TRUE(backlog.take_piece(piece));
  while (backlog.begin()) {
  }
  EXPECT_EQ(backlog.under_way(), 8U);
  EXPECT_FALSE(backlog.begin_past_hanging({}));
  const auto hanging_since = WebhookBacklog::Clock::now();
  ASSERT_TRUE(base::eventually([&] { return WebhookBacklog::Clock::now() > hanging_since; }));
  // Half of the first eight were the newest tasks.
  for (std::size_t place = 36; place > 28; --place)
    EXPECT_EQ(backlog.begin_past_hanging(hanging_since), piece.entries[place - 1].task.id);
  EXPECT_FALSE(backlog.begin_past_hanging(hanging_since));
}

TEST_F(WebhooksTest, AProbeFindsAReceiverThatIsBackAndAllTasksFollow) {
  create();
  gateway_.reset();
  // After a long outage, no retry is due for an hour.
  const store::Webhook stored = store_->webhooks().list({})->at(0);
  store::WebhookUpdate update{stored.id, stored.revision, ""};
  update.progress = {
      .position = 200, .retries = 200, .failures_in_a_row = 200, .last_error_at = clock_.now()};
  const auto destinations = std::exchange(options_.webhooks.destinations, {});
  start();
  for (int i = 0; i < 200; ++i)
    update.retries.push_back({task::TaskId::parse(end_task()).value(), 5, clock_.now() + 1h});
  ASSERT_EQ(store_->webhooks().update({update})->size(), 1U);
  options_.webhooks.destinations = destinations;
  start();
  clock_.advance(30s);
  EXPECT_TRUE(reaches("delivered", 200));
  EXPECT_TRUE(reaches("backlog", 0));
}

TEST_F(WebhooksTest, ARepeatedRequestMakesNoSecondWebhookOrSecret) {
  const auto send = [&](const std::string& path, const json& body, const char* key) {
    return client().post(path, body.dump(), {{"Idempotency-Key", key}});
  };
  const json body{{"url", receiver_.url() + "a"}};
  const json first = send("/api/v1/webhooks", body, "1").json();
  EXPECT_EQ(send("/api/v1/webhooks", body, "1").json(), first);
  EXPECT_EQ(send("/api/v1/webhooks", {{"url", receiver_.url() + "b"}}, "1").status, 409U);
  EXPECT_EQ(client().get("/api/v1/webhooks").json()["webhooks"].size(), 1U);

  const std::string rotation =
      "/api/v1/webhooks/" + first["webhook_id"].get<std::string>() + "/secret";
  const json secret = send(rotation, json::object(), "2").json().at("secret");
  EXPECT_EQ(send(rotation, json::object(), "2").json().at("secret"), secret);
  EXPECT_FALSE(send("/api/v1/webhooks", body, "1").json().contains("secret"));
  end_task();
  EXPECT_TRUE(receiver_.await(1).is_signed_with(first["secret"]));
  clock_.advance(1h);
  EXPECT_FALSE(send(rotation, json::object(), "2").json().contains("secret"));
  EXPECT_EQ(client().get("/api/v1/audit-log").json()["entries"].size(), 2U);
}

TEST_F(WebhooksTest, AHangingDeliveryHoldsUpNoOther) {
  create("hanging");
  create("quick");
  const std::string slow = submit(kAddition).to_string();
  receiver_.answer([slow](const Delivery& delivery) {
    return http::Response{.status = delivery.name == "hanging" || delivery.id == slow ? 0 : 200};
  });
  client().request("DELETE", "/api/v1/proof/" + slow, "");
  for (int i = 0; i < 80; ++i) end_task();
  EXPECT_TRUE(reaches("delivered", 80));
  EXPECT_LE(std::ranges::count(receiver_.deliveries(), "hanging", &Delivery::name), 8);
}

TEST_F(WebhooksTest, HangingReceiversLeavePlacesForOneThatAnswers) {
  options_.webhooks.shared_places = 4;
  start();
  const auto deliveries_to = [&](const char* name) {
    return std::ranges::count(receiver_.deliveries(), name, &Delivery::name);
  };
  receiver_.answer_with(0);
  create("hanging");
  for (int i = 0; i < 8; ++i) end_task();
  receiver_.await(3);
  create("quick");
  const std::string answered = end_task();
  for (int i = 0; i < 8; ++i) end_task();
  // The answer comes last, because a webhook that falls idle must show its speed again.
  ASSERT_TRUE(base::eventually([&] { return deliveries_to("quick") == 1; }));
  receiver_.answer([answered](const Delivery& delivery) {
    return http::Response{.status = delivery.id == answered ? 200 : 0};
  });
  EXPECT_TRUE(base::eventually([&] { return deliveries_to("quick") == 4; }));
  EXPECT_EQ(deliveries_to("hanging"), 3);
}

TEST_F(WebhooksTest, ReportsTimeoutsAndDoesNotFollowRedirects) {
  create();
  receiver_.answer([this](const Delivery&) {
    return http::Response{.status = 307, .headers = {{"Location", receiver_.url() + "other"}}};
  });
  end_task();
  EXPECT_TRUE(reaches("state", "failing"));
  EXPECT_TRUE(fails_with("status 307"));
  EXPECT_EQ(receiver_.deliveries().size(), 1U);
  receiver_.answer_with(0);
  options_.webhooks.timeout = 20ms;
  start();
  end_task();
  EXPECT_TRUE(fails_with("no answer"));
}

TEST_F(WebhooksTest, ObeysRetryAfterAnd410UntilItIsResumed) {
  create();
  receiver_.answer([](const Delivery&) {
    return http::Response{.status = 429, .headers = {{"Retry-After", "120"}}};
  });
  end_task();
  EXPECT_TRUE(reaches("state", "failing"));
  EXPECT_GE(state().value("next_retry_at", ""), base::to_rfc3339(clock_.now() + 120s));
  const auto rests = [&] {
    return base::eventually([&] { return store_->webhooks().list({})->at(0).holder.empty(); });
  };
  receiver_.answer_with(410);
  end_task();
  EXPECT_TRUE(rests());
  EXPECT_EQ(receiver_.deliveries().size(), 1U);
  clock_.advance(120s);
  EXPECT_TRUE(reaches("state", "disabled"));
  end_task();
  EXPECT_TRUE(rests());
  EXPECT_EQ(state()["backlog"], 3);
  receiver_.answer_with(200);
  post("/resume");
  EXPECT_TRUE(reaches("delivered", 3));
  EXPECT_EQ(state()["backlog"], 0);
}

TEST_F(WebhooksTest, CountsTheTasksThatWereDeletedBeforeTheirDelivery) {
  create();
  receiver_.answer_with(410);
  end_task();
  EXPECT_TRUE(reaches("state", "disabled"));
  end_task();
  EXPECT_EQ(store_->tasks().remove_finished(kTerm, clock_.now() + 1s, 10).value(), 2U);
  post("/resume");
  EXPECT_TRUE(reaches("expired", 2));
  EXPECT_EQ(state()["backlog"], 0);
}

TEST_F(WebhooksTest, EarlierSecretsSignForADay) {
  create();
  for (int i = 0; i < 50; ++i) {
    clock_.advance(23h);
    post("/secret");
  }
  const std::string dropped = post("/secret")["secret"], old_secret = post("/secret")["secret"];
  for (int i = 0; i < 15; ++i) post("/secret");
  const std::string secret = post("/secret")["secret"];
  EXPECT_NE(secret, old_secret);
  end_task();
  EXPECT_TRUE(receiver_.await(1).is_signed_with(secret));
  EXPECT_TRUE(receiver_.await(1).is_signed_with(old_secret));
  EXPECT_FALSE(receiver_.await(1).is_signed_with(dropped));
  clock_.advance(24h);
  end_task();
  EXPECT_TRUE(receiver_.await(2).is_signed_with(secret));
  EXPECT_FALSE(receiver_.await(2).is_signed_with(old_secret));
}

TEST_F(WebhooksTest, WaitsForANewSecretAfterTheGatewaysKeyHasChanged) {
  create();
  base::SecretBytes key(Fingerprints::kKeyBytes);
  random_.fill(key.reveal_mutable());
  const Fingerprints other(std::move(key));
  gateway_ = new_gateway(*store_, other).value();
  end_task();
  EXPECT_EQ(state()["state"], "needs_new_secret");
  const std::string secret = post("/secret")["secret"];
  EXPECT_TRUE(receiver_.await(1).is_signed_with(secret));
  gateway_.reset();
}

TEST_F(WebhooksTest, AnotherGatewayGoesOnWithWhatWasUnderWay) {
  create();
  receiver_.answer_with(0);
  std::set<std::string> ids, received;
  for (int i = 0; i < 20; ++i) ids.insert(end_task());
  receiver_.await(8);
  gateway_.reset();
  // The lease now looks like that of a gateway that was killed.
  const auto stored = store_->webhooks().list({})->at(0);
  ASSERT_TRUE(
      store_->webhooks().update({{stored.id, stored.revision, "dead", stored.progress}}).ok());
  receiver_.answer_with(200);
  options_.webhooks.lease = 200ms;
  start();
  EXPECT_TRUE(reaches("backlog", 0));
  const auto all = receiver_.deliveries();
  for (std::size_t i = 8; i < all.size(); ++i) received.insert(all[i].id);
  EXPECT_EQ(received, ids);
}

TEST_F(WebhooksTest, TwoHealthyGatewaysDeliverEachTaskOnce) {
  const auto second = new_gateway(*store_, fingerprints_).value();
  create();
  for (int i = 0; i < 100; ++i) end_task();
  EXPECT_TRUE(reaches("backlog", 0));
  EXPECT_EQ(receiver_.deliveries().size(), 100U);
}

}  // namespace
}  // namespace zkp::cluster::gateway::webhooks_test
