#include "network/store/sqlite/sqlite_uploads.h"

#include <algorithm>

#include "network/store/sqlite/accounts.h"

namespace zkp::network::store::sqlite {
namespace {

#define UPLOAD_COLUMNS \
  "id, project, visitor, kind, circuit_id, size_bytes, part_bytes, fingerprint, expires_at"
#define STATUS_OF_TASK "(SELECT status FROM tasks WHERE tasks.id = uploads.id)"

base::Result<TaskId> read_upload_id(const Query& row) { return TaskId::parse(row.text(0)); }

base::Result<Upload> read_upload(const Query& row) {
  Upload upload{.project = {row.text(1)},
                .visitor = row.text(2),
                .kind = row.text(3),
                .parts = {row.count(5), row.count(6)},
                .fingerprint = row.text(7),
                .expires_at = row.time(8),
                .expected = {row.text(9)}};
  ZKP_TRY(upload.id, read_upload_id(row));
  if (const std::string circuit = row.text(4); !circuit.empty()) {
    ZKP_TRY(upload.circuit, CircuitId::parse(circuit));
  }
  return upload;
}

base::Result<std::uint64_t> read_sum(const Query& row) { return row.count(0); }

template <class Row, class... Values>
base::Result<std::vector<Row>> rows_of(Connection& connection,
                                       base::Result<Row> (*read)(const Query&), const char* sql,
                                       const Values&... values) {
  Query query(connection, sql);
  (query.bind(values), ...);
  std::vector<Row> all;
  while (true) {
    ZKP_TRY(const bool there, query.next());
    if (!there) return all;
    ZKP_TRY(Row row, read(query));
    all.push_back(std::move(row));
  }
}

base::Result<std::vector<Upload>> open_uploads(Connection& connection, const ProjectId& project) {
  return rows_of(connection, read_upload,
                 "SELECT " UPLOAD_COLUMNS
                 ", '' FROM uploads WHERE project = ? AND kind <> 'used' "
                 "AND " STATUS_OF_TASK " IS NULL ORDER BY id",
                 project.value);
}

base::Result<TaskId> add_upload(Connection& connection, const Upload& upload,
                                const UploadLimits& limits) {
  if (upload.circuit) ZKP_CHECK(check_not_deleted(connection, *upload.circuit));
  ZKP_TRY(const std::vector<Upload> open, open_uploads(connection, upload.project));
  const auto same = std::ranges::find(open, upload.fingerprint, &Upload::fingerprint);
  const TaskId id = same == open.end() || upload.fingerprint.empty() ? upload.id : same->id;
  if (!find_upload(connection, id).ok()) {
    const auto of_visitor = std::ranges::count(open, upload.visitor, &Upload::visitor);
    ZKP_TRY(const std::uint64_t held_bytes, held_input_bytes(connection, upload.project));
    ZKP_CHECK(
        limits.check(upload, {open.size(), static_cast<std::uint64_t>(of_visitor), held_bytes}));
  }
  ZKP_CHECK(rows_of(connection, read_upload_id,
                    "INSERT INTO uploads (" UPLOAD_COLUMNS ") VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) "
                    "ON CONFLICT DO UPDATE SET expires_at = max(expires_at, excluded.expires_at)",
                    id.to_string(), upload.project.value, upload.visitor, upload.kind,
                    upload.circuit ? upload.circuit->to_string() : "", upload.parts.size_bytes,
                    upload.parts.part_bytes, upload.fingerprint, upload.expires_at));
  return id;
}

base::Status extend_upload(Connection& connection, const Upload& upload, std::uint64_t max_bytes) {
  ZKP_TRY(const Upload before, find_upload(connection, upload.id));
  if (before.kind == kUsedUpload) return no_upload(upload.id);
  const std::uint64_t old_bytes = before.parts.size_bytes;
  if (upload.parts.size_bytes > old_bytes) {
    ZKP_TRY(const std::uint64_t held_bytes, held_input_bytes(connection, upload.project));
    ZKP_CHECK(check_input_bytes(std::max(held_bytes, old_bytes) - old_bytes,
                                upload.parts.size_bytes, max_bytes));
  }
  ZKP_CHECK(rows_of(connection, read_upload_id,
                    "UPDATE uploads SET size_bytes = max(size_bytes, ?), "
                    "expires_at = max(expires_at, ?) WHERE id = ?",
                    upload.parts.size_bytes, upload.expires_at, upload.id.to_string()));
  return {};
}

// Queries, too, use the writer's connection: they are short and rare.
class SqliteUploads final : public UploadStore {
 public:
  explicit SqliteUploads(Writer& writer) : writer_(writer) {}

  base::Result<TaskId> add(const Upload& upload, const UploadLimits& limits) override {
    return writer_.write(
        [&](Connection& c, Notifications&) { return add_upload(c, upload, limits); });
  }
  base::Result<Upload> find(const TaskId& id) override {
    return writer_.write([&](Connection& c, Notifications&) { return find_upload(c, id); });
  }
  base::Result<std::vector<Upload>> open_of(const ProjectId& project) override {
    return writer_.write([&](Connection& c, Notifications&) { return open_uploads(c, project); });
  }
  base::Result<std::set<TaskId>> ids() override {
    ZKP_TRY(const auto all, rows(read_upload_id, "SELECT id FROM uploads WHERE kind <> 'used'"));
    return std::set<TaskId>(all.begin(), all.end());
  }

  base::Status extend(const Upload& upload, std::uint64_t max_bytes) override {
    return writer_.write(
        [&](Connection& c, Notifications&) { return extend_upload(c, upload, max_bytes); });
  }
  base::Result<bool> set_expected(const TaskId& id,
                                  const statement::ExpectedSignals& expected) override {
    return change(
        "UPDATE uploads SET expected_signals = ?2 "
        "WHERE id = ?1 AND expected_signals IN ('', ?2) RETURNING id",
        id.to_string(), expected.json);
  }

  base::Status mark_used(const TaskId& id, const CircuitId& circuit) override {
    ZKP_CHECK(
        change("UPDATE uploads SET kind = 'used', circuit_id = ?, size_bytes = 0, fingerprint = '' "
               "WHERE id = ?",
               circuit.to_string(), id.to_string()));
    return {};
  }
  base::Result<bool> remove_open(const TaskId& id) override {
    return change("DELETE FROM uploads WHERE id = ? AND kind <> 'used' AND " STATUS_OF_TASK
                  " IS NULL RETURNING id",
                  id.to_string());
  }
  base::Result<std::vector<TaskId>> remove_ended(base::Time now) override {
    return rows(read_upload_id,
                "DELETE FROM uploads WHERE coalesce(" STATUS_OF_TASK
                " IN ('completed', 'failed', 'cancelled'), expires_at < ?) RETURNING id",
                now);
  }

 private:
  template <class Row, class... Values>
  base::Result<std::vector<Row>> rows(base::Result<Row> (*read)(const Query&), const char* sql,
                                      const Values&... values) {
    return writer_.write(
        [&](Connection& c, Notifications&) { return rows_of(c, read, sql, values...); });
  }
  // Whether the statement returns an id.
  template <class... Values>
  base::Result<bool> change(const char* sql, const Values&... values) {
    ZKP_TRY(const auto changed, rows(read_upload_id, sql, values...));
    return !changed.empty();
  }

  Writer& writer_;
};

}  // namespace

base::Result<Upload> find_upload(Connection& connection, const TaskId& id) {
  ZKP_TRY(auto found,
          rows_of(connection, read_upload,
                  "SELECT " UPLOAD_COLUMNS ", expected_signals FROM uploads WHERE id = ?",
                  id.to_string()));
  if (found.empty()) return no_upload(id);
  return found.front();
}

base::Result<std::uint64_t> held_input_bytes(Connection& connection, const ProjectId& project) {
  ZKP_TRY(const auto sums,
          rows_of(connection, read_sum,
                  "SELECT sum(size_bytes) FROM uploads WHERE project = ?1 AND "
                  "(SELECT finished_at FROM tasks WHERE tasks.id = uploads.id) IS NULL UNION ALL "
                  "SELECT sum(input_bytes) FROM tasks WHERE project = ?1 AND input_bytes > ?2 "
                  "AND status IN ('pending', 'assigned', 'running')",
                  project.value, std::uint64_t{kMaxSmallInputBytes}));
  return sums.at(0) + sums.at(1);
}

#undef STATUS_OF_TASK
#undef UPLOAD_COLUMNS

std::unique_ptr<UploadStore> make_uploads(Writer& writer) {
  return std::make_unique<SqliteUploads>(writer);
}

}  // namespace zkp::network::store::sqlite
