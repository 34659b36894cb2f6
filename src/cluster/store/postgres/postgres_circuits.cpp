#include <algorithm>

#include "cluster/store/postgres/parts.h"

namespace zkp::cluster::store::postgres {
namespace {

constexpr PgQuery kFindCircuit{"find_circuit",
                               "SELECT " ZKP_CIRCUIT_COLUMNS " FROM circuits c WHERE id = $1"};
constexpr PgQuery kFindCircuitByKey{"find_circuit_by_key",
                                    "SELECT " ZKP_CIRCUIT_COLUMNS
                                    " FROM circuits c WHERE key_digest = $1 AND ready "
                                    "AND project IN ('', $2) "
                                    "AND (cardinality($3::text[]) = 0 OR circuit_type = ANY ($3)) "
                                    "ORDER BY failure <> '', timing <> 'uniform', id LIMIT 1"};
constexpr PgQuery kCurrentCircuit{"current_circuit",
                                  "SELECT " ZKP_CIRCUIT_COLUMNS
                                  " FROM circuit_names m JOIN circuits c ON c.project = m.project "
                                  "AND c.circuit_type = m.circuit_type AND c.version = m.version "
                                  "WHERE m.project = $1 AND m.circuit_type = $2"};
constexpr PgQuery kDeletedCircuit{"deleted_circuit",
                                  "SELECT " ZKP_DELETED_CIRCUIT_COLUMNS
                                  " FROM deleted_circuits c "
                                  "WHERE (id = $1 OR key_digest = $1) AND (project = $2) IS TRUE "
                                  "ORDER BY circuit_type COLLATE \"C\", version LIMIT 1"};

// COLLATE "C" sorts by bytes, like SQLite, and not by the language of the database.
constexpr PgQuery kCircuitsOfType{"circuits_of_type",
                                  "SELECT " ZKP_LISTED_CIRCUIT_COLUMNS
                                  " FROM circuits c WHERE project = $1 AND circuit_type = $2 "
                                  "ORDER BY version DESC, created_at DESC, id COLLATE \"C\" DESC "
                                  "LIMIT $3"};
constexpr PgQuery kRegisteredCircuits{
    "registered_circuits",
    "SELECT " ZKP_LISTED_CIRCUIT_COLUMNS
    " FROM circuits c WHERE c.project = $1 AND c.circuit_type COLLATE \"C\" > $2 "
    "AND c.version = coalesce((SELECT n.version FROM circuit_names n "
    "WHERE n.project = c.project AND n.circuit_type = c.circuit_type), "
    "(SELECT max(l.version) FROM circuits l "
    "WHERE l.project = c.project AND l.circuit_type = c.circuit_type)) "
    "ORDER BY c.circuit_type COLLATE \"C\" LIMIT $3"};
constexpr PgQuery kExistingNames{
    "existing_names",
    "SELECT name FROM unnest($2::text[]) name WHERE (SELECT max(c.version) FROM circuits c "
    "WHERE c.project = $1 AND c.circuit_type = name) IS NOT NULL"};
// The query returns one row with the totals even if there are no digests.
constexpr PgQuery kInventory{
    "inventory",
    "SELECT t.versions, t.file_bytes, name, "
    "(SELECT f.uses FROM project_files f WHERE f.digest = name AND f.project = $1), "
    "is_file_used(name) FROM (SELECT) one LEFT JOIN project_totals t ON t.project = $1 "
    "LEFT JOIN unnest($2::text[]) name ON true"};
constexpr PgQuery kFilesOfCircuits{
    "files_of_circuits",
    "SELECT DISTINCT digest FROM circuits CROSS JOIN LATERAL "
    "(VALUES (circuit_digest), (key_digest), (program_digest), (references_digest)) f (digest) "
    "WHERE digest <> ''"};

constexpr PgQuery kRegisterVersion{
    "register_version",
    "SELECT outcome, registered_id, versions, bytes, more_bytes, "
    "set_timing(registered_id, $18, $10, $12), add_flaw(registered_id, $19) "
    "FROM register_version($1, $2, $3, "
    "$4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17)"};
constexpr PgQuery kSetReferences{
    "set_references",
    "SELECT outcome, bytes, more_bytes FROM set_references($1, $2, $3, $4, $5, $6, $7)"};
// Only a real change is logged: all parts of a statement see the tables as they were before it.
constexpr PgQuery kSetCurrent{
    "set_current",
    "WITH change AS MATERIALIZED (SELECT set_current_version($1, $2, $3, $4) AS applied), "
    "logged AS (INSERT INTO audit_log (at, author, project, change) "
    "SELECT $5::timestamptz, $6::text, $1, $7::text FROM change, circuit_names n "
    "WHERE applied AND n.project = $1 AND n.circuit_type = $2 AND n.version <> $4) "
    "SELECT applied FROM change"};
// The condition matches statement::has_final_names().
constexpr PgQuery kSetInputs{
    "set_inputs",
    "UPDATE circuits SET inputs_json = "
    "CASE WHEN inputs_json LIKE '%\"dimensions\":%' THEN inputs_json ELSE $2 END "
    "WHERE id = $1 AND version IS NOT NULL RETURNING id"};
constexpr PgQuery kSetPublicNames{"set_public_names",
                                  "UPDATE circuits SET public_names_json = $2 "
                                  "WHERE id = $1 AND version IS NOT NULL RETURNING id"};
constexpr PgQuery kDeleteCircuits{
    "delete_circuits",
    "WITH deletion AS MATERIALIZED (SELECT * FROM delete_circuits($1, $2, $3, $4, $5)), "
    "logged AS (INSERT INTO audit_log (at, author, project, change) "
    "SELECT $5, $6::text, $1, $7::text FROM deletion WHERE outcome = 'deleted') "
    "SELECT outcome, unfinished FROM deletion"};

constexpr PgQuery kKeyStanding{
    "key_standing",
    "SELECT setup_kind, coalesce((SELECT flaw FROM version_flaws WHERE id = v.id), '') "
    "FROM versions_with_key($1, $2, $3) v "
    "UNION SELECT 'revoked', '' FROM revocations_of($1, $2, $3)"};
constexpr PgQuery kLowerLabel{"lower_label", "SELECT lower_label($1, $2, $3, $4, $5, $6, $7, $8)"};
constexpr PgQuery kRestoreLabel{"restore_label",
                                "SELECT restore_label($1, $2, $3, $4, $5, $6, $7)"};
constexpr PgQuery kDiscardKey{"discard_key", "SELECT discard_key($1, $2, $3, $4)"};
constexpr PgQuery kUnjudged{"unjudged", "SELECT id FROM unjudged_versions"};
constexpr PgQuery kMarkJudged{"mark_judged", "DELETE FROM unjudged_versions WHERE id = $1"};
constexpr PgQuery kSetRevoked{"set_revoked", "SELECT set_revoked($1, $2, $3, $4, $5, $6, $7)"};
constexpr PgQuery kVersionsWithKey{
    "versions_with_key",
    "SELECT id FROM versions_with_key($1, $2, $3) ORDER BY circuit_type COLLATE \"C\", version"};
constexpr PgQuery kUnfinishedWithKey{"unfinished_with_key",
                                     "SELECT id::text FROM unfinished_with_key($1, $2, $3, $4) id"};
constexpr PgQuery kCancelSome{"cancel_some", "SELECT id::text FROM cancel_some($1, $2) id"};

constexpr PgQuery kChargeBuiltIn{"charge_built_in", "SELECT charge_built_in($1, $2, $3, $4)"};
// The minimum of a range is one index lookup. With EXISTS, the planner would read all pending tasks
// if most of them had the same circuit.
constexpr PgQuery kWantedCircuits{
    "wanted_circuits",
    "SELECT " ZKP_CIRCUIT_COLUMNS
    " FROM circuits c WHERE NOT ready AND failure = '' AND (SELECT min(t.circuit_id) FROM tasks t "
    "WHERE t.status = 'pending' AND t.circuit_id BETWEEN c.id AND c.id) IS NOT NULL "
    "AND id <> ALL (ARRAY(SELECT circuit_id FROM tasks WHERE status IN ('assigned', 'running'))) "
    "ORDER BY id COLLATE \"C\""};
constexpr PgQuery kPublishCircuit{
    "publish_circuit", "SELECT publish_circuit($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)"};
constexpr PgQuery kFailCircuit{"fail_circuit",
                               "SELECT id::text FROM fail_circuit($1, $2, $3, $4, $5) id"};

std::vector<std::string> digests_in(const VersionLimits& limits) {
  std::vector<std::string> files;
  files.reserve(limits.file_bytes.size());
  for (const auto& [digest, size_bytes] : limits.file_bytes) files.push_back(digest);
  return files;
}

Params registration_params(const CircuitName& name, const Circuit& circuit, const Author& author,
                           const VersionLimits& limits) {
  Params params;
  params.text(name.project.value).text(name.name);
  params.text(circuit.circuit_digest).text(circuit.key_digest).text(circuit.program_digest);
  params.text(circuit.verification_key_json).text(name_of(circuit.setup_kind));
  params.count(circuit.constraint_count).count(circuit.memory_bytes).time(circuit.created_at);
  params.text(statement::write_input_signals(circuit.inputs)).text(author.name);
  params.text(circuit.proof_system).count(circuit.wire_count);
  params.texts(digests_in(limits)).count(limits.max_versions).count(limits.max_bytes);
  return params;
}

base::Result<CircuitId> read_registered(const Rows& rows, const VersionLimits& limits) {
  const std::string outcome = rows.text(0, 0);
  if (outcome == "missing") {
    return base::Error{base::ErrorCode::not_found, "a file of the circuit is not stored"};
  }
  if (outcome == "no_room") {
    ZKP_CHECK(limits.check({rows.unsigned_number(0, 2), rows.unsigned_number(0, 3), {}},
                           rows.unsigned_number(0, 4)));
  }
  return CircuitId::parse(rows.text(0, 1));
}

Params key_params(const ProjectKey& key) {
  return Params().text(key.project.value).text(key.digest).text(key.verification_key_json);
}

Params with_entry(Params params, const AuditEntry& entry) {
  return params.time(entry.at).text(entry.author.name).text(entry.change);
}

class PostgresCircuits final : public CircuitStore {
 public:
  explicit PostgresCircuits(PgDatabase& database) : database_(database) {}

  base::Result<Circuit> find_circuit(const CircuitId& id) override {
    return find_one(kFindCircuit, Params().text(id.to_string()), no_circuit(id.to_string()));
  }
  base::Result<Circuit> find_circuit_by_key(const ProjectId& project, const std::string& key_digest,
                                            const std::vector<std::string>& names) override {
    return find_one(kFindCircuitByKey, Params().text(key_digest).text(project.value).texts(names),
                    no_circuit_with_key(key_digest));
  }
  base::Result<Circuit> current_circuit(const CircuitName& name) override {
    return find_one(kCurrentCircuit, Params().text(name.project.value).text(name.name),
                    no_circuit(name.name));
  }
  base::Result<Circuit> deleted_circuit(const ProjectId& project,
                                        const std::string& id_or_digest) override {
    ZKP_TRY(const Rows rows,
            database_.pool.read(kDeletedCircuit, Params().text(id_or_digest).text(project.value)));
    if (rows.empty()) return no_deleted_circuit(id_or_digest);
    return read_deleted_circuit(rows[0]);
  }

  base::Result<std::vector<Circuit>> circuits_of(const CircuitName& name,
                                                 std::size_t limit) override {
    const Params params = Params().text(name.project.value).text(name.name).count(limit);
    ZKP_TRY(auto circuits, database_.all<Circuit>(read_circuit, kCircuitsOfType, params));
    std::ranges::reverse(circuits);
    return circuits;
  }
  base::Result<std::vector<Circuit>> registered_circuits(const CircuitName& after,
                                                         std::size_t limit) override {
    return database_.all<Circuit>(read_circuit, kRegisteredCircuits,
                                  Params().text(after.project.value).text(after.name).count(limit));
  }
  base::Result<std::set<std::string>> existing_names(
      const ProjectId& project, const std::vector<std::string>& names) override {
    return query_texts(kExistingNames, Params().text(project.value).texts(names));
  }
  base::Result<Inventory> inventory(const ProjectId& project,
                                    const std::set<std::string>& digests) override {
    Params params;
    params.text(project.value).texts({digests.begin(), digests.end()});
    ZKP_TRY(const Rows rows, database_.pool.read(kInventory, params));
    Inventory found{rows.unsigned_number(0, 0), rows.unsigned_number(0, 1), {}};
    for (int row = 0; row < rows.count() && !digests.empty(); ++row) {
      found.files[rows.text(row, 2)] = {rows.unsigned_number(row, 3), rows.flag(row, 4)};
    }
    return found;
  }
  base::Result<std::set<std::string>> files_of_circuits() override {
    return query_texts(kFilesOfCircuits, {});
  }

  base::Result<Circuit> register_circuit(const CircuitName& name, const Circuit& circuit,
                                         const Author& author, const VersionLimits& limits,
                                         std::optional<statement::Timing> timing) override {
    Params params = registration_params(name, circuit, author, limits);
    params.text(std::string(timing ? name_of(*timing) : "")).text(circuit.flaw);
    ZKP_TRY(const Rows rows, run_separately(database_.lock_pool, kRegisterVersion, params));
    ZKP_TRY(const CircuitId id, read_registered(rows, limits));
    auto registered = find_circuit(id);
    if (registered.ok() || registered.error().code != base::ErrorCode::not_found) return registered;
    Circuit deleted = circuit;  // Another request has just deleted it.
    deleted.id = id;
    deleted.ready = true;
    return deleted;
  }
  base::Result<Circuit> set_references(const ReferencesChange& change,
                                       const VersionLimits& limits) override {
    const CircuitId id = change.circuit;
    Params params;
    params.text(id.to_string()).text(change.digest).texts(digests_in(limits));
    params.count(limits.max_bytes).time(change.at).text(change.author.name);
    params.text(change.audit_entry().change);
    ZKP_TRY(const Rows rows, run_separately(database_.lock_pool, kSetReferences, params));
    const std::string outcome = rows.text(0, 0);
    if (outcome == "missing") {
      return base::Error{base::ErrorCode::not_found,
                         "the circuit or its references are not stored"};
    }
    if (outcome == "no_room") {
      ZKP_CHECK(limits.check({0, rows.unsigned_number(0, 1), {}}, rows.unsigned_number(0, 2)));
    }
    return find_circuit(id);
  }
  base::Result<Outcome> set_current(const CircuitName& name, const VersionChange& change) override {
    Params params;
    params.text(name.project.value).text(name.name).count(change.from).count(change.to);
    params.time(change.at).text(change.author.name);
    params.text(text_of_version_change(name.name, change.from, change.to));
    ZKP_TRY(const Rows rows, database_.writer.run(alone(kSetCurrent, params)));
    return rows.flag(0, 0) ? Outcome::applied : Outcome::superseded;
  }
  base::Status set_inputs(const CircuitId& id, const statement::InputSignals& inputs) override {
    Params params;
    params.text(id.to_string()).text(statement::write_input_signals(inputs));
    ZKP_TRY(const Rows rows, run_separately(database_.lock_pool, kSetInputs, params));
    return rows.empty() ? no_circuit(id.to_string()) : base::Status();
  }
  base::Status set_public_names(const CircuitId& id, const statement::PublicNames& names) override {
    Params params;
    params.text(id.to_string()).text(statement::write_public_names(names));
    ZKP_TRY(const Rows rows, run_separately(database_.lock_pool, kSetPublicNames, params));
    return rows.empty() ? no_circuit(id.to_string()) : base::Status();
  }
  base::Status delete_circuits(const Deletion& deletion) override {
    std::vector<std::uint64_t> versions, sizes;
    for (const auto& [version, file_bytes] : deletion.versions) {
      versions.push_back(version);
      sizes.push_back(file_bytes);
    }
    Params params;
    params.text(deletion.name.project.value)
        .text(deletion.name.name)
        .counts(versions)
        .counts(sizes);
    params.time(deletion.at).text(deletion.author.name).text(deletion.audit_entry().change);
    const ProjectTurns::Turn turn(database_.turns, deletion.name.project.value);
    ZKP_TRY(const Rows rows, run_separately(database_.lock_pool, kDeleteCircuits, params));
    const std::string outcome = rows.text(0, 0);
    return deletion.check({.all_exist = outcome != "missing",
                           .leaves_no_current = outcome == "current",
                           .unfinished_tasks = rows.unsigned_number(0, 1)});
  }

  base::Result<KeyStanding> standing_of(const ProjectKey& key) override {
    ZKP_TRY(const auto all,
            database_.all<KeyStanding>(read_key_standing, kKeyStanding, key_params(key)));
    return worst_of(all);
  }
  base::Status lower_label(const LabelChange& change) override {
    const Params params = key_params(change.key).text(name_of(change.label)).text(change.flaw);
    ZKP_CHECK(
        run_separately(database_.lock_pool, kLowerLabel, with_entry(params, change.audit_entry())));
    return {};
  }
  base::Status restore_label(const LabelRestoration& restoration) override {
    const Params params = key_params(restoration.key).text(name_of(restoration.label));
    ZKP_CHECK(run_separately(database_.lock_pool, kRestoreLabel,
                             with_entry(params, restoration.audit_entry())));
    return {};
  }
  base::Result<std::vector<CircuitId>> unjudged_versions() override {
    return database_.all<CircuitId>(read_circuit_id, kUnjudged);
  }
  base::Status mark_judged(const CircuitId& id) override {
    ZKP_CHECK(database_.pool.write(kMarkJudged, Params().text(id.to_string())));
    return {};
  }
  base::Result<std::vector<CircuitId>> set_revoked(const Revocation& revocation) override {
    const Params params = key_params(revocation.key).flag(revocation.is_revoked);
    const ProjectTurns::Turn turn(database_.turns, revocation.key.project.value);
    ZKP_CHECK(run_separately(database_.lock_pool, kSetRevoked,
                             with_entry(params, revocation.audit_entry())));
    return database_.all<CircuitId>(read_circuit_id, kVersionsWithKey, key_params(revocation.key));
  }
  base::Result<std::size_t> cancel_tasks_with(const ProjectKey& key, base::Time now) override {
    const Params params = key_params(key).count(kCancelledAtOnce);
    for (std::size_t total = 0;;) {
      ZKP_TRY(const auto ids, database_.all<TaskId>(read_id, kUnfinishedWithKey, params));
      if (ids.empty()) return total;
      ZKP_TRY(const auto cancelled,
              database_.change_tasks(alone(kCancelSome, Params().ids(ids).time(now)),
                                     task::Status::cancelled));
      total += cancelled.size();
    }
  }

  base::Status charge_built_in(const ProjectId& project, const statement::Shape& shape,
                               const BuiltInCharge& charge) override {
    Params params;
    params.text(project.value).text(shape.id()).count(charge.size_bytes).count(charge.max_bytes);
    ZKP_TRY(const Rows rows, database_.pool.write(kChargeBuiltIn, params));
    return rows.is_null(0, 0) ? base::Status() : charge.check(rows.unsigned_number(0, 0));
  }
  base::Result<std::vector<Circuit>> wanted_circuits() override {
    return database_.all<Circuit>(read_circuit, kWantedCircuits);
  }
  base::Result<Circuit> publish_circuit(Term term, const Circuit& circuit) override {
    Params params;
    params.count(term.value).text(circuit.id.to_string()).text(circuit.id.name().name);
    params.text(circuit.circuit_digest).text(circuit.key_digest);
    params.text(circuit.verification_key_json).text(name_of(circuit.setup_kind));
    params.count(circuit.constraint_count).count(circuit.memory_bytes).time(circuit.created_at);
    ZKP_TRY(const Rows rows, database_.writer.run(alone(kPublishCircuit, params)));
    if (rows.flag(0, 0)) database_.announce({kCircuitChanged});
    return find_circuit(circuit.id);
  }
  base::Status discard_key(const KeyDiscard& discard) override {
    const Params params =
        with_entry(Params().text(discard.circuit.to_string()), discard.audit_entry());
    ZKP_TRY(const Rows rows, run_separately(database_.lock_pool, kDiscardKey, params));
    if (!rows.flag(0, 0)) return discard.not_found();
    database_.announce({kCircuitChanged});
    return {};
  }
  base::Result<std::vector<TaskId>> fail_circuit(Term term, const CircuitId& id,
                                                 const task::Failure& failure,
                                                 base::Time now) override {
    Params params;
    params.count(term.value).text(id.to_string()).text(name_of(failure.code));
    params.text(failure.message).time(now);
    ZKP_TRY(auto ids, database_.change_tasks(alone(kFailCircuit, params), task::Status::failed));
    database_.announce({kCircuitChanged});
    return ids;
  }

 private:
  base::Result<Circuit> find_one(const PgQuery& query, const Params& params,
                                 base::Error not_found) {
    ZKP_TRY(const Rows rows, database_.pool.read(query, params));
    if (rows.empty()) return not_found;
    return read_circuit(rows[0]);
  }
  base::Result<std::set<std::string>> query_texts(const PgQuery& query, const Params& params) {
    ZKP_TRY(const auto texts, database_.all<std::string>(read_text, query, params));
    return std::set(texts.begin(), texts.end());
  }

  PgDatabase& database_;
};

}  // namespace

std::unique_ptr<CircuitStore> make_circuits(PgDatabase& database) {
  return std::make_unique<PostgresCircuits>(database);
}

}  // namespace zkp::cluster::store::postgres
