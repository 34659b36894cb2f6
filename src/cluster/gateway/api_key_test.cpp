#include "cluster/gateway/test_gateway.h"

// Tests how administrators manage the API keys of their project, and read its audit log.
namespace zkp::cluster::gateway {
namespace {

using namespace std::chrono_literals;
using io::http::TestReply;
using Headers = io::http::TestClient::Headers;
using nlohmann::json;
using store::Role;
using testing::HasSubstr;

class ApiKeyTest : public GatewayTest {
 protected:
  ApiKeyTest() {
    options_.access = {.needs_api_keys = true, .key_refresh_interval = 10ms};
    options_.cors_origins = {"https://shop.example"};
  }

  TestReply send(const std::string& key, const std::string& method, const std::string& path,
                 const json& body = {}) {
    Headers headers{{"Authorization", "Bearer " + key}};
    if (!body.is_null()) headers.emplace_back("Content-Type", "application/json");
    return client().request(method, path, body.is_null() ? "" : body.dump(), headers);
  }
  json list(const std::string& key) { return send(key, "GET", kKeys).json()["keys"]; }
  TestReply revoke(const std::string& key, const std::string& id) {
    return send(key, "DELETE", std::string(kKeys) + "/" + id);
  }

  static constexpr const char* kKeys = "/api/v1/api-keys";
  const json new_key_{{"role", "submit"}, {"label", "the server"}};
};

TEST_F(ApiKeyTest, ANewKeyIsShownOnceAndWorks) {
  const std::string admin = issue("shop", Role::admin);
  const auto created = send(admin, "POST", kKeys, new_key_);
  ASSERT_EQ(created.status, 201U) << created.body;
  EXPECT_EQ(created.header("Cache-Control"), "no-store");
  json shown = created.json();
  const std::string key = shown["key"];
  EXPECT_EQ(shown["id"], id_of(key));
  EXPECT_EQ(
      send(key, "GET", "/api/v1/session").json(),
      json({{"project", "shop"}, {"role", "submit"}, {"key_id", id_of(key)}, {"session", false}}));

  const auto listed = send(admin, "GET", kKeys);
  EXPECT_THAT(listed.body, Not(HasSubstr(key.substr(21))));
  shown.erase("key");
  ASSERT_EQ(listed.json()["keys"].size(), 2U);
  EXPECT_THAT(listed.json()["keys"], testing::Contains(shown));
  EXPECT_EQ(shown["label"], "the server");
  EXPECT_FALSE(shown.contains("requests_per_second"));
}

TEST_F(ApiKeyTest, ARepeatedCreationGetsTheSameKey) {
  const std::string admin = issue("shop", Role::admin), other = issue("shop", Role::admin);
  const auto create = [&](const std::string& creator, const json& body, const char* once) {
    return client().post(kKeys, body.dump(),
                         {{"Authorization", "Bearer " + creator}, {"Idempotency-Key", once}});
  };
  const json first = create(admin, new_key_, "once").json();
  start();
  clock_.advance(1min);
  EXPECT_EQ(create(admin, new_key_, "once").json(), first);
  EXPECT_EQ(create(admin, {{"role", "admin"}, {"label", "the server"}}, "once").status, 409U);
  EXPECT_EQ(list(admin).size(), 3U);
  EXPECT_EQ(send(first["key"], "GET", "/api/v1/session").json()["role"], "submit");

  const json second = create(other, new_key_, "once").json();
  EXPECT_NE(second["id"], first["id"]);
  ASSERT_EQ(revoke(admin, second["id"]).status, 200U);
  EXPECT_EQ(create(other, new_key_, "once").status, 409U);
  clock_.advance(1h);
  EXPECT_EQ(create(admin, new_key_, "once").status, 409U);
}

TEST_F(ApiKeyTest, AdministratorsManageOnlyTheirProject) {
  const std::string shop = issue("shop", Role::admin), mint = issue("mint", Role::admin);
  EXPECT_EQ(
      send(mint, "POST", kKeys, {{"role", "read"}, {"label", "x"}, {"project", "shop"}}).status,
      422U);
  ASSERT_EQ(list(mint).size(), 1U);
  EXPECT_EQ(list(mint)[0]["id"], id_of(mint));
  EXPECT_EQ(revoke(mint, id_of(shop)).status, 404U);
  EXPECT_FALSE(list(shop)[0].contains("revoked_at"));
}

TEST_F(ApiKeyTest, ARevokedKeyStopsWorking) {
  const std::string admin = issue("shop", Role::admin), key = issue("shop", Role::read);
  EXPECT_EQ(send(key, "GET", "/api/v1/proof").status, 200U);
  const auto revoked = revoke(admin, id_of(key));
  ASSERT_EQ(revoked.status, 200U) << revoked.body;
  EXPECT_TRUE(revoked.json().contains("revoked_at"));
  EXPECT_EQ(revoke(admin, id_of(key)).json(), revoked.json());
  ASSERT_TRUE(base::eventually([&] { return send(key, "GET", "/api/v1/proof").status != 200; }));
  EXPECT_EQ(send(key, "GET", "/api/v1/proof").status, 401U);
  EXPECT_THAT(list(admin), testing::Contains(revoked.json()));
}

TEST_F(ApiKeyTest, AProjectKeepsAnAdministrator) {
  const std::string admin = issue("shop", Role::admin);
  const auto refused = revoke(admin, id_of(admin));
  EXPECT_EQ(refused.status, 409U);
  EXPECT_THAT(refused.body, HasSubstr("a key cannot revoke itself"));
  const std::string next =
      send(admin, "POST", kKeys, {{"role", "admin"}, {"label", "next"}}).json()["key"];
  EXPECT_EQ(revoke(next, id_of(admin)).status, 200U);
}

// A thief must not be able to keep access by creating another key.
TEST_F(ApiKeyTest, ARevokedKeyCreatesNoOther) {
  const std::string admin = issue("shop", Role::admin), other = issue("shop", Role::admin);
  // With these times, the gateway's cache does not notice the revocation.
  options_.access.key_refresh_interval = options_.access.trust_keys = 1h;
  start();
  ASSERT_EQ(send(admin, "GET", kKeys).status, 200U);
  ASSERT_TRUE(store_->accounts().revoke_api_key(id_of(admin), {}, clock_.now()).ok());
  EXPECT_EQ(send(admin, "POST", kKeys, new_key_).status, 403U);
  EXPECT_EQ(revoke(admin, id_of(other)).status, 403U);
  EXPECT_EQ(list(other).size(), 2U);
}

TEST_F(ApiKeyTest, ANewKeyHasNoHigherLimits) {
  const std::string limited =
      issue("shop", Role::admin, {.max_requests_per_second = 900, .max_pending_tasks = 20});
  const json same = send(limited, "POST", kKeys, new_key_).json();
  EXPECT_EQ(same["requests_per_second"], 900);
  EXPECT_EQ(same["most_pending"], 20);
  json body = new_key_;
  body["most_pending"] = 5;
  EXPECT_EQ(send(limited, "POST", kKeys, body).json()["most_pending"], 5);
  body["most_pending"] = 21;
  body["requests_per_second"] = 0;
  const auto refused = send(limited, "POST", kKeys, body);
  EXPECT_EQ(refused.status, 422U);
  EXPECT_THAT(refused.body, testing::AllOf(HasSubstr("want a whole number from 1 to 20"),
                                           HasSubstr("want a whole number from 1 to 900")));
  EXPECT_EQ(send(issue("shop", Role::admin), "POST", kKeys, body).status, 422U);
}

TEST_F(ApiKeyTest, ReportsWhatIsWrongWithARequest) {
  const std::string admin = issue("shop", Role::admin);
  for (const json& body :
       {json::object(), json({{"role", "root"}, {"label", "x"}}), json({{"role", "read"}}),
        json({{"role", 1}, {"label", "x"}}), json({{"role", "read"}, {"label", ""}}),
        json({{"role", "read"}, {"label", "\x1b[2J"}}),
        json({{"role", "read"}, {"label", std::string(101, 'x')}}), json::array()}) {
    EXPECT_EQ(send(admin, "POST", kKeys, body).status, 422U) << body;
  }
  EXPECT_EQ(send(admin, "POST", kKeys).status, 415U);
  EXPECT_EQ(revoke(admin, "0123456789abcdef").status, 404U);
  EXPECT_EQ(list(admin).size(), 1U);
}

TEST_F(ApiKeyTest, OtherWebsitesCannotUseTheSessionOfAnAdministrator) {
  const std::string admin = issue("shop", Role::admin);
  const auto login =
      client().request("POST", "/api/v1/session", "",
                       {{"Authorization", "Bearer " + admin}, {"Origin", "http://localhost"}});
  const std::string cookie = login.header("Set-Cookie");
  const auto create_from = [&](const std::string& origin) {
    return client()
        .request("POST", kKeys, new_key_.dump(),
                 {{"Cookie", cookie.substr(0, cookie.find(';'))},
                  {"Origin", origin},
                  {"Content-Type", "application/json"}})
        .status;
  };
  EXPECT_EQ(create_from("https://evil.example"), 403U);
  // This origin may send requests, but only with its own token.
  EXPECT_EQ(create_from("https://shop.example"), 401U);
  EXPECT_EQ(create_from("http://localhost"), 201U);
}

TEST_F(ApiKeyTest, WithoutApiKeysTheyCannotBeChanged) {
  options_.access.needs_api_keys = false;
  const std::string key = issue("default", Role::admin);
  start();
  EXPECT_EQ(client().get(kKeys).json()["keys"].size(), 1U);
  const auto refused = client().post(kKeys, new_key_.dump());
  EXPECT_EQ(refused.status, 409U);
  EXPECT_THAT(refused.body, HasSubstr("this gateway runs without API keys"));
  EXPECT_EQ(client().request("DELETE", std::string(kKeys) + "/" + id_of(key), "").status, 409U);
}

TEST_F(ApiKeyTest, TheAuditLogShowsTheChangesOfTheProject) {
  const std::string admin = issue("shop", Role::admin);
  issue("mint", Role::admin);
  const std::string id = send(admin, "POST", kKeys, new_key_).json()["id"];
  EXPECT_EQ(revoke(admin, id).status, 200U);
  const auto log = [&](const std::string& query) {
    return send(admin, "GET", "/api/v1/audit-log" + query);
  };
  const json entries = log("").json()["entries"];
  ASSERT_EQ(entries.size(), 3U);
  EXPECT_EQ(entries[0]["author"], "key " + id_of(admin));
  EXPECT_EQ(entries[0]["change"], "revoked API key " + id);
  EXPECT_EQ(entries[1]["change"],
            "created API key " + id + " with role submit, labelled 'the server'");
  EXPECT_EQ(entries[2]["author"], "operator ann");
  EXPECT_EQ(entries[2]["at"], "2023-11-14T22:13:20.000Z");
  std::string cursor;
  for (const json& entry : entries) {
    const json page = log("?limit=1&cursor=" + cursor).json();
    EXPECT_EQ(page["entries"], json::array({entry}));
    cursor = page.value("next_cursor", "");
  }
  EXPECT_EQ(cursor, "") << "after the last page";
  for (const char* wrong : {"limit=0", "limit=201", "limit=-1", "limit=x", "cursor=x"}) {
    EXPECT_EQ(log(std::string("?") + wrong).status, 400U) << wrong;
  }
}

}  // namespace
}  // namespace zkp::cluster::gateway
