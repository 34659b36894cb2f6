#include <regex>

#include "cluster/store/sqlite/migrations.h"
#include "cluster/store/testing/schema_file.h"

// Compares api/sql/sqlite/schema.sql with the schema of a migrated database.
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

}  // namespace
}  // namespace zkp::cluster::store::sqlite
