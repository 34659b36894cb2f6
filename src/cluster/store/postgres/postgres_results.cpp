#include "cluster/store/postgres/parts.h"

namespace zkp::cluster::store::postgres {
namespace {

// The rows of each piece begin with one that has only the head, and no tag.
constexpr PgQuery kReadStream{
    "read_stream",
    "SELECT " ZKP_OUTLINE_COLUMNS("octet_length") ", s.entry_position, s.entry_tag, (SELECT note_restore()) "
    "FROM unnest($1::text[], $2::bigint[]) WITH ORDINALITY p (project, position, number) "
    "CROSS JOIN read_stream(p.project, p.position, $3) s LEFT JOIN LATERAL "
    "(SELECT * FROM tasks o WHERE o.id = s.task_id OFFSET 0) t ON true "
    "ORDER BY p.number, s.entry_tag IS NOT NULL, s.entry_position"};
constexpr PgQuery kStreamHeads{
    "stream_heads", "SELECT project, stream_head(project) FROM unnest($1::text[]) project"};

// Tasks get their positions when their usage is counted, so each call counts first.
class PostgresResults final : public ResultStore {
 public:
  explicit PostgresResults(PgDatabase& database) : database_(database) {}

  base::Result<std::vector<StreamPiece>> read(const std::vector<StreamPlace>& places,
                                              std::size_t limit) override {
    database_.usage_counter.catch_up();
    std::vector<std::string> projects;
    std::vector<std::uint64_t> positions;
    for (const StreamPlace& place : places) {
      projects.push_back(place.project.value);
      positions.push_back(place.position);
    }
    // The count does not wait for the disk. This call's commit does, and so it also saves all
    // earlier commits, among them those that it has read.
    ZKP_TRY(const Rows rows,
            run_separately(database_.pool, kReadStream,
                           Params().texts(projects).counts(positions).count(limit)));
    std::vector<StreamPiece> pieces;
    for (int row = 0; row < rows.count(); ++row) {
      if (!rows.is_null(row, kStreamEntryColumns - 1)) {
        ZKP_TRY(pieces.back().entries.emplace_back(), read_stream_entry(rows[row]));
        continue;
      }
      const auto restored_at = rows[row].optional_time(kStreamEntryColumns);
      pieces.push_back({.head = rows.unsigned_number(row, kStreamEntryColumns - 2),
                        .epoch = restored_at ? base::to_unix_ms(*restored_at) : 0,
                        .entries = {}});
    }
    return pieces;
  }

  base::Result<std::map<ProjectId, std::uint64_t>> heads(
      const std::vector<ProjectId>& projects) override {
    database_.usage_counter.catch_up();
    std::vector<std::string> names;
    names.reserve(projects.size());
    for (const ProjectId& project : projects) names.push_back(project.value);
    ZKP_TRY(const Rows rows, database_.pool.read(kStreamHeads, Params().texts(names)));
    std::map<ProjectId, std::uint64_t> found;
    for (int row = 0; row < rows.count(); ++row)
      found.emplace(ProjectId{rows.text(row, 0)}, rows.unsigned_number(row, 1));
    return found;
  }

 private:
  PgDatabase& database_;
};

}  // namespace

std::unique_ptr<ResultStore> make_results(PgDatabase& database) {
  return std::make_unique<PostgresResults>(database);
}

}  // namespace zkp::cluster::store::postgres
