#include <unistd.h>

#include <gtest/gtest.h>

#include "base/os/descriptor.h"
#include "cli/output/answer.h"
#include "cli/output/progress_line.h"
#include "cli/output/table.h"

namespace zkp::cli {
namespace {

using namespace std::chrono_literals;

TEST(Table, AlignsColumnsAndLeavesOutEmptyOnes) {
  Table table({"ID", "STATE", "NOTE"});
  table.add({"a", "", "caf\xc3\xa9"});
  table.add({"long-id", "", ""});
  table.add({"b"});
  EXPECT_EQ(table.text(kAnyWidth), "ID       NOTE\na        caf\xc3\xa9\nlong-id\nb\n");
  EXPECT_EQ(Table({"ID"}).text(kAnyWidth), "");
}

TEST(Table, BreaksOnlyTheLastColumn) {
  Table table;
  table.add({"0123456789", "one two three four five six"});
  EXPECT_EQ(table.text(36), "0123456789  one two three four five\n            six\n");
  EXPECT_EQ(table.text(20), "0123456789  one two three four five six\n") << "too narrow";
  EXPECT_EQ(table.text(kAnyWidth), "0123456789  one two three four five six\n");
}

TEST(Table, DoesNotPassOnControlCharacters) {
  Table table;
  table.add_value("name",
                  "a\x1b[2Jb\xc2\x9b"
                  "1mc\nd");
  table.add_value("missing", "");
  EXPECT_EQ(table.text(kAnyWidth), "name  a?[2Jb?1mc d\n");
}

TEST(Wrap, KeepsLongWordsAndLineBreaks) {
  EXPECT_EQ(wrap("aaa bbb\nc dddddddd", 7), (std::vector<std::string>{"aaa bbb", "c", "dddddddd"}));
  EXPECT_EQ(wrap("", 7), std::vector<std::string>{""});
}

TEST(Answer, ReadsMembersOfTheRightType) {
  const Json json{{"text", "a"}, {"number", 7}, {"list", {1}}};
  EXPECT_EQ(text_at(json, "text"), "a");
  EXPECT_EQ(text_at(json, "number"), "");
  EXPECT_EQ(number_at(json, "number"), 7);
  EXPECT_EQ(number_at(json, "text"), std::nullopt);
  EXPECT_TRUE(member_at(json, "missing").is_null());
  EXPECT_FALSE(flag_at(json, "text"));
  EXPECT_EQ(list_at(json, "list").size(), 1U);
  EXPECT_TRUE(list_at(json, "text").empty());
  const Json null;
  EXPECT_TRUE(list_at(null, "list").empty());
}

TEST(Answer, WritesQuantities) {
  EXPECT_EQ(duration_text(80), "80 ms");
  EXPECT_EQ(duration_text(2500), "2.5 s");
  EXPECT_EQ(duration_text(3 * 60'000), "3 min");
  EXPECT_EQ(duration_text(49 * 3'600'000.0), "2 days");
  EXPECT_EQ(time_text("2026-11-23T20:21:20.123Z"), "2026-11-23 20:21:20");
  EXPECT_EQ(count_text(999), "999");
  EXPECT_EQ(count_text(1'234'567), "1,234,567");
  EXPECT_EQ(bytes_text(1.5 * (1 << 30)), "1.5 GiB");
}

TEST(Progress, EstimatesFromTheFirstReportOn) {
  RemainingTime remaining;
  const std::chrono::steady_clock::time_point start{};
  EXPECT_FALSE(remaining.after(0, start)) << "waits in a queue";
  EXPECT_FALSE(remaining.after(0.2, start + 100s));
  EXPECT_EQ(remaining.after(0.4, start + 110s), 30s);
  EXPECT_EQ(remaining.after(1, start + 140s), 0s);
  EXPECT_FALSE(remaining.after(0.25, start + 150s)) << "the next stage";
  EXPECT_EQ(remaining.after(0.5, start + 151s), 2s);
}

TEST(Progress, WritesPlainLinesToALog) {
  int ends[2] = {};
  ASSERT_EQ(::pipe(ends), 0);
  const base::Descriptor from(ends[0]), to(ends[1]), original(::dup(STDERR_FILENO));
  ::dup2(to.get(), STDERR_FILENO);
  std::string log;
  {
    ProgressLine line("setup", 20ms);
    line.show(0.25, "points");
    for (char c = 0; !log.ends_with("points\n") && ::read(from.get(), &c, 1) == 1;) log += c;
  }
  ::dup2(original.get(), STDERR_FILENO);
  EXPECT_TRUE(log.ends_with(progress_text("setup", 0.25, {}, "points") + "\n")) << log;
  EXPECT_EQ(log.find_first_of("\r\x1b"), std::string::npos);
}

TEST(Progress, HasABar) {
  EXPECT_EQ(progress_text("setup", 0.25, 12s, "points"),
            "setup  [#####---------------]  25%  12 s left  points");
  EXPECT_EQ(progress_text("setup", 0, {}, "points"), "setup  [--------------------]   0%  points");
}

TEST(Table, ShowsNoCharacterThatChangesTheDirectionOfText) {
  EXPECT_EQ(printable("a\xe2\x80\xae"
                      "b\xe2\x81\xa6"
                      "c\xd8\x9c"
                      "d\xe2\x80\x94"),
            "a?b?c?d\xe2\x80\x94");
}

}  // namespace
}  // namespace zkp::cli
