#include "cluster/store/postgres/parts.h"

namespace zkp::cluster::store::postgres {
namespace {

// A subquery for each upload ensures that no plan reads all tasks.
#define STATUS_OF_TASK "(SELECT t.status FROM tasks t WHERE t.id = u.id)"

constexpr PgQuery kBeginUpload{
    "begin_upload",
    "SELECT outcome, upload_id::text, open, of_visitor, bytes FROM begin_upload(ROW ($1::uuid, "
    "$2::text, $3::text, $4::text, $5::text, $6::bigint, $7::bigint, $8::text, $9::timestamptz"
    ")::new_upload, $10, $11, $12)"};
constexpr PgQuery kFindUpload{"find_upload", "SELECT id::text, " ZKP_UPLOAD_COLUMNS
                                             ", expected_signals FROM uploads WHERE id = $1"};
constexpr PgQuery kOpenUploads{
    "open_uploads", "SELECT id::text, " ZKP_UPLOAD_COLUMNS
                    ", '' FROM uploads u WHERE project = $1 AND kind <> 'used' AND " STATUS_OF_TASK
                    " IS NULL ORDER BY u.id"};
constexpr PgQuery kUploadIds{"upload_ids", "SELECT id::text FROM uploads WHERE kind <> 'used'"};
constexpr PgQuery kExtendUpload{"extend_upload",
                                "SELECT outcome, bytes FROM extend_upload($1, $2, $3, $4, $5)"};
constexpr PgQuery kMarkUsed{"mark_upload_used",
                            "UPDATE uploads SET kind = 'used', circuit_id = $2, size_bytes = 0, "
                            "fingerprint = '' WHERE id = $1"};
constexpr PgQuery kSetExpected{"expect_of_upload",
                               "UPDATE uploads SET expected_signals = $2 "
                               "WHERE id = $1 AND expected_signals IN ('', $2) RETURNING 1"};
constexpr PgQuery kRemoveOpenUpload{
    "remove_open_upload",
    "DELETE FROM uploads u WHERE id = $1 AND kind <> 'used' AND " STATUS_OF_TASK
    " IS NULL RETURNING 1"};
// Copies each removed upload's size to its task's input_bytes, where the usage counts it.
constexpr PgQuery kRemoveEndedUploads{
    "remove_ended_uploads",
    "WITH ended AS (DELETE FROM uploads u WHERE coalesce(" STATUS_OF_TASK
    " IN ('completed', 'failed', 'cancelled'), expires_at < $1) RETURNING id, size_bytes), "
    "counted AS (UPDATE tasks t SET input_bytes = e.size_bytes FROM ended e WHERE t.id = e.id "
    "AND t.id = ANY (ARRAY(SELECT id FROM ended))) SELECT id::text FROM ended"};

#undef STATUS_OF_TASK

class PostgresUploads final : public UploadStore {
 public:
  explicit PostgresUploads(PgDatabase& database) : database_(database) {}

  base::Result<TaskId> add(const Upload& upload, const UploadLimits& limits) override {
    Params params;
    params.id(upload.id).text(upload.project.value).text(upload.visitor).text(upload.kind);
    params.text(upload.circuit ? upload.circuit->to_string() : "");
    params.count(upload.parts.size_bytes).count(upload.parts.part_bytes);
    params.text(upload.fingerprint).time(upload.expires_at);
    params.count(limits.max_open).count(limits.max_per_visitor).count(limits.max_bytes);
    ZKP_TRY(const Rows rows, write_in_turn(upload.project, kBeginUpload, params));
    if (rows.text(0, 0) == "deleted") return circuit_was_deleted(*upload.circuit);
    if (rows.text(0, 0) == "no_room") {
      const auto count = [&](int column) { return rows.unsigned_number(0, column); };
      ZKP_CHECK(limits.check(upload, {count(2), count(3), count(4)}));
    }
    return TaskId::parse(rows.text(0, 1));
  }
  base::Result<Upload> find(const TaskId& id) override {
    ZKP_TRY(const Rows rows, database_.pool.read(kFindUpload, Params().id(id)));
    if (rows.empty()) return no_upload(id);
    return read_upload(rows[0]);
  }
  base::Result<std::vector<Upload>> list_open(const ProjectId& project) override {
    return database_.all<Upload>(read_upload, kOpenUploads, Params().text(project.value));
  }
  base::Result<std::set<TaskId>> ids() override {
    ZKP_TRY(const auto all, database_.all<TaskId>(read_id, kUploadIds));
    return std::set<TaskId>(all.begin(), all.end());
  }

  base::Status extend(const Upload& upload, std::uint64_t max_bytes) override {
    Params params;
    params.id(upload.id).text(upload.project.value).count(upload.parts.size_bytes);
    params.time(upload.expires_at).count(max_bytes);
    ZKP_TRY(const Rows rows, write_in_turn(upload.project, kExtendUpload, params));
    if (rows.text(0, 0) == "missing") return no_upload(upload.id);
    if (rows.text(0, 0) == "extended") return {};
    return check_input_bytes(rows.unsigned_number(0, 1), upload.parts.size_bytes, max_bytes);
  }
  base::Result<bool> set_expected(const TaskId& id,
                                  const statement::ExpectedSignals& expected) override {
    ZKP_TRY(const Rows rows,
            database_.pool.write(kSetExpected, Params().id(id).text(expected.json)));
    return !rows.empty();
  }

  base::Status mark_used(const TaskId& id, const CircuitId& circuit) override {
    ZKP_CHECK(database_.pool.write(kMarkUsed, Params().id(id).text(circuit.to_string())));
    return {};
  }
  base::Result<bool> remove_open(const TaskId& id) override {
    ZKP_TRY(const Rows rows, database_.pool.write(kRemoveOpenUpload, Params().id(id)));
    return !rows.empty();
  }
  base::Result<std::vector<TaskId>> remove_ended(base::Time now) override {
    ZKP_TRY(const Rows rows, database_.pool.write(kRemoveEndedUploads, Params().time(now)));
    return rows.all<TaskId>(read_id);
  }

 private:
  base::Result<Rows> write_in_turn(const ProjectId& project, const PgQuery& query,
                                   const Params& params) {
    const ProjectTurns::Turn turn(turns_, project.value);
    return database_.lock_pool.write(query, params);
  }

  PgDatabase& database_;
  // Uploads take another lock in the database than batches, so they do not use PgDatabase::turns.
  ProjectTurns turns_;
};

}  // namespace

std::unique_ptr<UploadStore> make_uploads(PgDatabase& database) {
  return std::make_unique<PostgresUploads>(database);
}

}  // namespace zkp::cluster::store::postgres
