#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/os/file.h"
#include "base/os/test_files.h"
#include "cli/program/program.h"

namespace zkp::cli::settings_file_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

struct Settings {
  std::string database, listen, error;
  std::vector<std::string> coordinators;
  unsigned days = 7;
  bool insecure = false;
};

// Returns what a service gets from a file with this content.
Settings read(std::string_view content) {
  const base::TemporaryFolder folder;
  const std::string file = folder.path() / "settings";
  EXPECT_TRUE(base::write_file(file, base::as_bytes(content)).ok());
  Settings settings;
  const auto declare = [&](CLI::App& app) {
    add_setting(app, "database", settings.database, "");
    add_setting(app, "listen", settings.listen, "");
    add_setting(app, "coordinators", settings.coordinators, "")->delimiter(',');
    add_retention_setting(app, settings.days);
    add_insecure_switch(app, settings.insecure);
  };
  const char* words[] = {"service", "--core-dumps", "--config", file.c_str()};
  testing::internal::CaptureStderr();
  const int status = run_service(4, const_cast<char**>(words), "service", "A test", declare,
                                 [](SignalStop&) { return base::Status{}; });
  settings.error = testing::internal::GetCapturedStderr();
  EXPECT_EQ(status, settings.error.empty() ? 0 : 2);
  return settings;
}

TEST(SettingsFile, IsReadAsWindowsSavesIt) {
  const std::string text = "listen = a:1 \r\n\r\n# A comment\r\n\tretention-days=30";
  std::string utf16 = "\xFF\xFE";
  for (const char letter : text) utf16 += {letter, '\0'};
  for (const std::string& content : {text, "\xEF\xBB\xBF" + text, utf16}) {
    const Settings settings = read(content);
    EXPECT_EQ(settings.listen, "a:1");
    EXPECT_EQ(settings.days, 30U);
  }
  EXPECT_THAT(read("# A comment\rlisten = a:1\r").error, HasSubstr("line 1: want lines that end"));
}

TEST(SettingsFile, KeepsAValueWhole) {
  for (const std::string value : {"host=a password=b#c", "postgresql://a,b/c", "password='a b'"}) {
    EXPECT_EQ(read("database = " + value + " # A comment").database, value);
    EXPECT_EQ(read("ZKP_DATABASE=\"" + value + "\"").database, value);
  }
  EXPECT_EQ(read("database = 'a # b'\t# c").database, "a # b");
  const Settings settings = read("listen = [::1]:8080\ndatabase = a\n");
  EXPECT_EQ(settings.listen, "[::1]:8080");
  EXPECT_EQ(settings.database, "a");
}

TEST(SettingsFile, ReadsListsInTheUsualForms) {
  for (const std::string list : {"[::1]:1,b:2", "[::1]:1, b:2", "[::1]:1 b:2", "'[::1]:1,b:2'",
                                 R"(["[::1]:1", "b:2"])", "[::1]:1\nlisten=a\ncoordinators=b:2"}) {
    EXPECT_THAT(read("coordinators = " + list).coordinators, ElementsAre("[::1]:1", "b:2")) << list;
  }
}

TEST(SettingsFile, TakesNoNumberForOctal) {
  EXPECT_EQ(read("retention-days = 030").days, 30U);
  EXPECT_EQ(read("retention-days = +090").days, 90U);
}

TEST(SettingsFile, TurnsASwitchOnOnlyIfItSaysSo) {
  EXPECT_TRUE(read("insecure").insecure);
  EXPECT_TRUE(read("insecure = true").insecure);
  EXPECT_FALSE(read("insecure = \"false\"").insecure);
  EXPECT_THAT(read("insecure = true\nlisten = a\ninsecure = false").error,
              HasSubstr("line 3: insecure is set on an earlier line too"));
}

TEST(SettingsFile, LetsOnlyATextBeEmpty) {
  setenv("ZKP_DATABASE", "a", 1);
  EXPECT_EQ(read("").database, "a");
  EXPECT_EQ(read("database =").database, "");
  unsetenv("ZKP_DATABASE");
  for (const char* line : {"insecure =", "insecure = # Not here", "retention-days ="}) {
    EXPECT_THAT(read(line).error, HasSubstr("line 1: want a value for")) << line;
  }
}

TEST(SettingsFile, HasAtMostOneMib) {
  EXPECT_EQ(read(std::string(1 << 20, '#')).error, "");
  EXPECT_THAT(read(std::string((1 << 20) + 1, '#')).error, HasSubstr("want at most 1 MiB"));
}

TEST(SettingsFile, NamesAWrongLineWithoutItsSecret) {
  EXPECT_THAT(read("\ndatabaze = hunter2").error,
              HasSubstr("line 2: there is no setting databaze"));
  for (const char* line : {"hunter2", "database: postgresql://a:hunter2@b?c=d", "database"}) {
    const std::string error = read(line).error;
    EXPECT_THAT(error, HasSubstr("line 1: want `name = value`"));
    EXPECT_THAT(error, Not(HasSubstr("hunter2")));
  }
}

}  // namespace
}  // namespace zkp::cli::settings_file_test
