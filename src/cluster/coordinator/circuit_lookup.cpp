#include "cluster/coordinator/circuit_lookup.h"

#include <fmt/format.h>

namespace zkp::cluster::coordinator {
namespace {

constexpr std::size_t kMaxCachedVerifiers = 1024;

}  // namespace

base::Result<CircuitLookup::Found> CircuitLookup::find_all(
    const std::set<statement::CircuitId>& ids) {
  Found found;
  for (const statement::CircuitId& id : ids) {
    const auto& circuit = found.emplace(id, find(id)).first->second;
    if (circuit.ok()) continue;
    const base::ErrorCode code = circuit.error().code;
    if (code != base::ErrorCode::not_found && code != base::ErrorCode::data_loss) {
      return circuit.error();
    }
  }
  return found;
}

std::shared_ptr<const prover::systems::Verifier> CircuitLookup::cached_verifier(
    const std::string& key_digest) {
  const std::lock_guard lock(mutex_);
  const auto cached = verifiers_.find(key_digest);
  return cached == verifiers_.end() ? nullptr : cached->second;
}

base::Result<ReadyCircuit> CircuitLookup::find(const statement::CircuitId& id) {
  ZKP_TRY(store::Circuit circuit, store_.find_circuit(id));
  if (!circuit.ready) {
    return base::Error{base::ErrorCode::not_found,
                       fmt::format("circuit {} has no key", id.to_string())};
  }
  if (auto known = cached_verifier(circuit.key_digest))
    return ReadyCircuit{std::move(circuit), std::move(known)};
  auto verifier = checker_.verifier(circuit.verification_key_json);
  if (!verifier.ok()) {
    return base::Error{base::ErrorCode::data_loss,
                       fmt::format("circuit {}: its record is damaged: {}", id.to_string(),
                                   verifier.error().message)};
  }
  const std::lock_guard lock(mutex_);
  if (verifiers_.size() >= kMaxCachedVerifiers) verifiers_.erase(verifiers_.begin());
  const auto& cached = verifiers_[circuit.key_digest] = *std::move(verifier);
  return ReadyCircuit{std::move(circuit), cached};
}

}  // namespace zkp::cluster::coordinator
