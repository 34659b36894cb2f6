#include "io/s3/provider.h"

#include <fstream>
#include <map>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/os/test_files.h"
#include "base/text/rfc3339.h"
#include "io/s3/test_server.h"

namespace zkp::io::s3::provider_test {
namespace {

using namespace std::chrono_literals;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;
using Values = std::map<std::string, std::string>;

constexpr const char* kFile = "AWS_WEB_IDENTITY_TOKEN_FILE";
constexpr const char* kFull = "AWS_CONTAINER_CREDENTIALS_FULL_URI";
constexpr const char* kRelative = "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI";

base::Result<std::optional<Provider>> find(Values values) {
  return Provider::find([&](const char* name) { return values[name]; }, "eu-west-1");
}

// Returns the URL that the variables name, or the error. Nothing connects to it.
std::string url_of(const Values& values) {
  const auto found = find(values);
  if (!found.ok()) return found.error().message;
  return *found ? (*found)->address.origin() + (*found)->target : "none";
}

TEST(ProviderVariablesTest, TheOrderIsThatOfTheSdks) {
  Values values{{"AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/zkp"},
                {"AWS_CONTAINER_AUTHORIZATION_TOKEN", "token"}};
  EXPECT_EQ(url_of(values), "none");
  for (const auto& [name, value, url] : std::vector<std::array<const char*, 3>>{
           {kFull, "http://localhost:81/a/?b=%2F", "http://localhost:81/a/?b=%2F"},
           {kRelative, "/v2/credentials/1", "http://169.254.170.2/v2/credentials/1"},
           {kFile, "/token", "https://sts.eu-west-1.amazonaws.com/"},
           {"AWS_DEFAULT_REGION", "us-gov-west-1", "https://sts.us-gov-west-1.amazonaws.com/"},
           {"AWS_REGION", "cn-north-1", "https://sts.cn-north-1.amazonaws.com.cn/"},
           {"AWS_ENDPOINT_URL", "https://all.example", "https://all.example/"},
           {"AWS_ENDPOINT_URL_STS", "https://sts.example:9000/a", "https://sts.example:9000/a"}}) {
    values[name] = value;
    EXPECT_EQ(url_of(values), url);
  }
}

TEST(ProviderVariablesTest, OnlyARoleOfAmazonSendsTheTokenThere) {
  for (const char* role : {"", "zkp", "arn:minio:iam:::role/zkp", "arn:aws:iam:::role/zkp"}) {
    EXPECT_THAT(url_of({{kFile, "/token"}, {"AWS_ROLE_ARN", role}}),
                HasSubstr("or AWS_ENDPOINT_URL_STS"));
  }
  EXPECT_THAT(url_of({{kFile, "/token"},
                      {"AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/zkp"},
                      {"AWS_REGION", "other.example/"}}),
              StartsWith("AWS_REGION: want"));
}

TEST(ProviderVariablesTest, PlainHttpReachesOnlyAnAgentOfThisMachine) {
  for (const std::string host : {"127.0.0.1", "127.9.8.7:81", "localhost", "[::1]", "169.254.170.2",
                                 "169.254.170.23", "[fd00:ec2::23]"}) {
    EXPECT_EQ(url_of({{kFull, "http://" + host + "/v1"}}), "http://" + host + "/v1");
  }
  EXPECT_EQ(url_of({{kFull, "http://[fd00:ec2:0:0:0:0:0:23]"}}), "http://[fd00:ec2::23]/");
  for (const std::string host : {"169.254.169.254", "169.254.170.3", "[fd00:ec2::254]", "10.0.0.1",
                                 "127.0.0.1.example", "localhost.example", "0.0.0.0", "[::]"}) {
    EXPECT_THAT(url_of({{kFull, "http://" + host}}), HasSubstr("want https://, or http:// to"));
    EXPECT_EQ(url_of({{kFull, "https://" + host}}), "https://" + host + '/');
  }
  for (const char* url : {"localhost", "ftp://localhost", "http://localhost:hush@other.example/",
                          "http://localhost#@hush.example", "http://localhost/hush\r\nHost: a"}) {
    EXPECT_THAT(url_of({{kFull, url}}), AllOf(HasSubstr("want a URL"), Not(HasSubstr("hush"))));
  }
  EXPECT_THAT(url_of({{kRelative, "@other.example/"}}), HasSubstr("begins with '/'"));
  EXPECT_THAT(url_of({{kFull, "http://localhost"}, {"AWS_CONTAINER_AUTHORIZATION_TOKEN", "a\nb"}}),
              testing::EndsWith("want one line"));
}

std::string sts_answer(const std::string& expiration) {
  return "<Response><Result><Credentials><AccessKeyId>id</AccessKeyId><SecretAccessKey>secret"
         "</SecretAccessKey><SessionToken>\n  a+b=\n</SessionToken><Expiration>" +
         expiration + "</Expiration></Credentials></Result></Response>";
}

const base::Time kNoon = *base::parse_rfc3339("2026-11-23T12:00:00.000Z");

TEST(SessionTest, ReadsTheTimesOfAllProviders) {
  const auto read = [](const char* expiration) {
    return read_sts_answer({.status = 200, .body = sts_answer(expiration)}, kNoon);
  };
  EXPECT_EQ(base::as_text(read("2026-11-23T13:00:00Z")->credentials.session_token.reveal()),
            "a+b=");
  EXPECT_EQ(read("2026-11-23T13:00:00Z")->lifetime, 1h);
  EXPECT_EQ(read("2026-11-23T12:00:03.5Z")->lifetime, 3500ms);
  EXPECT_EQ(read("2026-11-23T04:15:00.123456789-08:00")->lifetime, 15min + 124ms);
  EXPECT_EQ(read("2026-11-23T18:00:00+05:30")->lifetime, 30min);
  EXPECT_EQ(read("2026-11-23T11:00:00Z")->lifetime, 0h);
  EXPECT_EQ(read("9999-12-31T23:59:59Z")->lifetime, 12h);
  for (const char* wrong : {"", "1795465280", "2026-11-23T13:00:00", "2026-11-23T13:00:00.1",
                            "2026-13-23T13:00:00Z", "2026-11-23T13:00:00*01:00"}) {
    EXPECT_THAT(read(wrong).error().message, HasSubstr("no Expiration")) << wrong;
  }
}

TEST(SessionTest, UsesTheProvidersClock) {
  const S3Response answer{.status = 200, .body = sts_answer("2026-11-23T12:00:05Z"), .date = kNoon};
  EXPECT_EQ(read_sts_answer(answer, kNoon + 300ms)->lifetime, 4700ms);
  EXPECT_EQ(read_sts_answer(answer, kNoon + 10min)->lifetime, 4001ms);
  EXPECT_EQ(read_sts_answer(answer, kNoon - 10min)->lifetime, 4001ms);
}

TEST(SessionTest, ErrorsQuoteNoSecret) {
  const auto sts_error = [](long status, const char* body) {
    return read_sts_answer({.status = status, .body = body}, kNoon).error().message;
  };
  const auto container_error = [](long status, const char* body) {
    return read_container_answer({.status = status, .body = body}, kNoon).error().message;
  };
  EXPECT_EQ(
      sts_error(400,
                "<R><Error><Code>InvalidIdentityToken</Code><Message>hush</Message></Error></R>"),
      "it does not accept the token (status 400, InvalidIdentityToken)");
  EXPECT_EQ(sts_error(500, "<Error><Code>hush.1</Code></Error>"),
            "the request failed (status 500)");
  EXPECT_EQ(sts_error(200, "<html>hush</html>"),
            "its answer is not that of AssumeRoleWithWebIdentity");
  EXPECT_EQ(container_error(400, R"({"code":"NoId","message":"hush"})"),
            "the request failed (status 400, NoId)");
  EXPECT_EQ(container_error(200, R"({"Token":"hush)"), "its answer is no JSON object");
  for (const char* body : {R"({"AccessKeyId":1,"SecretAccessKey":"hush"})",
                           R"({"AccessKeyId":"a","SecretAccessKey":"b","Token":"hush\r\n"})"}) {
    EXPECT_EQ(container_error(200, body), "its answer has no credentials that can be used");
  }
}

class ProviderTest : public testing::Test {
 protected:
  // REQUIRES: the variables name server_.
  static base::Result<TemporaryKey> fetch(const Provider& provider) {
    return provider.fetch(**Endpoint::open(provider.endpoint_options({})), {});
  }
  [[nodiscard]] Provider sts(const std::string& role = "") const {
    return **find({{kFile, file_},
                   {"AWS_ENDPOINT_URL_STS", server_.url()},
                   {"AWS_ROLE_ARN", role},
                   {"AWS_ROLE_SESSION_NAME", "me"}});
  }
  void write_token(const std::string& token) const { std::ofstream(file_) << token; }

  ScriptedServer server_;
  const base::TemporaryFolder folder_;
  const std::string file_ = folder_.path() / "token";
};

TEST_F(ProviderTest, TheStsGetsThePresentTokenInAForm) {
  const Provider provider = sts("arn:a/b");
  for (const std::string token : {"first", "second"}) {
    write_token(token + "+\n");
    server_.answer(200, sts_answer("2026-11-23T13:00:00Z"));
    EXPECT_EQ(fetch(provider)->credentials.key_id, "id");
    EXPECT_THAT(server_.requests().back(),
                AllOf(StartsWith("POST / "), HasSubstr("application/x-www-form-urlencoded"),
                      testing::EndsWith("\r\nAction=AssumeRoleWithWebIdentity&RoleArn=arn%3Aa%2Fb&"
                                        "RoleSessionName=me&Version=2011-06-15&WebIdentityToken=" +
                                        token + "%2B")));
  }
  EXPECT_FALSE(fetch(sts()).ok());
  EXPECT_THAT(server_.requests().back(), Not(HasSubstr("RoleArn")));
}

TEST_F(ProviderTest, TheContainerProviderGetsTheFileRatherThanTheVariable) {
  Values values{{kFull, server_.url() + "/v1?id=1"}};
  const auto request = [&] {
    server_.answer(200, R"({"AccessKeyId":"id","SecretAccessKey":"secret"})");
    EXPECT_EQ(fetch(**find(values))->lifetime, 1h);
    return server_.requests().back();
  };
  EXPECT_THAT(request(), AllOf(StartsWith("GET /v1?id=1 "), Not(HasSubstr("authorization"))));
  values["AWS_CONTAINER_AUTHORIZATION_TOKEN"] = "Basic a";
  EXPECT_THAT(request(), HasSubstr("authorization: Basic a\r\n"));
  values["AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE"] = file_;
  write_token("b\n");
  EXPECT_THAT(request(), HasSubstr("authorization: b\r\n"));
}

TEST_F(ProviderTest, ABadTokenFileCausesNoRequest) {
  EXPECT_THAT(fetch(sts()).error().message,
              AllOf(testing::EndsWith("does not exist"), Not(HasSubstr(file_))));
  for (const auto& [token, cause] : Values{{"\n", "is empty"},
                                           {"a\r\nHost: b", "one line"},
                                           {std::string(70'000, 'a'), "64 KiB"}}) {
    write_token(token);
    EXPECT_THAT(fetch(sts()).error().message, HasSubstr(cause));
  }
  EXPECT_TRUE(server_.requests().empty());
}

TEST_F(ProviderTest, RedirectsAndLongAnswersAreRefused) {
  write_token("token");
  server_.answer(307, "", 0, "Location: " + server_.url() + "/other\r\n");
  server_.answer(200, std::string(200'000, ' ') + sts_answer("2026-11-23T13:00:00Z"));
  EXPECT_THAT(fetch(sts()).error().message, HasSubstr("no redirect is followed"));
  EXPECT_EQ(fetch(sts()).error().message,
            "object storage: no credentials from the STS: its answer is too long");
  EXPECT_EQ(server_.requests().size(), 2U);
}

}  // namespace
}  // namespace zkp::io::s3::provider_test
