#include "cluster/store/sqlite/plain_keys.h"

#include "cluster/store/request_identity.h"

#define ZKP_SELECT_IDENTITIES \
  "SELECT id, project, idempotency_key, request_digest, values_digest FROM tasks "

namespace zkp::cluster::store::sqlite {
namespace {

struct TaskIdentity {
  std::string id;
  ProjectId project;
  RequestIdentity identity;
};

TaskIdentity read_task_identity(const Row& row) {
  return {row.text(0), {row.text(1)}, {row.text(2), row.text(3), row.text(4)}};
}

// A task loses its key if another one has the hashed key already.
base::Status hash_if_plain(DbConnection& connection, const std::vector<TaskIdentity>& tasks) {
  for (const auto& [id, project, identity] : tasks) {
    if (identity.key.empty() || identity.key.starts_with("hash ")) continue;
    const RequestIdentity hashed = identity.hashed(project);
    ZKP_CHECK(connection.run(
        "UPDATE tasks SET request_digest = ?4, values_digest = ?5, idempotency_key = (SELECT ?3 "
        "WHERE NOT EXISTS (SELECT 1 FROM tasks WHERE project = ?2 AND idempotency_key = ?3)) "
        "WHERE id = ?1",
        id, project, hashed.key, hashed.request_digest, hashed.values_digest));
  }
  return {};
}

}  // namespace

base::Status hash_keys(DbConnection& connection, const ProjectId& project,
                       const std::vector<std::string>& plain_keys) {
  constexpr const char* kSql = ZKP_SELECT_IDENTITIES "WHERE project = ? AND idempotency_key = ?";
  for (const std::string& key : plain_keys) {
    ZKP_TRY(const auto tasks, connection.all<TaskIdentity>(read_task_identity, kSql, project, key));
    ZKP_CHECK(hash_if_plain(connection, tasks));
  }
  return {};
}

base::Result<bool> hash_next_keys(DbConnection& connection, std::size_t limit) {
  constexpr const char* kSql =
      ZKP_SELECT_IDENTITIES "WHERE id > (SELECT after_id FROM plain_keys) ORDER BY id LIMIT ?";
  ZKP_TRY(const auto tasks, connection.all<TaskIdentity>(read_task_identity, kSql, limit));
  ZKP_CHECK(hash_if_plain(connection, tasks));
  if (tasks.size() < limit) {
    ZKP_CHECK(connection.run("DELETE FROM plain_keys"));
    return true;
  }
  ZKP_CHECK(connection.run("UPDATE plain_keys SET after_id = ?", tasks.back().id));
  return false;
}

}  // namespace zkp::cluster::store::sqlite
