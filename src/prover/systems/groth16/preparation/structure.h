#pragma once

#include <vector>

#include "prover/systems/groth16/keys.h"

namespace zkp::prover::groth16 {

// What a preparation needs to know of a circuit. It comes from the matrices alone, never from a
// witness.
struct Structure {
  struct Row {
    bool has_a = false, has_b = false;  // the row of that matrix has terms
    bool has_long = false;              // among them is a long wire

    [[nodiscard]] bool has_product() const { return has_a && has_b; }
  };
  std::vector<Row> rows;  // of the whole domain

  // For each wire, a guess whether its values are random field elements, as in Poseidon or in
  // points of a curve, and not bits or small numbers. A wrong guess costs time or memory.
  std::vector<bool> is_long;
};

// `c`: the matrix C, or null if it is unknown. Error: data_loss if the file of the key was changed.
// REQUIRES: `c` is of the key's circuit.
base::Result<Structure> structure_of(const ProvingKeyView& key, const circuit::SparseMatrix* c);

}  // namespace zkp::prover::groth16
