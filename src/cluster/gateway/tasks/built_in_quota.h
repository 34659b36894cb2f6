#pragma once

#include <mutex>
#include <set>

#include "cluster/proofs/checker.h"
#include "cluster/store/store.h"

namespace zkp::cluster::gateway {

// The first task for a new size of a built-in circuit makes the network store a key permanently.
// This class charges such a key to the quota of the project that causes it. Thread-safe.
class BuiltInQuota {
 public:
  // REQUIRES: the store and the checker outlive this object.
  BuiltInQuota(store::CircuitStore& store, const proofs::Checker& checker)
      : store_(store), checker_(checker) {}

  // Charges the circuit's key to the project if it is a new built-in one. Fails with
  // resource_exhausted if the project would exceed its quota, `max_bytes`. Blocks only for a
  // built-in circuit that this gateway has not seen yet.
  base::Status charge(const statement::ProjectId& project, const statement::CircuitId& circuit,
                      std::uint64_t max_bytes);
  // Returns true if charge() is known to do nothing for this circuit.
  bool is_free(const statement::CircuitId& circuit);

 private:
  store::CircuitStore& store_;
  const proofs::Checker& checker_;
  std::mutex mutex_;
  std::set<statement::CircuitId> paid_;  // The circuits that are known to need no further charge.
};

}  // namespace zkp::cluster::gateway
