#pragma once

#include <string_view>

#include "network/store/store.h"
#include "prover/checker.h"

namespace zkp::services::gateway {

// Finds circuits by the names that clients use:
//   "merkle_tree"      a family of built-in circuits
//   "merkle_tree/3,2"  the circuit of this family with these sizes
//   "vote"             the current version of a registered circuit of the project
//   "vote@2"           its version 2
// Thread-safe.
class CircuitDirectory {
 public:
  // REQUIRES: both outlive this object.
  CircuitDirectory(network::store::Store& store, const prover::Checker& proofs)
      : store_(store), proofs_(proofs) {}

  // Returns the family, for the name of a family or of one of its circuits. Null if there is none.
  [[nodiscard]] const prover::Family* find_family(std::string_view name) const;
  // Finds a built-in circuit. not_found if it does not exist, invalid_argument if the name is that
  // of a family with several circuits.
  [[nodiscard]] base::Result<statement::Shape> find_shape(std::string_view name) const;
  // Finds a registered circuit. not_found if the circuit or its version does not exist. conflict if
  // the name has no current version, because all keys are insecure.
  [[nodiscard]] base::Result<network::store::Circuit> find_registered(
      const statement::ProjectId& project, std::string_view name) const;
  // Finds a built-in or registered circuit with its key. Also not_found if the key is not made yet.
  [[nodiscard]] base::Result<network::store::Circuit> find_ready(
      const statement::ProjectId& project, std::string_view name) const;
  // The same, and also a deleted version, by its number or by the digest of its key. That has only what
  // verifies its proofs.
  [[nodiscard]] base::Result<network::store::Circuit> find_for_proofs(
      const statement::ProjectId& project, std::string_view name) const;

  // Checks a name for a new registered circuit: 1 to 48 letters, digits, '_', '-' or '.', beginning
  // with a letter. It must not be the name of a family.
  [[nodiscard]] base::Status check_new_name(std::string_view name) const;

 private:
  // The circuit of the project that somebody probably meant. Empty if none is similar.
  [[nodiscard]] std::string similar_name(const statement::ProjectId& project,
                                         std::string_view name) const;

  network::store::Store& store_;
  const prover::Checker& proofs_;
};

// not_found. The name could be a private input in the wrong place, so the message does not quote it.
base::Error unknown_circuit();

// conflict, with the reason, if the circuit's trial has failed. Such a circuit accepts no tasks.
base::Status check_takes_tasks(const network::store::Circuit& circuit);

// "available" if a proof with its key was verified, "rejected" if a task failed after several
// attempts, "trial" otherwise.
const char* status_of(const network::store::Circuit& circuit);

}  // namespace zkp::services::gateway
