#include "cluster/store/sqlite/versions.h"

#include "cluster/store/sqlite/sqlite_accounts.h"

namespace zkp::cluster::store::sqlite {

std::string text_of(const task::Failure& failure) {
  return failure.message.empty() ? name_of(failure.code) : failure.message;
}

base::Result<std::uint64_t> current_version(DbConnection& connection, const CircuitName& name) {
  return connection.number(
      "SELECT version FROM circuit_names WHERE project = ? AND circuit_type = ?", name.project,
      name.name);
}

base::Status make_current(DbConnection& connection, const CircuitName& name,
                          const VersionChange& change) {
  ZKP_CHECK(connection.run("INSERT OR REPLACE INTO circuit_names VALUES (?, ?, ?)", name.project,
                           name.name, change.to));
  if (change.from == 0) return {};
  return log_change(connection, {change.at, change.author, name.project,
                                 text_of_version_change(name.name, change.from, change.to)});
}

base::Status replace_failed_version(DbConnection& connection, const CircuitName& name,
                                    base::Time now) {
  constexpr const char* kSql =
      "SELECT version FROM next_versions WHERE project = ? AND circuit_type = ?";
  ZKP_TRY(const auto next, connection.number(kSql, name.project, name.name));
  if (next == 0) return {};
  ZKP_TRY(const auto current, current_version(connection, name));
  return make_current(connection, name, {current, next, {kNetworkAsAuthor}, now});
}

base::Status rate_circuit(DbConnection& connection, const task::Task& task) {
  const CircuitId& circuit = task.statement.circuit;
  // The result for a secret share cannot be verified, so it says nothing about the circuit.
  if (task.proof && task.statement.inputs != statement::InputKind::share) {
    return connection.run(
        "UPDATE circuits SET proven = 1, failure = '' WHERE id = ? AND proven = 0",
        circuit.to_string());
  }
  if (!task.failure || !task.finished_at || !blames_circuit(task)) return {};
  // A repeated trial can take back the verdict of an earlier one. The name stays where it is.
  if (task.failure->code == task::FailureCode::wrong_constraints &&
      task.labels.contains(task::kTrialLabel)) {
    ZKP_CHECK(
        connection.run("UPDATE circuits SET proven = 0, failure = ? WHERE id = ? AND proven = 1",
                       text_of(*task.failure), circuit.to_string()));
    if (connection.changed()) return {};
  }
  ZKP_CHECK(connection.run(
      "UPDATE circuits SET failure = ? WHERE id = ? AND version IS NOT NULL AND proven = 0",
      text_of(*task.failure), circuit.to_string()));
  if (!connection.changed()) return {};
  return replace_failed_version(connection, circuit.name(), *task.finished_at);
}

}  // namespace zkp::cluster::store::sqlite
