#include <regex>

#include "cluster/store/sqlite/migrations.h"
#include "cluster/store/testing/schema_file.h"

// Tests the schema and the data of a migrated database.
namespace zkp::cluster::store::sqlite {
namespace {

TEST(Sqlite, TheSchemaFileIsCurrent) {
  const auto connection = DbConnection::open(":memory:", DbConnection::Mode::write).value();
  ASSERT_TRUE(migrate(*connection).ok());
  // SQLite keeps the texts of the migrations, with their comments and line breaks.
  const auto on_one_line = [](const Row& row) {
    const std::string text = std::regex_replace(row.text(0), std::regex(R"((--.*|\s)+)"), " ");
    return std::regex_replace(text, std::regex(R"((\() | ([,)]))"), "$1$2");
  };
  const auto statements =
      connection->all<std::string>(on_one_line,
                                   "SELECT sql FROM sqlite_schema WHERE sql IS NOT NULL "
                                   "ORDER BY type = 'view', tbl_name, type <> 'table', type, name");
  expect_current_schema_file("sqlite", statements.value());
}

TEST(Sqlite, TheTimingDefaultBecomesUniformUnlessTheCircuitHasReferences) {
  constexpr std::size_t kWithDefault = 16;
  const auto connection = DbConnection::open(":memory:", DbConnection::Mode::write).value();
  const auto run = [&](const char* sql) { ASSERT_TRUE(connection->execute(sql).ok()) << sql; };
  for (const char* migration : migrations().first(kWithDefault)) run(migration);
  run("INSERT INTO circuits (id, project, circuit_type, created_at, timing, references_digest) "
      "SELECT column1, 'p', 'c', 0, column2, column3 FROM (VALUES (1, 'default', ''), "
      "(2, 'default', 'r'), (3, 'fastest', ''), (4, 'uniform', 'r'))");
  for (const char* migration : migrations().subspan(kWithDefault)) run(migration);
  EXPECT_EQ(connection->all<std::string>(read_text, "SELECT timing FROM live_circuits ORDER BY id")
                .value(),
            (std::vector<std::string>{"uniform", "fastest", "fastest", "uniform"}));
}

TEST(Stages, TheFormerTimingDefaultIsNotTakenForUniform) {
  EXPECT_EQ(parse_stages(R"({"timing": "default"})")->timing, std::nullopt);
  EXPECT_EQ(parse_stages(R"({"timing": "uniform"})")->timing, statement::Timing::uniform);
}

}  // namespace
}  // namespace zkp::cluster::store::sqlite
