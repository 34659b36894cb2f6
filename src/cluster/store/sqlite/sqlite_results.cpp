#include "cluster/store/sqlite/sqlite_results.h"

#include <algorithm>

#include "cluster/store/sqlite/parts.h"

namespace zkp::cluster::store::sqlite {
namespace {

base::Result<StreamPiece> read_piece(DbConnection& c, const StreamPlace& place, std::size_t limit) {
  // While this query is open, the next one reads the same snapshot.
  Query head(c, "SELECT max(head) FROM stream_heads WHERE project = ?", place.project);
  ZKP_CHECK(head.next());
  StreamPiece piece{.head = head.unsigned_number(0), .entries = {}};
  constexpr const char* kSql =
      "SELECT " ZKP_OUTLINE_COLUMNS("length") ", e.stream_position, e.tag "
      "FROM stream_entries e CROSS JOIN tasks t ON t.id = e.task_id "
      "WHERE e.project = ? AND e.stream_position >= ? ORDER BY e.stream_position LIMIT ?";
  ZKP_TRY(piece.entries, c.all<StreamEntry>(read_stream_entry, kSql, place.project,
                                            std::min(place.position, piece.head), limit));
  return piece;
}

class SqliteResults final : public ResultStore {
 public:
  explicit SqliteResults(Database& database) : database_(database) {}

  base::Result<std::vector<StreamPiece>> read(const std::vector<StreamPlace>& places,
                                              std::size_t limit) override {
    return database_.read([&](DbConnection& c) -> base::Result<std::vector<StreamPiece>> {
      std::vector<StreamPiece> pieces;
      for (const StreamPlace& place : places) {
        ZKP_TRY(pieces.emplace_back(), read_piece(c, place, limit));
      }
      return pieces;
    });
  }

  base::Result<std::map<ProjectId, std::uint64_t>> heads(
      const std::vector<ProjectId>& projects) override {
    std::map<ProjectId, std::uint64_t> found;
    ZKP_CHECK(database_.read([&](DbConnection& c) -> base::Status {
      for (const ProjectId& project : projects) {
        ZKP_TRY(found[project],
                c.number("SELECT head FROM stream_heads WHERE project = ?", project));
      }
      return {};
    }));
    return found;
  }

 private:
  Database& database_;
};

}  // namespace

std::unique_ptr<ResultStore> make_results(Database& database) {
  return std::make_unique<SqliteResults>(database);
}

base::Status append_result(DbConnection& connection, const task::Task& task) {
  ZKP_CHECK(connection.run(
      "INSERT INTO stream_heads VALUES (?, 1) ON CONFLICT DO UPDATE SET head = head + 1",
      task.project));
  return connection.run(
      "INSERT INTO stream_entries SELECT project, head, random() | 1, ? FROM stream_heads "
      "WHERE project = ?",
      task.id.to_string(), task.project);
}

}  // namespace zkp::cluster::store::sqlite
