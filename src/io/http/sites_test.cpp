#include "io/http/sites.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "io/http/test_client.h"

namespace zkp::io::http {
namespace {

Sites sites_with(const std::vector<std::string>& urls = {}) {
  auto made = Sites::from_urls(urls);
  EXPECT_TRUE(made.ok()) << made.error().message;
  return *std::move(made);
}

// Returns the status of the error response, or 0 if the request is allowed.
int refusal_of(const Sites& sites, const std::string& method, TestClient::Headers headers) {
  const auto refusal = sites.refusal({.method = method, .headers = std::move(headers)});
  return refusal ? refusal->status : 0;
}

TEST(Sites, KnowsAddressesAndLoopbackNamesOnAnyPort) {
  for (const char* host :
       {"localhost", "localhost:8080", "LOCALHOST:1", "zkp.localhost:8080", "127.0.0.1:8080",
        "127.0.1.3", "10.0.0.7:80", "[::1]:8080", "[::1]", "[2001:db8::7]:443"}) {
    EXPECT_EQ(refusal_of(sites_with(), "GET", {{"Host", host}}), 0) << host;
  }
}

TEST(Sites, RefusesEveryOtherHost) {
  for (const char* host :
       {"evil.example", "evil.example:8080", "localhost.evil.example", "notlocalhost",
        "127.0.0.1.evil.example", "evil.example:localhost", "", ":8080", "[::1", "[::1]x",
        "[evil.example]", "[127.0.0.1]", "::1", "localhost@evil.example", "localhost/", "1"}) {
    EXPECT_EQ(refusal_of(sites_with(), "GET", {{"Host", host}}), 421) << host;
    EXPECT_EQ(refusal_of(sites_with(), "POST", {{"Host", host}}), 421) << host;
  }
}

TEST(Sites, KnowsTheHostsOfItsPublicUrls) {
  const Sites known = sites_with({"https://Proofs.example", "http://gateway:8080/"});
  for (const char* host : {"proofs.example", "PROOFS.example:443", "gateway:8080", "gateway"}) {
    EXPECT_EQ(refusal_of(known, "GET", {{"Host", host}}), 0) << host;
  }
  EXPECT_EQ(refusal_of(known, "GET", {{"Host", "example"}}), 421);
  EXPECT_EQ(refusal_of(known, "GET", {{"Host", "www.proofs.example"}}), 421);
}

TEST(Sites, NamesAnUnknownHostAndTheSettingForIt) {
  const auto refusal =
      sites_with().refusal({.method = "GET", .headers = {{"Host", "zkp.lan:8080"}}});
  ASSERT_TRUE(refusal);
  EXPECT_THAT(refusal->body, testing::HasSubstr("unknown host 'zkp.lan:8080'"));
}

TEST(Sites, LetsOnlyItsOwnPagesWrite) {
  const Sites known = sites_with({"https://proofs.example"});
  const auto write = [&](const std::string& host, const std::string& origin) {
    return refusal_of(known, "POST", {{"Host", host}, {"Origin", origin}});
  };
  EXPECT_EQ(write("localhost:8080", "http://localhost:8080"), 0);
  EXPECT_EQ(write("proofs.example", "https://proofs.example"), 0);
  EXPECT_EQ(write("127.0.0.1:8080", "https://proofs.example"), 0) << "a proxy changed the host";

  for (const char* origin : {"https://evil.example", "null", "", "http://localhost:3000",
                             "http://localhost", "http://127.0.0.1:8080", "ftp://localhost:8080",
                             "https://proofs.example.evil.example", "http://proofs.example"}) {
    EXPECT_EQ(write("localhost:8080", origin), 403) << origin;
  }
  for (const char* method : {"PUT", "DELETE", "PATCH", "post"}) {
    EXPECT_EQ(refusal_of(known, method, {{"Host", "localhost"}, {"Origin", "null"}}), 403)
        << method;
  }
  for (const char* method : {"GET", "HEAD"}) {
    EXPECT_EQ(refusal_of(known, method, {{"Host", "localhost"}, {"Origin", "null"}}), 0) << method;
  }
}

TEST(Sites, UsesSecFetchSiteForAWriteWithoutOrigin) {
  const auto write = [](const char* site) {
    return refusal_of(sites_with(), "POST", {{"Host", "localhost"}, {"Sec-Fetch-Site", site}});
  };
  EXPECT_EQ(write("same-origin"), 0);
  EXPECT_EQ(write("none"), 0);
  EXPECT_EQ(write("cross-site"), 403);
  EXPECT_EQ(write("same-site"), 403);
  EXPECT_EQ(refusal_of(sites_with(), "POST", {{"Host", "localhost"}}), 0) << "no browser";
  EXPECT_EQ(refusal_of(sites_with(), "POST", {}), 0) << "HTTP/1.0";
}

TEST(Sites, RejectsMalformedPublicUrls) {
  for (const char* url :
       {"", "proofs.example", "ftp://proofs.example", "https://", "https:///",
        "https://proofs.example/zkp", "https://a b", "https://user@proofs.example",
        "https://proofs.example:port", "https://[::1"}) {
    const auto made = Sites::from_urls({url});
    ASSERT_FALSE(made.ok()) << url;
    EXPECT_EQ(made.error().code, base::ErrorCode::invalid_argument) << url;
  }
  EXPECT_EQ(refusal_of(sites_with({"https://proofs.example:443"}), "POST",
                       {{"Host", "10.0.0.1"}, {"Origin", "https://proofs.example"}}),
            0);
}

TEST(Sites, PagesOnTheCorsListMaySendRequestsAndReadResponses) {
  const Sites sites = Sites::from_urls({}, {"https://shop.example"}).value();
  const auto request = [](const std::string& method, const std::string& origin) {
    return Request{
        .method = method,
        .headers = {
            {"Host", "localhost"}, {"Origin", origin}, {"Access-Control-Request-Method", "POST"}}};
  };
  const Request from_shop = request("OPTIONS", "https://shop.example");
  const Request from_evil = request("OPTIONS", "https://evil.example");
  EXPECT_TRUE(sites.preflight(from_shop));
  EXPECT_FALSE(sites.preflight(from_evil));
  EXPECT_FALSE(sites.preflight(request("POST", "https://shop.example")));
  EXPECT_FALSE(sites.refusal(request("POST", "https://shop.example")));
  EXPECT_TRUE(sites.refusal(request("POST", "https://evil.example")));

  const auto header = [](const Response& response, const std::string& name) {
    for (const auto& [key, value] : response.headers) {
      if (key == name) return value;
    }
    return std::string();
  };
  Response shared, kept;
  sites.add_headers(from_shop, shared);
  sites.add_headers(from_evil, kept);
  EXPECT_EQ(header(shared, "Access-Control-Allow-Origin"), "https://shop.example");
  EXPECT_EQ(header(shared, "Access-Control-Allow-Credentials"), "");
  EXPECT_EQ(header(kept, "Access-Control-Allow-Origin"), "");
  EXPECT_EQ(header(kept, "Vary"), "Origin");  // Caches need this header.
}

TEST(Sites, WithHttpsDistrustsPagesThatCameOverHttp) {
  const Sites sites = Sites::from_urls({"https://proofs.example"}, {}, true).value();
  for (const std::string host : {"proofs.example", "localhost:8080"}) {
    for (const auto& [scheme, status] : {std::pair{"http://", 403}, {"https://", 0}}) {
      const TestClient::Headers headers{{"Host", host}, {"Origin", scheme + host}};
      EXPECT_EQ(refusal_of(sites, "POST", headers), status) << scheme << host;
    }
  }
  const auto headers_for = [&](const std::string& host) {
    Response response;
    sites.add_headers({.headers = {{"Host", host}}}, response);
    return response.headers;
  };
  EXPECT_THAT(headers_for("proofs.example"),
              testing::ElementsAre(testing::Pair("Strict-Transport-Security", "max-age=31536000")));
  EXPECT_THAT(headers_for("localhost:8080"), testing::IsEmpty());
}

TEST(Sites, CorsOriginsAreAsBrowsersSendThem) {
  for (const char* origin : {"shop.example", "https://shop.example/", "https://Shop.example",
                             "https://shop.example:443", "*", "null", ""}) {
    EXPECT_FALSE(Sites::from_urls({}, {origin}).ok()) << origin;
  }
  EXPECT_TRUE(Sites::from_urls({}, {"http://localhost:3000"}).ok());
}

}  // namespace
}  // namespace zkp::io::http
