#include "network/store/postgres/inventory.h"

#include <vector>

namespace zkp::network::store::postgres {
namespace {

constexpr Query kRegisterVersion{
    "register_version",
    "SELECT outcome, registered_id, versions, bytes, more_bytes FROM register_version($1, $2, $3, "
    "$4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17)"};
// It returns one row with the totals if there are no digests.
constexpr Query kInventory{
    "inventory",
    "SELECT t.versions, t.file_bytes, name, "
    "(SELECT f.uses FROM project_files f WHERE f.digest = name AND f.project = $1), "
    "is_file_used(name) FROM (SELECT) one LEFT JOIN project_totals t ON t.project = $1 "
    "LEFT JOIN unnest($2::text[]) name ON true"};
constexpr Query kChargeBuiltIn{"charge_built_in", "SELECT charge_built_in($1, $2, $3, $4)"};

}  // namespace

Call register_circuit(const CircuitName& name, const Circuit& circuit, const Author& author,
                      const VersionTerms& terms) {
  std::vector<std::string> files;
  files.reserve(terms.file_bytes.size());
  for (const auto& [digest, size_bytes] : terms.file_bytes) files.push_back(digest);
  Call call{&kRegisterVersion, {}, Call::Turn::alone, {}};
  call.params.text(name.project.value)
      .text(name.name)
      .text(circuit.circuit_digest)
      .text(circuit.key_digest)
      .text(circuit.program_digest)
      .text(circuit.verification_key_json)
      .text(name_of(circuit.setup_kind))
      .count(circuit.constraint_count)
      .count(circuit.memory_bytes)
      .time(circuit.created_at)
      .text(statement::write_input_signals(circuit.inputs))
      .text(author.name)
      .text(circuit.proof_system)
      .count(circuit.wire_count)
      .texts(files)
      .count(terms.max_versions)
      .count(terms.max_bytes);
  return call;
}

base::Result<CircuitId> read_registered(const Rows& rows, const VersionTerms& terms) {
  const std::string outcome = rows.text(0, 0);
  if (outcome == "missing") {
    return base::Error{base::ErrorCode::not_found, "a file of the circuit is not stored"};
  }
  if (outcome == "no_room") {
    ZKP_CHECK(terms.check({rows.unsigned_number(0, 2), rows.unsigned_number(0, 3), {}},
                          rows.unsigned_number(0, 4)));
  }
  return CircuitId::parse(rows.text(0, 1));
}

base::Result<Inventory> inventory(Connection& connection, const ProjectId& project,
                                  const std::set<std::string>& digests) {
  Params params;
  params.text(project.value).texts({digests.begin(), digests.end()});
  ZKP_TRY(const Rows rows, connection.query(kInventory, params));
  Inventory found{rows.unsigned_number(0, 0), rows.unsigned_number(0, 1), {}};
  for (int row = 0; row < rows.count() && !digests.empty(); ++row) {
    found.files[rows.text(row, 2)] = {rows.unsigned_number(row, 3), rows.flag(row, 4)};
  }
  return found;
}

base::Status charge_built_in(Connection& connection, const ProjectId& project,
                             const statement::Shape& shape, const BuiltInCharge& charge) {
  Params params;
  params.text(project.value).text(shape.id()).count(charge.size_bytes).count(charge.max_bytes);
  ZKP_TRY(const Rows rows, connection.query(kChargeBuiltIn, params));
  return rows.is_null(0, 0) ? base::Status() : charge.check(rows.unsigned_number(0, 0));
}

}  // namespace zkp::network::store::postgres
