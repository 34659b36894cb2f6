#pragma once

#include "cluster/store/circuits.h"

// Lets the label of a key get worse when a registration brings new evidence.
namespace zkp::cluster::gateway {

// Applies a bad label and its flaw, unless the circuit has ones that are at least as bad.
void worsen(store::Circuit& circuit, statement::SetupKind label, const std::string& flaw);

// Who brings the evidence about a key.
struct Reporter {
  statement::ProjectId project;
  store::Author author;
  bool has_unsafe_powers = false;  // See CircuitUpload.
};

// Worsens the circuit by what the reporter and the project know of its key. Then passes a bad label
// on to the versions with the same file, and a flaw to all with the same verification key.
base::Status share_flaw(const Reporter& reporter, store::Circuit& circuit,
                        store::CircuitStore& store, base::Time now);

}  // namespace zkp::cluster::gateway
