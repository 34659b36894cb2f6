#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/os/system_random.h"
#include "base/version/version.h"
#include "cli/output/table.h"
#include "cluster/client/doctor/checks.h"
#include "io/http/server.h"

namespace zkp::cluster::client {
namespace {

namespace http = io::http;
using testing::AllOf;
using testing::HasSubstr;

// Runs a fake gateway whose responses each test sets.
class DoctorTest : public testing::Test {
 protected:
  DoctorTest() {
    for (const char* path : {"/health", "/ready", "/api/v1/session", "/api/v1/cluster"}) {
      router_.add(
          "GET", path,
          [this, path](const http::Request&) -> http::Awaitable<base::Result<http::Response>> {
            co_return answers_.at(path);
          });
    }
    answer("/health", {{"service", "zkp-api-gateway"}, {"version", base::version()}});
    answer("/ready", {{"status", "ready"}, {"leader_id", "coordinator-1"}});
    answer("/api/v1/session", {{"project", "shop"}, {"role", "admin"}, {"key_id", "1"}});
    answer("/api/v1/cluster", {{"workers", Json::array({1, 2})}, {"problems", Json::array()}});
    server_ = http::Server::start({.listen = "127.0.0.1:0"}, router_, random_).value();
  }
  void answer(const std::string& path, const Json& json) {
    answers_.insert_or_assign(path, http::Response{.body = json.dump()});
  }
  void refuse(const std::string& path, base::ErrorCode code, const std::string& message) {
    answers_.insert_or_assign(path, base::Error{code, message});
  }
  // Runs the checks, and returns the text that users would read.
  std::string examine() {
    const std::string url = "http://" + server_->address();
    const Findings findings = check_network({.url = url, .use_environment = false}, {});
    return describe_findings(findings_json(findings), cli::kAnyWidth);
  }

  base::SystemRandom random_;
  std::map<std::string, base::Result<http::Response>> answers_;
  http::Router router_;
  std::unique_ptr<http::Server> server_;
};

TEST_F(DoctorTest, FindsNothingWrongWithAHealthyNetwork) {
  const std::string text = examine();
  EXPECT_THAT(text, AllOf(HasSubstr("coordinator-1 leads"), HasSubstr("role admin"),
                          HasSubstr("Workers: 2"), HasSubstr("Agrees with the gateway's")));
  EXPECT_THAT(text, testing::Not(testing::ContainsRegex("error|warning|skipped")));
}

TEST_F(DoctorTest, SaysHowToRepairWhatTheNetworkLacks) {
  refuse("/ready", base::ErrorCode::unavailable, "the database cannot be used");
  refuse("/api/v1/session", base::ErrorCode::permission_denied, "this API key is revoked");
  answer("/api/v1/cluster", Json::parse(R"({"problems": [
      {"severity": "error", "message": "no worker is connected", "advice": "Start one.", "code": "no_worker"}]})"));
  const std::string text = examine();
  EXPECT_THAT(text, HasSubstr("error  readiness  the database cannot be used\n"));
  EXPECT_THAT(text, HasSubstr("this API key is revoked"));
  EXPECT_THAT(text, HasSubstr("zkp keys create"));
  EXPECT_THAT(text, HasSubstr("no worker is connected\n"));
  EXPECT_THAT(text, testing::ContainsRegex(
                        "-> Start one. See http://.*/docs/troubleshooting.html#no_worker"));
}

TEST_F(DoctorTest, NoticesAnotherVersionAndAnotherProgram) {
  answer("/health", {{"service", "zkp-api-gateway"}, {"version", "99.0.0"}});
  EXPECT_THAT(examine(), HasSubstr("The gateway has version 99.0.0"));
  answer("/health", {{"hello", "world"}});
  EXPECT_THAT(examine(), AllOf(HasSubstr("Another program answers"), HasSubstr("--listen")));
}

TEST_F(DoctorTest, NoticesAWrongClock) {
  http::Response& health = answers_.at("/health").value();
  health.headers.emplace_back("Date", "Sun, 06 Nov 1994 08:49:37 GMT");
  EXPECT_THAT(examine(), AllOf(HasSubstr("error  clock"), HasSubstr("there 1994-11-06T08:49:37"),
                               HasSubstr("timedatectl")));
}

TEST_F(DoctorTest, StopsWhereThereIsNoConnection) {
  const std::string url = "http://" + server_->address();
  server_->stop();
  server_.reset();
  const Findings findings = check_network({.url = url, .use_environment = false}, {});
  ASSERT_EQ(findings.size(), 2U);
  EXPECT_THAT(findings.back().message, AllOf(HasSubstr("refused"), HasSubstr("`zkp dev`")));
  EXPECT_EQ(findings_json(findings)["healthy"], false);
  EXPECT_THAT(check_network({.url = "ftp://x"}, {}).front().message, HasSubstr("http://HOST"));
}

TEST(Machine, NeedsSpaceAndMemory) {
  using Level = Diagnosis::Level;
  constexpr std::uint64_t kGiB = 1 << 30;
  EXPECT_EQ(check_disk("/data", 5 * kGiB).level, Level::ok);
  EXPECT_EQ(check_disk("/data", kGiB / 2).level, Level::warning);
  EXPECT_EQ(check_disk("/data", 0).level, Level::error);
  EXPECT_EQ(check_memory(4 * kGiB).level, Level::ok);
  EXPECT_EQ(check_memory(kGiB).level, Level::warning);
  for (const Diagnosis& finding : check_machine("/a/folder/that/does/not/exist")) {
    EXPECT_NE(finding.message, "") << finding.check;
  }
}

}  // namespace
}  // namespace zkp::cluster::client
