#include "base/log/log.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace zkp::base {
namespace {

using testing::HasSubstr;
using testing::Not;

std::string logged(const LogOptions& options, const std::function<void()>& write) {
  testing::internal::CaptureStderr();
  start_logging(options);
  write();
  return testing::internal::GetCapturedStderr();
}

TEST(Log, ParsesLevels) {
  EXPECT_EQ(*parse_log_level("debug"), LogLevel::debug);
  EXPECT_EQ(*parse_log_level("info"), LogLevel::info);
  EXPECT_EQ(*parse_log_level("warning"), LogLevel::warning);
  EXPECT_EQ(*parse_log_level("error"), LogLevel::error);
  for (const char* text : {"", "warn", "INFO", "info ", "3"}) {
    const auto level = parse_log_level(text);
    ASSERT_FALSE(level.ok()) << text;
    EXPECT_EQ(level.error().code, ErrorCode::invalid_argument);
    EXPECT_THAT(level.error().message, HasSubstr("want debug, info, warning or error"));
  }
}

TEST(Log, WritesLinesFromItsLevelUp) {
  const std::string text = logged({.level = LogLevel::warning, .component = "plain"}, [] {
    log_info("quiet {}", 1);
    log_warning("loud {}", 2);
    log_error("louder {}", 3);
    EXPECT_FALSE(log_enabled(LogLevel::info));
    EXPECT_TRUE(log_enabled(LogLevel::warning));
  });
  EXPECT_THAT(text, Not(HasSubstr("quiet")));
  EXPECT_THAT(text, HasSubstr("plain: loud 2\n"));
  EXPECT_THAT(text, HasSubstr("plain: louder 3\n"));
}

TEST(Log, BracesInAMessageAreText) {
  EXPECT_THAT(logged({.component = "braces"}, [] { log_line(LogLevel::info, "{} %v {0}"); }),
              HasSubstr("braces: {} %v {0}\n"));
}

TEST(Log, KeepsTextFromOutsideInItsLine) {
  const std::string text = logged({.component = "outside"}, [] {
    log_info(LogFields{{"path", "/a b\"\n"}}, "first\nsecond\x1b[2J");
  });
  EXPECT_THAT(text, HasSubstr(R"(outside: first\nsecond\u001b[2J path="/a b\"\n")"));
  EXPECT_EQ(std::ranges::count(text, '\n'), 1);
}

TEST(Log, WritesTheFieldsAfterTheMessage) {
  const LogFields fields{{"status", 202}, {"duration_ms", 1.25}, {"trace_id", ""}, {"id", "a-1"}};
  EXPECT_THAT(logged({.component = "fields"}, [&] { log_info(fields, "served {}", 1); }),
              HasSubstr("fields: served 1 status=202 duration_ms=1.25 id=a-1\n"));
}

TEST(Log, JsonLinesAreObjects) {
  const std::string message = "a \"quoted\" \\ back\nnew line\t\x01";
  const std::string text = logged({.json = true, .component = "json"}, [&] {
    log_info(LogFields{{"path", "/\xff\""}, {"status", 202}, {"trace_id", ""}}, "{}", message);
  });
  EXPECT_EQ(std::ranges::count(text, '\n'), 1);
  auto line = nlohmann::json::parse(text);
  EXPECT_TRUE(line.erase("time"));
  EXPECT_EQ(line, nlohmann::json({{"level", "info"},
                                  {"component", "json"},
                                  {"message", message},
                                  {"path", "/\ufffd\""},
                                  {"status", 202}}));
}

}  // namespace
}  // namespace zkp::base
