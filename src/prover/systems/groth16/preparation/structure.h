#pragma once

#include <vector>

#include "prover/systems/groth16/preparation/references.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// The facts about a circuit that a preparation needs. They come from the matrices and from public
// references, and never from a witness that was proved.
struct Structure {
  struct Row {
    bool has_a = false, has_b = false;                    // The row has terms in that matrix.
    bool has_long = false;                                // One of the terms has a long wire.
    bool has_constant_a = false, has_constant_b = false;  // That matrix has a term for wire 0.
    Change change = Change::none;                         // The largest change of the row's wires.

    [[nodiscard]] bool has_product() const { return has_a && has_b; }
  };
  std::vector<Row> rows;  // Each row of the domain has an entry.

  // A guess at which wires are long. A long wire holds random field elements, as in Poseidon or on
  // curves, and a short wire bits or small numbers. A wrong guess costs time or memory.
  std::vector<bool> is_long;

  // Without references, the baseline is (1, 0, 0, ...), which is stored without its zeros.
  bool has_references = false;
  std::vector<math::Uint256> baseline = {{1}};
  std::vector<Change> changes;  // Each wire has an entry.
  std::size_t terms_of_a = 0;
  bool is_uniform = false;
};

// Returns data_loss if the key's file has changed.
// REQUIRES: `c` is the matrix C of the key's circuit, or null if it is unknown. Each reference has
// a value less than r for each wire.
base::Result<Structure> structure_of(const ProvingKeyView& key, const circom::SparseMatrix* c,
                                     std::span<const circom::Witness> references = {});

// Replaces the guesses by what uniform_proof.h does: each scalar is long unless it has a range.
// REQUIRES: there are no references. `ranges` is empty, or has an entry for each wire.
void assume_uniform_work(Structure& structure, const WireRanges& ranges);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
