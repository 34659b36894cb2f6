#include "cluster/gateway/tasks/result_writer.h"

#include "cluster/gateway/tasks/task_json.h"

namespace zkp::cluster::gateway {

base::Result<std::optional<base::Duration>> Retention::get() const {
  constexpr std::chrono::seconds kReuse{5};
  const auto now = std::chrono::steady_clock::now();
  std::unique_lock lock(mutex_);
  if (known_ && now < known_until_) return known_;
  known_until_ = now + kReuse;  // Other threads use the old value meanwhile.
  lock.unlock();
  ZKP_TRY(const auto reading, store_.read());
  lock.lock();
  return known_ = reading.retention;
}

base::Result<nlohmann::ordered_json> ResultWriter::summarize(const task::Task& task) {
  return complete(task, task_summary_json(task, reader_));
}

base::Result<nlohmann::ordered_json> ResultWriter::write(const task::Task& task) {
  return complete(task, task_result_json(task, reader_));
}

base::Result<nlohmann::ordered_json> ResultWriter::complete(const task::Task& task,
                                                            nlohmann::ordered_json json) {
  if (!task.finished_at) return {std::move(json)};
  if (!retention_) {
    ZKP_TRY(const auto retention, sources_.retention.get());
    retention_.emplace(retention);
  }
  if (*retention_) json["expires_at"] = base::to_rfc3339(*shown_end(task, reader_) + **retention_);
  if (task.failure || (task.statement.circuit.shape() != nullptr && !task.proof))
    return {std::move(json)};
  ZKP_TRY(const Standing standing, standing_of(task));
  add_named_signals(standing.public_names, json);
  if (standing.is_revoked) add_revocation(task, json);
  if (standing.is_insecure && task.proof) add_insecure_key(json);
  if (standing.is_unjudged && task.proof) add_unjudged_key(json);
  return {std::move(json)};
}

base::Result<ResultWriter::Standing> ResultWriter::standing_of(const task::Task& task) {
  const statement::CircuitId& id = task.statement.circuit;
  if (id.shape() != nullptr) {
    if (!replaced_.contains(task.key_digest)) {
      ZKP_TRY(const bool is_replaced, sources_.directory.is_replaced(task.key_digest));
      replaced_[task.key_digest] = is_replaced;
    }
    return Standing{.is_revoked = replaced_.at(task.key_digest)};
  }
  if (const auto known = standings_.find(id); known != standings_.end()) return known->second;
  const auto circuit = sources_.directory.find_for_proofs(task.project, id.id_in_project());
  if (!circuit.ok() && circuit.error().code == base::ErrorCode::unavailable) return circuit.error();
  if (!circuit.ok()) return standings_[id];
  return standings_[id] = {circuit->is_revoked,
                           label_of(*circuit) == statement::SetupKind::insecure,
                           circuit->is_unjudged, circuit->public_names};
}

}  // namespace zkp::cluster::gateway
