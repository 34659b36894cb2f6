#pragma once

#include "prover/curve/scale.h"
#include "prover/systems/groth16/preparation/structure.h"

namespace zkp::prover::groth16 {

// A linear constraint makes one wire a sum of multiples of others. So its point can be added to
// theirs, and the wire leaves the MSM of C.
struct Elimination {
  // Arguments of curve::add_multiples() for the points of the wires, in this order.
  std::vector<std::vector<curve::Multiple>> rounds;
  std::vector<bool> is_removed;  // for each wire
  std::vector<Fr> check;         // see PreparedKey::linear_check
};

// Removes only long wires that are private.
Elimination eliminate_wires(const circuit::SparseMatrix& c, const Structure& structure,
                            std::uint32_t public_count);

}  // namespace zkp::prover::groth16
