#include <cstdlib>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/os/test_files.h"
#include "cli/program/program.h"

namespace zkp::cli {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

struct Given {
  std::vector<std::string> words = {};
  std::string file = {};
  const char* max = "";   // The value of ZKP_MAX_PENDING.
  const char* most = "";  // The value of ZKP_MOST_PENDING.
};

// Runs a service, and returns the value of its setting, or else what it has printed.
std::string outcome(Given given) {
  const base::TemporaryFolder folder;
  const std::string file = folder.path() / "settings";
  EXPECT_TRUE(base::write_file(file, base::as_bytes(given.file)).ok());
  given.words.insert(given.words.begin(), {"service", "--core-dumps", "--config", file});
  std::vector<char*> argv;
  for (std::string& word : given.words) argv.push_back(word.data());
  setenv("ZKP_MAX_PENDING", given.max, 1);
  setenv("ZKP_MOST_PENDING", given.most, 1);
  int pending = 7;
  testing::internal::CaptureStdout();
  testing::internal::CaptureStderr();
  run_service(
      static_cast<int>(argv.size()), argv.data(), "service", "A test",
      [&](CLI::App& app) { add_setting(app, "max-pending", pending, "")->check(CLI::Range(9)); },
      [&](SignalStop&) -> base::Status {
        std::fputs(std::to_string(pending).c_str(), stdout);
        return {};
      });
  unsetenv("ZKP_MAX_PENDING");
  unsetenv("ZKP_MOST_PENDING");
  return testing::internal::GetCapturedStdout() + testing::internal::GetCapturedStderr();
}

TEST(ReleasedSpellings, BothSpellingsWorkInEverySource) {
  EXPECT_EQ(outcome({}), "7");
  EXPECT_EQ(outcome({.words = {"--max-pending", "1"}}), "1");
  EXPECT_EQ(outcome({.words = {"--most-pending", "1"}}), "1");
  EXPECT_EQ(outcome({.file = "max-pending = 2"}), "2");
  EXPECT_EQ(outcome({.file = "most-pending = 2"}), "2");
  EXPECT_EQ(outcome({.max = "3"}), "3");
  EXPECT_EQ(outcome({.most = "3"}), "3");
}

TEST(ReleasedSpellings, TheSourceDecidesAndNotTheSpelling) {
  EXPECT_EQ(outcome({.words = {"--most-pending=1"}, .file = "max-pending = 2"}), "1");
  EXPECT_EQ(outcome({.words = {"--max-pending=1"}, .file = "most-pending = 2"}), "1");
  EXPECT_EQ(outcome({.words = {"--most-pending=1"}, .max = "many", .most = "3"}), "1");
  EXPECT_EQ(outcome({.words = {"--max-pending=1"}, .max = "3", .most = "many"}), "1");
  EXPECT_EQ(outcome({.file = "most-pending = 2", .max = "3"}), "2");
  EXPECT_EQ(outcome({.file = "max-pending = 2", .most = "3"}), "2");
}

TEST(ReleasedSpellings, TwoSpellingsInOneSourceMustAgree) {
  EXPECT_EQ(outcome({.words = {"--max-pending=1", "--most-pending=1"}}), "1");
  EXPECT_EQ(outcome({.max = "3", .most = "3"}), "3");
  EXPECT_THAT(outcome({.words = {"--most-pending=2", "--max-pending=1"}}),
              HasSubstr("--max-pending=1 and --most-pending=2 are the same setting"));
  EXPECT_THAT(outcome({.file = "most-pending = 2\nmax-pending = 1"}),
              HasSubstr(" max-pending=1 and most-pending=2 "));
  EXPECT_THAT(outcome({.max = "1", .most = "2"}),
              HasSubstr("ZKP_MAX_PENDING=1 and ZKP_MOST_PENDING=2"));
}

TEST(ReleasedSpellings, AValueInTheFileIsNotMistakenForAnEqualVariable) {
  EXPECT_THAT(outcome({.file = "most-pending = 2\nmax-pending = 1", .most = "2"}),
              HasSubstr(" max-pending=1 and most-pending=2 "));
  EXPECT_EQ(outcome({.file = "most-pending = 2", .max = "5", .most = "2"}), "2");
}

TEST(ReleasedSpellings, ARepeatedFlagIsRefused) {
  EXPECT_THAT(outcome({.words = {"--most-pending=2", "--most-pending=9"}}),
              HasSubstr("--most-pending"));
}

TEST(ReleasedSpellings, HelpAndErrorsShowTheNewSpelling) {
  EXPECT_THAT(outcome({.most = "10"}), HasSubstr("--max-pending: want a number from"));
  EXPECT_THAT(outcome({.words = {"--most-pending"}}), HasSubstr("--most-pending needs a value"));
  EXPECT_THAT(outcome({.words = {"--mot-pending"}}), HasSubstr("Did you mean --max-pending?"));
  EXPECT_THAT(outcome({.words = {"--help"}, .most = "3"}),
              AllOf(HasSubstr("ZKP_MAX_PENDING"), Not(HasSubstr("most")), Not(HasSubstr("MOST"))));
}

}  // namespace
}  // namespace zkp::cli
