#pragma once

#include <string_view>

#include "cluster/proofs/checker.h"
#include "cluster/store/store.h"

namespace zkp::cluster::gateway {

// Finds circuits by the names that clients use:
//   "merkle_tree"      a family of built-in circuits
//   "merkle_tree/3,2"  the circuit of this family with these sizes
//   "vote"             the current version of a registered circuit of the project
//   "vote@2"           its version 2
// Thread-safe.
class CircuitDirectory {
 public:
  // REQUIRES: the arguments outlive this object.
  CircuitDirectory(store::CircuitStore& store, const proofs::Checker& checker)
      : store_(store), checker_(checker) {}

  // Returns the family for its own name or the name of one of its circuits, or null.
  [[nodiscard]] const proofs::FamilyInfo* find_family(std::string_view name) const;
  // Finds a built-in circuit. Fails with not_found if it does not exist, and with invalid_argument
  // if the name lacks the sizes that its family needs.
  [[nodiscard]] base::Result<statement::Shape> find_shape(std::string_view name) const;
  // Finds a registered circuit. Fails with not_found if the circuit or its version does not exist,
  // and with conflict if the name has no current version because all its keys are insecure. Several
  // circuits can have one key, so `allowed` can list the names that its digest may stand for.
  [[nodiscard]] base::Result<store::Circuit> find_registered(
      const statement::ProjectId& project, std::string_view name,
      const std::vector<std::string>& allowed = {}) const;
  // Finds a built-in or registered circuit. Also fails with not_found if it has no key yet.
  [[nodiscard]] base::Result<store::Circuit> find_ready(const statement::ProjectId& project,
                                                        std::string_view name) const;
  // Works like find_ready(), but also finds a deleted version by its number or its key's digest.
  // The record of a deleted version has only what is needed to verify its proofs.
  [[nodiscard]] base::Result<store::Circuit> find_for_proofs(const statement::ProjectId& project,
                                                             std::string_view name) const;

  // Returns whether an operator has replaced this key of a built-in circuit.
  [[nodiscard]] base::Result<bool> is_replaced(const std::string& key_digest) const;

  // Checks a name for a new registered circuit: 1 to 48 letters, digits, '_', '-' or '.', beginning
  // with a letter. It must not be the name of a family.
  [[nodiscard]] base::Status check_new_name(std::string_view name) const;

 private:
  // Returns the name that the client probably meant, or an empty string if none is similar.
  [[nodiscard]] std::string similar_name(const statement::ProjectId& project,
                                         std::string_view name) const;

  store::CircuitStore& store_;
  const proofs::Checker& checker_;
};

// Returns a not_found error. It does not quote the name, which could be a misplaced private input.
base::Error unknown_circuit();

// Fails with conflict and the reason `unsafe_key` if the circuit's key is revoked.
base::Status check_not_revoked(const store::Circuit& circuit);

// Returns what the checker needs to know of the key. REQUIRES: the circuit outlives the result.
proofs::RecordedKey recorded_key_of(const store::Circuit& circuit);
// Fails with unavailable while the label of the circuit's key may be too good.
base::Status check_is_judged(const store::Circuit& circuit);
// Decides whether the network may give a verdict or a contract for the circuit's key, and returns
// the warnings about that key. Fails with conflict and the reason `unsafe_key` if it is revoked, or
// if it is not safe for this use and the request does not allow that.
base::Result<std::vector<std::string>> check_key_use(const store::Circuit& circuit,
                                                     prover::systems::KeyUse use,
                                                     bool allows_insecure_setup,
                                                     const proofs::Checker& checker);

enum class CircuitStatus {
  trial,
  available,  // A proof with its key has been verified.
  rejected,   // No proof has been verified, and a task has failed after several attempts.
  revoked,
};
CircuitStatus status_of(const store::Circuit& circuit);
const char* name_of(CircuitStatus status);

// Fails with conflict and the cause if the circuit is revoked or rejected.
base::Status check_takes_tasks(const store::Circuit& circuit);

}  // namespace zkp::cluster::gateway
