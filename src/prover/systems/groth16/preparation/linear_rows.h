#pragma once

#include "prover/curve/scale.h"
#include "prover/systems/groth16/preparation/structure.h"

namespace zkp::prover::groth16::inline ZKP_CURVE {

// A linear constraint makes one wire a linear combination of other wires. The point of that wire
// can therefore be added to their points, which removes the wire from the MSM of C.
struct Elimination {
  // Each round, in order, is an argument of curve::add_multiples() for the points of the wires.
  std::vector<std::vector<curve::Multiple>> rounds;
  std::vector<bool> is_removed;  // Each wire has one flag.
  std::vector<Fr> check;         // The value for PreparedKey::linear_check.
};

// Removes only wires that are private and long (see Structure).
Elimination eliminate_wires(const circuit::SparseMatrix& c, const Structure& structure,
                            std::uint32_t public_count);

}  // namespace zkp::prover::groth16::inline ZKP_CURVE
