#include "cluster/gateway/tasks/built_in_quota.h"

namespace zkp::cluster::gateway {

bool BuiltInQuota::is_free(const statement::CircuitId& circuit) {
  const std::lock_guard lock(mutex_);
  return circuit.shape() == nullptr || paid_.contains(circuit);
}

base::Status BuiltInQuota::charge(const statement::ProjectId& project,
                                  const statement::CircuitId& circuit, std::uint64_t max_bytes) {
  const statement::Shape* const shape = circuit.shape();
  if (is_free(circuit)) return {};
  const auto found = store_.find_circuit(circuit);
  if (!found.ok()) {
    if (found.error().code != base::ErrorCode::not_found) return found.error();
    ZKP_TRY(const proofs::FamilySize size, checker_.size_of(*shape));
    ZKP_CHECK(store_.charge_built_in(project, *shape, {size.file_bytes, max_bytes}));
  }
  const std::lock_guard lock(mutex_);
  paid_.insert(circuit);
  return {};
}

}  // namespace zkp::cluster::gateway
