#include "cluster/store/sqlite/sqlite_uploads.h"

#include <algorithm>

#include "cluster/store/sqlite/parts.h"
#include "cluster/store/sqlite/sqlite_circuits.h"

namespace zkp::cluster::store::sqlite {
namespace {

#define STATUS_OF_TASK "(SELECT status FROM tasks WHERE tasks.id = uploads.id)"

base::Result<std::vector<Upload>> open_uploads(DbConnection& connection, const ProjectId& project) {
  return connection.all<Upload>(read_upload,
                                "SELECT id, " ZKP_UPLOAD_COLUMNS
                                ", '' FROM uploads WHERE project = ? AND kind <> 'used' "
                                "AND " STATUS_OF_TASK " IS NULL ORDER BY id",
                                project.value);
}

base::Result<TaskId> add_upload(DbConnection& connection, const Upload& upload,
                                const UploadLimits& limits) {
  if (upload.circuit) ZKP_CHECK(check_not_deleted(connection, *upload.circuit));
  ZKP_TRY(const std::vector<Upload> open, open_uploads(connection, upload.project));
  const auto same = std::ranges::find(open, upload.fingerprint, &Upload::fingerprint);
  const TaskId id = same == open.end() || upload.fingerprint.empty() ? upload.id : same->id;
  if (!find_upload(connection, id).ok()) {
    const auto open_by_visitor = std::ranges::count(open, upload.visitor, &Upload::visitor);
    ZKP_TRY(const std::uint64_t held_bytes, held_input_bytes(connection, upload.project));
    ZKP_CHECK(limits.check(upload,
                           {open.size(), static_cast<std::uint64_t>(open_by_visitor), held_bytes}));
  }
  ZKP_CHECK(
      connection.run("INSERT INTO uploads (id, " ZKP_UPLOAD_COLUMNS
                     ") VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) "
                     "ON CONFLICT DO UPDATE SET expires_at = max(expires_at, excluded.expires_at)",
                     id.to_string(), upload.project.value, upload.visitor, upload.kind,
                     upload.circuit ? upload.circuit->to_string() : "", upload.parts.size_bytes,
                     upload.parts.part_bytes, upload.fingerprint, upload.expires_at));
  return id;
}

base::Status extend_upload(DbConnection& connection, const Upload& upload,
                           std::uint64_t max_bytes) {
  ZKP_TRY(const Upload before, find_upload(connection, upload.id));
  if (before.kind == kUsedUpload) return no_upload(upload.id);
  const std::uint64_t old_bytes = before.parts.size_bytes;
  if (upload.parts.size_bytes > old_bytes) {
    ZKP_TRY(const std::uint64_t held_bytes, held_input_bytes(connection, upload.project));
    ZKP_CHECK(check_input_bytes(std::max(held_bytes, old_bytes) - old_bytes,
                                upload.parts.size_bytes, max_bytes));
  }
  ZKP_CHECK(
      connection.run("UPDATE uploads SET size_bytes = max(size_bytes, ?), "
                     "expires_at = max(expires_at, ?) WHERE id = ?",
                     upload.parts.size_bytes, upload.expires_at, upload.id.to_string()));
  return {};
}

// Even the queries run as writes, which is simple and cheap because they are short and rare.
class SqliteUploads final : public UploadStore {
 public:
  explicit SqliteUploads(Database& database) : database_(database) {}

  base::Result<TaskId> add(const Upload& upload, const UploadLimits& limits) override {
    return database_.write(
        [&](DbConnection& c, Notifications&) { return add_upload(c, upload, limits); });
  }
  base::Result<Upload> find(const TaskId& id) override {
    return database_.write([&](DbConnection& c, Notifications&) { return find_upload(c, id); });
  }
  base::Result<std::vector<Upload>> list_open(const ProjectId& project) override {
    return database_.write(
        [&](DbConnection& c, Notifications&) { return open_uploads(c, project); });
  }
  base::Result<std::set<TaskId>> ids() override {
    ZKP_TRY(const auto all, query_ids("SELECT id FROM uploads WHERE kind <> 'used'"));
    return std::set<TaskId>(all.begin(), all.end());
  }

  base::Status extend(const Upload& upload, std::uint64_t max_bytes) override {
    return database_.write(
        [&](DbConnection& c, Notifications&) { return extend_upload(c, upload, max_bytes); });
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
    return query_ids("DELETE FROM uploads WHERE coalesce(" STATUS_OF_TASK
                     " IN ('completed', 'failed', 'cancelled'), expires_at < ?) RETURNING id",
                     now);
  }

 private:
  template <class... Values>
  base::Result<std::vector<TaskId>> query_ids(const char* sql, const Values&... values) {
    return database_.write(
        [&](DbConnection& c, Notifications&) { return c.all<TaskId>(read_id, sql, values...); });
  }
  // Returns whether the statement has returned an id.
  template <class... Values>
  base::Result<bool> change(const char* sql, const Values&... values) {
    ZKP_TRY(const auto changed, query_ids(sql, values...));
    return !changed.empty();
  }

  Database& database_;
};

}  // namespace

base::Result<Upload> find_upload(DbConnection& connection, const TaskId& id) {
  constexpr const char* kSql =
      "SELECT id, " ZKP_UPLOAD_COLUMNS ", expected_signals FROM uploads WHERE id = ?";
  ZKP_TRY(auto found, connection.all<Upload>(read_upload, kSql, id.to_string()));
  if (found.empty()) return no_upload(id);
  return found.front();
}

base::Result<std::uint64_t> held_input_bytes(DbConnection& connection, const ProjectId& project) {
  return connection.number(
      "SELECT (SELECT ifnull(sum(size_bytes), 0) FROM uploads WHERE project = ?1 AND "
      "(SELECT finished_at FROM tasks WHERE tasks.id = uploads.id) IS NULL) + "
      "(SELECT ifnull(sum(input_bytes), 0) FROM tasks WHERE project = ?1 AND input_bytes > ?2 "
      "AND status IN ('pending', 'assigned', 'running'))",
      project, kMaxSmallInputBytes);
}

#undef STATUS_OF_TASK

std::unique_ptr<UploadStore> make_uploads(Database& database) {
  return std::make_unique<SqliteUploads>(database);
}

}  // namespace zkp::cluster::store::sqlite
