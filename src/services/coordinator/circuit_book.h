#pragma once

#include <map>
#include <memory>
#include <mutex>

#include "base/result.h"
#include "network/store/store.h"
#include "prover/checker.h"

namespace zkp::services::coordinator {

// A circuit that has a key.
struct ReadyCircuit {
  network::store::Circuit circuit;
  std::shared_ptr<const prover::Verifier> verifier;
};

// Reads the store's ready circuits, and keeps their verifiers. It keeps nothing by a circuit's id: after the
// store has gone back to a backup, another circuit can get the same id. Any thread.
class CircuitBook {
 public:
  // REQUIRES: both outlive this.
  CircuitBook(network::store::Store& store, const prover::Checker& proofs)
      : store_(store), proofs_(proofs) {}

  // not_found: the circuit has no key yet; data_loss: its record is damaged.
  base::Result<ReadyCircuit> find(const statement::CircuitId& id);

 private:
  network::store::Store& store_;
  const prover::Checker& proofs_;
  std::mutex mutex_;
  std::map<std::string, std::shared_ptr<const prover::Verifier>> verifiers_;  // by key_digest
};

}  // namespace zkp::services::coordinator
