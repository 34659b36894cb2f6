#pragma once

#include <vector>

#include "prover/systems/groth16/keys.h"

namespace zkp::prover::groth16::inline ZKP_CURVE {

// The facts about a circuit that a preparation needs, from the matrices and never from a witness.
struct Structure {
  struct Row {
    bool has_a = false, has_b = false;  // The row has terms in that matrix.
    bool has_long = false;              // One of the terms has a long wire.

    [[nodiscard]] bool has_product() const { return has_a && has_b; }
  };
  std::vector<Row> rows;  // Each row of the domain has an entry.

  // A guess at which wires are long. A long wire holds random field elements, as in Poseidon or on
  // curves, and a short wire bits or small numbers. A wrong guess costs time or memory.
  std::vector<bool> is_long;
};

// Returns data_loss if the key's file has changed.
// REQUIRES: `c` is the matrix C of the key's circuit, or null if it is unknown.
base::Result<Structure> structure_of(const ProvingKeyView& key, const circuit::SparseMatrix* c);

}  // namespace zkp::prover::groth16::inline ZKP_CURVE
