#include "cluster/store/sqlite/sqlite_circuits.h"

#include <algorithm>

#include "cluster/store/sqlite/parts.h"
#include "cluster/store/sqlite/sqlite_accounts.h"
#include "cluster/store/sqlite/transitions.h"
#include "cluster/store/sqlite/versions.h"

// These select the versions and the revocations of a ProjectKey, whose fields are ?1, ?2 and ?3.
#define ZKP_WITH_KEY                                                                       \
  " WHERE +project = ?1 AND (key_digest = ?2 AND ready = 1 OR verification_key_json = ?3 " \
  "AND substr(verification_key_json, -100) = substr(?3, -100)) "
#define ZKP_REVOCATIONS \
  " revoked_keys WHERE project = ?1 AND (key_digest = ?2 OR verification_key_json = ?3)"

namespace zkp::cluster::store::sqlite {
namespace {

base::Result<Circuit> find_live_circuit(DbConnection& connection, const CircuitId& id) {
  constexpr const char* kSql = "SELECT " ZKP_CIRCUIT_COLUMNS " FROM live_circuits c WHERE id = ?";
  ZKP_TRY(auto circuit, connection.first<Circuit>(read_circuit, kSql, id.to_string()));
  if (!circuit) return no_circuit(id.to_string());
  return *std::move(circuit);
}

base::Result<Inventory> read_inventory(DbConnection& connection, const ProjectId& project,
                                       const std::set<std::string>& digests) {
  Query totals(connection,
               "SELECT (SELECT count(*) FROM circuits INDEXED BY live_versions WHERE project = ?1 "
               "AND version IS NOT NULL AND deleted_at IS NULL), "
               "(SELECT sum(size_bytes) FROM project_files WHERE project = ?1)",
               project);
  ZKP_CHECK(totals.next());
  Inventory found{totals.unsigned_number(0), totals.unsigned_number(1), {}};
  for (const std::string& digest : digests) {
    Query file(connection,
               "SELECT (SELECT uses FROM project_files WHERE project = ?1 AND digest = ?2), "
               "EXISTS (SELECT 1 FROM project_files WHERE digest = ?2) OR EXISTS (SELECT 1 FROM "
               "circuits WHERE project = '' AND ?2 IN (circuit_digest, key_digest))",
               project, digest);
    ZKP_CHECK(file.next());
    found.files[digest] = {.uses = file.unsigned_number(0), .is_used = file.flag(1)};
  }
  return found;
}

// Adds the files of a version to the project's inventory. Fails if VersionLimits::check() does.
base::Status add_files(DbConnection& connection, const ProjectId& project, const Circuit& circuit,
                       const VersionLimits& limits) {
  ZKP_TRY(const Inventory before, read_inventory(connection, project, files_of(circuit)));
  ZKP_CHECK(limits.check(before, limits.more_bytes(before)));
  for (const auto& [digest, file] : before.files) {
    const auto size = limits.file_bytes.find(digest);
    ZKP_CHECK(
        connection.run("INSERT INTO project_files VALUES (?, ?, 1, ?) "
                       "ON CONFLICT DO UPDATE SET uses = uses + 1",
                       project, digest, size == limits.file_bytes.end() ? 0 : size->second));
  }
  return {};
}

// Takes the files of a version out of the project's inventory.
base::Status release_files(DbConnection& connection, const ProjectId& project,
                           const Circuit& circuit) {
  for (const std::string& digest : files_of(circuit)) {
    for (const char* sql :
         {"UPDATE project_files SET uses = uses - 1 WHERE project = ? AND digest = ?",
          "DELETE FROM project_files WHERE project = ? AND digest = ? AND uses = 0"}) {
      ZKP_CHECK(connection.run(sql, project, digest));
    }
  }
  return {};
}

base::Result<Circuit> add_version(DbConnection& connection, const CircuitName& name,
                                  Circuit circuit, const Author& author,
                                  const VersionLimits& limits) {
  circuit.references_digest.clear();
  constexpr const char* kSameFiles =
      "SELECT version FROM live_circuits WHERE project = ? AND circuit_type = ? "
      "AND circuit_digest = ? AND key_digest = ? AND program_digest = ?";
  ZKP_TRY(const auto same,
          connection.number(kSameFiles, name.project, name.name, circuit.circuit_digest,
                            circuit.key_digest, circuit.program_digest));
  if (same != 0) {
    const CircuitId id = statement::RegisteredCircuit{name, same};
    ZKP_CHECK(connection.run(
        "UPDATE circuits SET failure = '', wire_count = max(wire_count, ?) WHERE id = ?",
        circuit.wire_count, id.to_string()));
    return find_live_circuit(connection, id);
  }
  ZKP_CHECK(add_files(connection, name.project, circuit, limits));
  // Deleted versions count here, so that no number is used twice.
  constexpr const char* kLastVersion =
      "SELECT max(version) FROM circuits WHERE project = ? AND circuit_type = ?";
  ZKP_TRY(const auto last, connection.number(kLastVersion, name.project, name.name));
  const CircuitId id = statement::RegisteredCircuit{name, last + 1};
  ZKP_CHECK(connection.run(
      "INSERT INTO circuits (id, project, circuit_type, version, ready, circuit_digest, "
      "key_digest, program_digest, verification_key_json, setup_kind, constraint_count, "
      "memory_bytes, created_at, inputs_json, proof_system, wire_count) "
      "VALUES (?, ?, ?, ?, 1, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
      id.to_string(), name.project, name.name, last + 1, circuit.circuit_digest, circuit.key_digest,
      circuit.program_digest, circuit.verification_key_json, name_of(circuit.setup_kind),
      circuit.constraint_count, circuit.memory_bytes, circuit.created_at,
      statement::write_input_signals(circuit.inputs), circuit.proof_system, circuit.wire_count));
  if (!circuit.flaw.empty()) {
    ZKP_CHECK(
        connection.run("INSERT INTO version_flaws VALUES (?, ?)", id.to_string(), circuit.flaw));
  }
  ZKP_CHECK(
      log_change(connection, {circuit.created_at, author, name.project, text_of_registration(id)}));
  ZKP_CHECK(replace_failed_version(connection, name, circuit.created_at));
  return find_live_circuit(connection, id);
}

base::Result<Circuit> set_timing(DbConnection& connection, const Circuit& version,
                                 statement::Timing timing, const Author& author, base::Time now) {
  const std::string id = version.id.to_string(), name(name_of(timing));
  ZKP_TRY(const auto same,
          connection.number("SELECT timing = ? FROM circuits WHERE id = ?", name, id));
  if (same != 0) return version;
  ZKP_CHECK(connection.run("UPDATE circuits SET timing = ? WHERE id = ?", name, id));
  ZKP_CHECK(
      log_change(connection, {now, author, version.id.name().project,
                              "set the timing of " + version.id.id_in_project() + " to " + name}));
  return find_live_circuit(connection, version.id);
}

base::Result<Circuit> replace_references(DbConnection& connection, const ReferencesChange& change,
                                         const VersionLimits& limits) {
  ZKP_TRY(const Circuit before, find_live_circuit(connection, change.circuit));
  Circuit after = before;
  after.references_digest = change.digest;
  if (before.references_digest == change.digest) return after;
  // Only the growth needs room. A failure rolls the inventory back.
  const ProjectId& project = change.circuit.name.project;
  ZKP_TRY(const Inventory old_files, read_inventory(connection, project, {}));
  ZKP_CHECK(add_files(connection, project, after, {.file_bytes = limits.file_bytes}));
  ZKP_CHECK(release_files(connection, project, before));
  ZKP_TRY(const Inventory new_files, read_inventory(connection, project, {}));
  if (new_files.file_bytes > old_files.file_bytes) {
    ZKP_CHECK(limits.check(old_files, new_files.file_bytes - old_files.file_bytes));
  }
  ZKP_CHECK(connection.run("UPDATE circuits SET references_digest = ? WHERE id = ?", change.digest,
                           after.id.to_string()));
  ZKP_CHECK(log_change(connection, change.audit_entry()));
  return find_live_circuit(connection, after.id);
}

base::Result<Deletion::Facts> facts_for(DbConnection& connection, const Deletion& deletion) {
  Query row(connection,
            "SELECT c.version, c.version IS n.version, "
            "(SELECT count(*) FROM tasks WHERE circuit_id = c.id AND status = 'pending') + "
            "(SELECT count(*) FROM tasks WHERE circuit_id = c.id "
            "AND status IN ('assigned', 'running')) "
            "FROM live_circuits c LEFT JOIN circuit_names n USING (project, circuit_type) "
            "WHERE c.project = ? AND c.circuit_type = ?",
            deletion.name.project, deletion.name.name);
  std::size_t deleted = 0, kept = 0;
  bool deletes_current = false;
  std::uint64_t unfinished = 0;
  while (true) {
    ZKP_TRY(const bool found, row.next());
    if (!found) break;
    const bool is_deleted = deletion.versions.contains(row.unsigned_number(0));
    (is_deleted ? deleted : kept) += 1;
    if (!is_deleted) continue;
    deletes_current = deletes_current || row.flag(1);
    unfinished += row.unsigned_number(2);
  }
  return Deletion::Facts{deleted == deletion.versions.size(), deletes_current && kept > 0,
                         unfinished};
}

base::Status delete_version(DbConnection& connection, const Deletion& deletion,
                            std::uint64_t version) {
  const auto& [project, name] = deletion.name;
  ZKP_TRY(const Circuit circuit,
          find_live_circuit(connection, statement::RegisteredCircuit{deletion.name, version}));
  ZKP_CHECK(release_files(connection, project, circuit));
  const std::string id = circuit.id.to_string();
  ZKP_CHECK(
      connection.run("DELETE FROM uploads WHERE project = ? AND circuit_id = ? "
                     "AND NOT EXISTS (SELECT 1 FROM tasks WHERE tasks.id = uploads.id)",
                     project, id));
  ZKP_CHECK(connection.run(
      "UPDATE circuits SET inputs_json = '[]', deleted_at = ?, file_bytes = ? WHERE id = ?",
      deletion.at, deletion.versions.at(version), id));
  return connection.run(
      "DELETE FROM circuit_names WHERE project = ? AND circuit_type = ? AND version = ?", project,
      name, version);
}

class SqliteCircuits final : public CircuitStore {
 public:
  explicit SqliteCircuits(Database& database) : database_(database) {}

  base::Result<Circuit> find_circuit(const CircuitId& id) override {
    return database_.read([&](DbConnection& c) { return find_live_circuit(c, id); });
  }
  base::Result<Circuit> find_circuit_by_key(const ProjectId& project, const std::string& key_digest,
                                            const std::vector<std::string>& names) override {
    constexpr const char* kSql = "SELECT " ZKP_CIRCUIT_COLUMNS
                                 " FROM live_circuits c WHERE key_digest = ? AND ready = 1 "
                                 "AND project IN ('', ?) "
                                 "ORDER BY failure <> '', timing <> 'uniform', id";
    ZKP_TRY(auto found, database_.all<Circuit>(read_circuit, kSql, key_digest, project));
    for (Circuit& circuit : found) {
      if (names.empty() || std::ranges::count(names, circuit.id.name().name) != 0)
        return std::move(circuit);
    }
    return no_circuit_with_key(key_digest);
  }
  base::Result<Circuit> current_circuit(const CircuitName& name) override {
    constexpr const char* kSql =
        "SELECT " ZKP_CIRCUIT_COLUMNS
        " FROM circuit_names m JOIN circuits c USING (project, circuit_type, version) "
        "WHERE m.project = ? AND m.circuit_type = ?";
    ZKP_TRY(auto found, database_.all<Circuit>(read_circuit, kSql, name.project, name.name));
    if (found.empty()) return no_circuit(name.name);
    return std::move(found.front());
  }
  base::Result<Circuit> deleted_circuit(const ProjectId& project,
                                        const std::string& id_or_digest) override {
    constexpr const char* kSql =
        "SELECT " ZKP_DELETED_CIRCUIT_COLUMNS
        " FROM circuits c WHERE (id = ?1 OR key_digest = ?1 AND ready = 1) AND +project = ?2 "
        "AND deleted_at IS NOT NULL ORDER BY circuit_type, version LIMIT 1";
    ZKP_TRY(auto found, database_.all<Circuit>(read_deleted_circuit, kSql, id_or_digest, project));
    if (found.empty()) return no_deleted_circuit(id_or_digest);
    return std::move(found.front());
  }

  base::Result<std::vector<Circuit>> circuits_of(const CircuitName& name,
                                                 std::size_t limit) override {
    constexpr const char* kSql = "SELECT " ZKP_LISTED_CIRCUIT_COLUMNS
                                 " FROM live_circuits c WHERE project = ? AND circuit_type = ? "
                                 "ORDER BY version DESC, created_at DESC, id DESC LIMIT ?";
    ZKP_TRY(auto circuits,
            database_.all<Circuit>(read_circuit, kSql, name.project, name.name, limit));
    std::ranges::reverse(circuits);
    return circuits;
  }
  base::Result<std::vector<Circuit>> registered_circuits(const CircuitName& after,
                                                         std::size_t limit) override {
    return database_.all<Circuit>(
        read_circuit,
        "SELECT " ZKP_LISTED_CIRCUIT_COLUMNS
        " FROM live_circuits c WHERE c.project = ? AND c.circuit_type > ? "
        "AND c.version = coalesce((SELECT n.version FROM circuit_names n "
        "WHERE n.project = c.project AND n.circuit_type = c.circuit_type), "
        "(SELECT max(l.version) FROM live_circuits l "
        "WHERE l.project = c.project AND l.circuit_type = c.circuit_type)) "
        "ORDER BY c.circuit_type LIMIT ?",
        after.project, after.name, limit);
  }
  base::Result<std::set<std::string>> existing_names(
      const ProjectId& project, const std::vector<std::string>& names) override {
    return database_.read([&](DbConnection& c) -> base::Result<std::set<std::string>> {
      std::set<std::string> existing;
      for (const std::string& name : names) {
        ZKP_TRY(const auto found,
                c.number("SELECT 1 FROM live_circuits WHERE project = ? AND circuit_type = ?",
                         project, name));
        if (found > 0) existing.insert(name);
      }
      return existing;
    });
  }
  base::Result<Inventory> inventory(const ProjectId& project,
                                    const std::set<std::string>& digests) override {
    return database_.read([&](DbConnection& c) { return read_inventory(c, project, digests); });
  }
  base::Result<std::set<std::string>> files_of_circuits() override {
    constexpr const char* kSql =
        "SELECT circuit_digest FROM live_circuits UNION SELECT key_digest FROM live_circuits "
        "UNION SELECT program_digest FROM live_circuits "
        "UNION SELECT references_digest FROM live_circuits EXCEPT SELECT ''";
    ZKP_TRY(const auto digests, database_.all<std::string>(read_text, kSql));
    return std::set(digests.begin(), digests.end());
  }

  base::Result<Circuit> register_circuit(const CircuitName& name, const Circuit& circuit,
                                         const Author& author, const VersionLimits& limits,
                                         std::optional<statement::Timing> timing) override {
    return database_.write([&](DbConnection& c, Notifications&) {
      auto version = add_version(c, name, circuit, author, limits);
      if (!version.ok() || !timing) return version;
      return set_timing(c, *version, *timing, author, circuit.created_at);
    });
  }
  base::Result<Circuit> set_references(const ReferencesChange& change,
                                       const VersionLimits& limits) override {
    return database_.write(
        [&](DbConnection& c, Notifications&) { return replace_references(c, change, limits); });
  }
  base::Result<Outcome> set_current(const CircuitName& name, const VersionChange& change) override {
    return database_.write([&](DbConnection& c, Notifications&) -> base::Result<Outcome> {
      ZKP_TRY(const auto current, current_version(c, name));
      if (current == change.to) return Outcome::applied;
      if (current == 0 || current != change.from) return Outcome::superseded;
      const auto next = find_live_circuit(c, statement::RegisteredCircuit{name, change.to});
      if (!next.ok() && next.error().code == base::ErrorCode::not_found) return Outcome::superseded;
      if (!next.ok()) return next.error();
      ZKP_CHECK(make_current(c, name, change));
      return Outcome::applied;
    });
  }
  base::Status set_inputs(const CircuitId& id, const statement::InputSignals& inputs) override {
    return database_.write([&](DbConnection& c, Notifications&) -> base::Status {
      // The condition matches statement::has_final_names().
      ZKP_CHECK(
          c.run("UPDATE circuits SET inputs_json = "
                "CASE WHEN inputs_json LIKE '%\"dimensions\":%' THEN inputs_json ELSE ? END "
                "WHERE id = ? AND version IS NOT NULL AND deleted_at IS NULL",
                statement::write_input_signals(inputs), id.to_string()));
      return c.changed() ? base::Status() : no_circuit(id.to_string());
    });
  }
  base::Status set_public_names(const CircuitId& id, const statement::PublicNames& names) override {
    return database_.write([&](DbConnection& c, Notifications&) -> base::Status {
      ZKP_CHECK(
          c.run("UPDATE circuits SET public_names_json = ? "
                "WHERE id = ? AND version IS NOT NULL AND deleted_at IS NULL",
                statement::write_public_names(names), id.to_string()));
      return c.changed() ? base::Status() : no_circuit(id.to_string());
    });
  }
  base::Status delete_circuits(const Deletion& deletion) override {
    return database_.write([&](DbConnection& c, Notifications&) -> base::Status {
      ZKP_TRY(const Deletion::Facts facts, facts_for(c, deletion));
      ZKP_CHECK(deletion.check(facts));
      for (const auto& entry : deletion.versions)
        ZKP_CHECK(delete_version(c, deletion, entry.first));
      return log_change(c, deletion.audit_entry());
    });
  }

  base::Result<KeyStanding> standing_of(const ProjectKey& key) override {
    constexpr const char* kSql =
        "SELECT setup_kind, coalesce(flaw, '') FROM circuits LEFT JOIN version_flaws USING "
        "(id)" ZKP_WITH_KEY "UNION SELECT 'revoked', '' FROM" ZKP_REVOCATIONS;
    ZKP_TRY(const auto all, database_.all<KeyStanding>(read_key_standing, kSql, key.project,
                                                       key.digest, key.verification_key_json));
    return worst_of(all);
  }
  base::Status lower_label(const LabelChange& change) override {
    return database_.write([&](DbConnection& c, Notifications&) -> base::Status {
      const auto& [project, digest, json] = change.key;
      ZKP_CHECK(c.run("REPLACE INTO version_flaws SELECT id, ?5 FROM circuits c" ZKP_WITH_KEY
                      "AND ?5 <> '' AND (setup_kind NOT IN ('insecure', ?4) OR setup_kind = ?4 "
                      "AND NOT EXISTS (SELECT 1 FROM version_flaws f WHERE f.id = c.id))",
                      project, digest, json, name_of(change.label), change.flaw));
      ZKP_CHECK(c.run("UPDATE circuits SET setup_kind = ?4" ZKP_WITH_KEY
                      "AND setup_kind NOT IN ('insecure', ?4)",
                      project, digest, json, name_of(change.label)));
      return c.changed() ? log_change(c, change.audit_entry()) : base::Status();
    });
  }
  base::Status restore_label(const LabelRestoration& restoration) override {
    return database_.write([&](DbConnection& c, Notifications&) -> base::Status {
      const auto& [project, digest, json] = restoration.key;
      ZKP_CHECK(c.run("DELETE FROM version_flaws WHERE id IN (SELECT id FROM circuits" ZKP_WITH_KEY
                      ")",
                      project, digest, json));
      ZKP_CHECK(c.run(
          "UPDATE circuits SET setup_kind = iif(key_digest = ?2, ?4, 'development')" ZKP_WITH_KEY,
          project, digest, json, name_of(restoration.label)));
      return c.changed() ? log_change(c, restoration.audit_entry()) : base::Status();
    });
  }
  base::Result<std::vector<CircuitId>> unjudged_versions() override {
    return database_.all<CircuitId>(read_circuit_id, "SELECT id FROM unjudged_versions");
  }
  base::Status mark_judged(const CircuitId& id) override {
    return database_.write([&](DbConnection& c, Notifications&) {
      return c.run("DELETE FROM unjudged_versions WHERE id = ?", id.to_string());
    });
  }
  base::Result<std::vector<CircuitId>> set_revoked(const Revocation& revocation) override {
    return database_.write([&](DbConnection& c,
                               Notifications&) -> base::Result<std::vector<CircuitId>> {
      const auto& [project, digest, json] = revocation.key;
      ZKP_CHECK(revocation.is_revoked
                    ? c.run("INSERT OR IGNORE INTO revoked_keys VALUES (?, ?, ?, ?)", project,
                            digest, json, revocation.at)
                    : c.run("DELETE FROM" ZKP_REVOCATIONS, project, digest, json));
      if (c.changed()) ZKP_CHECK(log_change(c, revocation.audit_entry()));
      return c.all<CircuitId>(
          read_circuit_id, "SELECT id FROM circuits" ZKP_WITH_KEY "ORDER BY circuit_type, version",
          project, digest, json);
    });
  }
  base::Result<std::size_t> cancel_tasks_with(const ProjectKey& key, base::Time now) override {
    constexpr const char* kSql =
        "WITH versions AS (SELECT id FROM circuits" ZKP_WITH_KEY
        ") "
        "SELECT id FROM tasks WHERE status IN ('assigned', 'running') AND circuit_id IN versions "
        "UNION ALL SELECT id FROM tasks WHERE status = 'pending' AND circuit_id IN versions "
        "LIMIT ?4";
    const Transition cancel = [&](task::TaskRecord& record) { return task::cancel(record, now); };
    const auto cancel_some = [&](DbConnection& c,
                                 Notifications& notifications) -> base::Result<std::size_t> {
      ZKP_TRY(const auto ids, c.all<TaskId>(read_id, kSql, key.project, key.digest,
                                            key.verification_key_json, kCancelledAtOnce));
      for (const TaskId& id : ids) ZKP_CHECK(change_task(c, notifications, id, cancel));
      return ids.size();
    };
    for (std::size_t total = 0;;) {
      ZKP_TRY(const std::size_t count, database_.write(cancel_some));
      if (count == 0) return total;
      total += count;
    }
  }

  base::Status charge_built_in(const ProjectId& project, const statement::Shape& shape,
                               const BuiltInCharge& charge) override {
    return database_.write([&](DbConnection& c, Notifications&) -> base::Status {
      ZKP_TRY(const auto known, c.number("SELECT 1 FROM circuits WHERE id = ?1 UNION ALL "
                                         "SELECT 1 FROM built_in_charges WHERE circuit_id = ?1",
                                         shape.id()));
      if (known > 0) return {};
      ZKP_TRY(const auto charged_bytes,
              c.number("SELECT sum(size_bytes) FROM built_in_charges WHERE project = ?", project));
      ZKP_CHECK(charge.check(charged_bytes));
      return c.run("INSERT INTO built_in_charges VALUES (?, ?, ?)", shape.id(), project,
                   charge.size_bytes);
    });
  }
  base::Result<std::vector<Circuit>> wanted_circuits() override {
    return database_.all<Circuit>(
        read_circuit,
        "SELECT " ZKP_CIRCUIT_COLUMNS
        " FROM circuits c WHERE ready = 0 AND failure = '' AND EXISTS "
        "(SELECT 1 FROM tasks t WHERE t.circuit_id = c.id "
        "AND t.status = 'pending') AND NOT EXISTS (SELECT 1 FROM tasks t "
        "WHERE t.status IN ('assigned', 'running') AND +t.circuit_id = c.id) ORDER BY id");
  }
  base::Result<Circuit> publish_circuit(Term term, const Circuit& circuit) override {
    const CircuitName name = circuit.id.name();
    const auto publish = [&](DbConnection& c,
                             Notifications& notifications) -> base::Result<Circuit> {
      ZKP_CHECK(c.run(
          "INSERT INTO circuits (id, project, circuit_type, ready, circuit_digest, key_digest, "
          "verification_key_json, setup_kind, constraint_count, memory_bytes, created_at) "
          "VALUES (?1, ?2, ?3, 1, ?4, ?5, ?6, ?7, ?8, ?9, ?10) ON CONFLICT (id) DO UPDATE SET "
          "ready = 1, failure = '', circuit_digest = ?4, key_digest = ?5, "
          "verification_key_json = ?6, setup_kind = ?7, constraint_count = ?8, memory_bytes = ?9 "
          "WHERE ready = 0",
          circuit.id.to_string(), name.project, name.name, circuit.circuit_digest,
          circuit.key_digest, circuit.verification_key_json, name_of(circuit.setup_kind),
          circuit.constraint_count, circuit.memory_bytes, circuit.created_at));
      if (c.changed()) notifications.push_back(kCircuitChanged);
      return find_live_circuit(c, circuit.id);
    };
    return database_.write_as_leader(term, publish);
  }
  base::Status discard_key(const KeyDiscard& discard) override {
    return database_.write([&](DbConnection& c, Notifications& notifications) -> base::Status {
      const std::string id = discard.circuit.to_string();
      ZKP_TRY(const auto found,
              c.number("SELECT 1 FROM circuits WHERE id = ? AND project = ''", id));
      if (found == 0) return discard.not_found();
      ZKP_CHECK(c.run(
          "INSERT OR IGNORE INTO revoked_keys SELECT '', key_digest, verification_key_json, ?2 "
          "FROM circuits WHERE id = ?1 AND ready",
          id, discard.at));
      ZKP_CHECK(
          c.run("UPDATE circuits SET ready = 0, failure = '', key_digest = '', "
                "verification_key_json = '' WHERE id = ? AND ready",
                id));
      if (!c.changed()) return {};
      notifications.push_back(kCircuitChanged);
      return log_change(c, discard.audit_entry());
    });
  }
  base::Result<std::vector<TaskId>> fail_circuit(Term term, const CircuitId& id,
                                                 const task::Failure& failure,
                                                 base::Time now) override {
    const auto fail = [&](DbConnection& c,
                          Notifications& notifications) -> base::Result<std::vector<TaskId>> {
      ZKP_CHECK(c.run("UPDATE circuits SET failure = ? WHERE id = ? AND ready = 0",
                      text_of(failure), id.to_string()));
      if (!c.changed()) return std::vector<TaskId>();
      notifications.push_back(kCircuitChanged);
      constexpr const char* kSql =
          "SELECT id FROM tasks WHERE circuit_id = ? AND status = 'pending'";
      ZKP_TRY(auto ids, c.all<TaskId>(read_id, kSql, id.to_string()));
      ZKP_CHECK(fail_tasks(c, notifications, ids, failure, now));
      return ids;
    };
    return database_.write_as_leader(term, fail);
  }

 private:
  Database& database_;
};

}  // namespace

std::unique_ptr<CircuitStore> make_circuits(Database& database) {
  return std::make_unique<SqliteCircuits>(database);
}

base::Status check_not_deleted(DbConnection& connection, const CircuitId& id) {
  ZKP_TRY(const auto deleted,
          connection.number(
              "SELECT 1 FROM circuits c WHERE id = ? AND (deleted_at IS NOT NULL OR " ZKP_IS_REVOKED
              ")",
              id.to_string()));
  return deleted > 0 ? circuit_was_deleted(id) : base::Status();
}

// A file that is lost counts as empty.
base::Status fill_in_file_sizes(DbConnection& connection, const std::filesystem::path& artifacts) {
  ZKP_TRY(const auto digests,
          connection.all<std::string>(
              read_text, "SELECT DISTINCT digest FROM project_files WHERE size_bytes IS NULL"));
  if (digests.empty()) return {};
  return connection.transact([&]() -> base::Status {
    for (const std::string& digest : digests) {
      std::error_code lost;
      const std::uint64_t size_bytes =
          std::filesystem::file_size(artifacts / digest.substr(digest.find(':') + 1), lost);
      ZKP_CHECK(connection.run("UPDATE project_files SET size_bytes = ? WHERE digest = ?",
                               lost ? 0 : size_bytes, digest));
    }
    return {};
  });
}

}  // namespace zkp::cluster::store::sqlite
