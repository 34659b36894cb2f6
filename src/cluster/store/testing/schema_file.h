#pragma once

#include <cstdlib>
#include <fstream>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "base/os/file.h"
#include "base/test_source_path.h"

// Generates and checks api/sql/DRIVER/schema.sql, which shows the result of all migrations.
namespace zkp::cluster::store {

// Breaks the first line of a statement into short lines, preferably after commas.
inline std::string wrap_first_line(std::string_view statement) {
  constexpr std::size_t kWidth = 126;
  std::string wrapped;
  while (std::min(statement.find('\n'), statement.size()) > kWidth) {
    std::size_t space = statement.rfind(", ", kWidth - 1) + 1;
    if (space < kWidth / 2) space = statement.rfind(' ', kWidth);
    wrapped += fmt::format("{}\n  ", statement.substr(0, space));
    statement.remove_prefix(space + 1);
  }
  return wrapped + std::string(statement);
}

// Expects that the driver's file has these statements. With ZKP_WRITE_SCHEMA set, writes the file
// first.
inline void expect_current_schema_file(const std::string& driver,
                                       const std::vector<std::string>& statements) {
  const std::string command = fmt::format(
      "ZKP_WRITE_SCHEMA=1 build/release/bin/cluster_store_{}_test --gtest_filter='*SchemaFile*'",
      driver);
  std::string text = fmt::format(
      "-- The schema after all migrations, for reading only. The migrations beside it have the "
      "comments.\n"
      "-- This file is generated. After a change of a migration, build the test and run:\n--   "
      "{}\n",
      command);
  for (const std::string& statement : statements) {
    const bool belongs_to_table = statement.find(" ON ") < statement.find_first_of("(\n");
    text += fmt::format("{}{};\n", belongs_to_table ? "" : "\n", wrap_first_line(statement));
  }
  const std::string path = base::source_path("api/sql/" + driver + "/schema.sql");
  if (std::getenv("ZKP_WRITE_SCHEMA") != nullptr) std::ofstream(path) << text;
  const auto stored = base::read_file(path);
  EXPECT_TRUE(stored.ok() && *stored == text) << path << " is stale. Run: " << command;
}

}  // namespace zkp::cluster::store
