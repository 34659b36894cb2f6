#include "services/gateway/tasks/result_writer.h"

#include "services/gateway/tasks/task_json.h"

namespace zkp::services::gateway {

base::Result<nlohmann::ordered_json> ResultWriter::write(const network::task::Task& task) {
  nlohmann::ordered_json json = task_result_json(task);
  ZKP_CHECK(note_revocation(task, json));
  return json;
}

base::Status ResultWriter::note_revocation(const network::task::Task& task,
                                           nlohmann::ordered_json& json) {
  const statement::CircuitId& id = task.statement.circuit;
  if (!is_terminal(task.status) || task.failure || id.registered() == nullptr) return {};
  if (!is_revoked_.contains(id)) {
    const auto circuit = directory_.find_for_proofs(task.project, id.id_in_project());
    if (!circuit.ok() && circuit.error().code == base::ErrorCode::unavailable)
      return circuit.error();
    is_revoked_[id] = circuit.ok() && circuit->is_revoked;
  }
  if (is_revoked_.at(id)) add_revocation(task, json);
  return {};
}

}  // namespace zkp::services::gateway
