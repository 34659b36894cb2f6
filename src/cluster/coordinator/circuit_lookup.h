#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <set>

#include "base/result.h"
#include "cluster/proofs/checker.h"
#include "cluster/store/store.h"

namespace zkp::cluster::coordinator {

// A circuit that has a proving key, together with the verifier for its proofs.
struct ReadyCircuit {
  store::Circuit circuit;
  std::shared_ptr<const prover::systems::Verifier> verifier;
};

// Looks up circuits in the store, and caches their verifiers by the digest of the key. Circuit ids
// are not cached, because a restored backup can give an id to another circuit. Thread-safe.
class CircuitLookup {
 public:
  // REQUIRES: the arguments outlive this object.
  CircuitLookup(store::CircuitStore& store, const proofs::Checker& checker)
      : store_(store), checker_(checker) {}

  // An entry is not_found if the circuit has no key yet, and data_loss if its record is damaged.
  using Found = std::map<statement::CircuitId, base::Result<ReadyCircuit>>;
  // Fails if the store does not answer.
  base::Result<Found> find_all(const std::set<statement::CircuitId>& ids);
  // Returns the cached verifier for a key, or null.
  std::shared_ptr<const prover::systems::Verifier> cached_verifier(const std::string& key_digest);

 private:
  base::Result<ReadyCircuit> find(const statement::CircuitId& id);

  store::CircuitStore& store_;
  const proofs::Checker& checker_;
  std::mutex mutex_;
  // The key of this map is the digest of the proving key.
  std::map<std::string, std::shared_ptr<const prover::systems::Verifier>> verifiers_;
};

}  // namespace zkp::cluster::coordinator
