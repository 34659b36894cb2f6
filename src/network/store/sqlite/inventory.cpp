#include "network/store/sqlite/inventory.h"

#include <vector>

namespace zkp::network::store::sqlite {

base::Result<Inventory> inventory(Connection& connection, const ProjectId& project,
                                  const std::set<std::string>& digests) {
  Query totals(connection,
               "SELECT (SELECT count(*) FROM circuits INDEXED BY live_versions WHERE project = ?1 "
               "AND version IS NOT NULL AND deleted_at IS NULL), "
               "(SELECT sum(size_bytes) FROM project_files WHERE project = ?1)");
  ZKP_CHECK(totals.bind(project.value).next());
  Inventory found{.versions = totals.count(0), .file_bytes = totals.count(1), .files = {}};
  for (const std::string& digest : digests) {
    Query file(connection,
               "SELECT (SELECT uses FROM project_files WHERE project = ?1 AND digest = ?2), "
               "EXISTS (SELECT 1 FROM project_files WHERE digest = ?2) OR EXISTS (SELECT 1 FROM "
               "circuits WHERE project = '' AND ?2 IN (circuit_digest, key_digest))");
    ZKP_CHECK(file.bind(project.value).bind(digest).next());
    found.files[digest] = {.uses = file.count(0), .is_used = file.number(1) != 0};
  }
  return found;
}

base::Status charge_built_in(Connection& connection, const ProjectId& project,
                             const statement::Shape& shape, const BuiltInCharge& charge) {
  const std::string id = shape.id();
  Query before(connection,
               "SELECT EXISTS (SELECT 1 FROM circuits WHERE id = ?1) "
               "OR EXISTS (SELECT 1 FROM built_in_charges WHERE circuit_id = ?1), "
               "(SELECT sum(size_bytes) FROM built_in_charges WHERE project = ?2)");
  ZKP_CHECK(before.bind(id).bind(project.value).next());
  if (before.number(0) != 0) return {};
  ZKP_CHECK(charge.check(before.count(1)));
  Query insert(connection, "INSERT INTO built_in_charges VALUES (?, ?, ?)");
  return insert.bind(id).bind(project.value).bind(charge.size_bytes).run();
}

base::Status add_files(Connection& connection, const ProjectId& project, const Circuit& circuit,
                       const VersionTerms& terms) {
  ZKP_TRY(const Inventory before, inventory(connection, project, files_of(circuit)));
  ZKP_CHECK(terms.check(before, terms.more_bytes(before)));
  for (const auto& [digest, file] : before.files) {
    const auto size = terms.file_bytes.find(digest);
    Query insert(connection,
                 "INSERT INTO project_files VALUES (?, ?, 1, ?) "
                 "ON CONFLICT DO UPDATE SET uses = uses + 1");
    insert.bind(project.value).bind(digest);
    ZKP_CHECK(insert.bind(size == terms.file_bytes.end() ? std::uint64_t{0} : size->second).run());
  }
  return {};
}

base::Status remove_files(Connection& connection, const Circuit& circuit) {
  const CircuitName name = circuit.id.name();
  for (const std::string& digest : files_of(circuit)) {
    for (const char* sql :
         {"UPDATE project_files SET uses = uses - 1 WHERE project = ? AND digest = ?",
          "DELETE FROM project_files WHERE project = ? AND digest = ? AND uses = 0"}) {
      ZKP_CHECK(Query(connection, sql).bind(name.project.value).bind(digest).run());
    }
  }
  return {};
}

// A file that is lost counts as empty.
base::Status fill_in_file_sizes(Connection& connection, const std::filesystem::path& artifacts) {
  std::vector<std::string> digests;
  Query unknown(connection, "SELECT DISTINCT digest FROM project_files WHERE size_bytes IS NULL");
  while (true) {
    ZKP_TRY(const bool there, unknown.next());
    if (!there) break;
    digests.push_back(unknown.text(0));
  }
  if (digests.empty()) return {};
  return connection.transact([&]() -> base::Status {
    for (const std::string& digest : digests) {
      std::error_code lost;
      const std::uint64_t size_bytes =
          std::filesystem::file_size(artifacts / digest.substr(digest.find(':') + 1), lost);
      Query update(connection, "UPDATE project_files SET size_bytes = ? WHERE digest = ?");
      ZKP_CHECK(update.bind(lost ? std::uint64_t{0} : size_bytes).bind(digest).run());
    }
    return {};
  });
}

}  // namespace zkp::network::store::sqlite
