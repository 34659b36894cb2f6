#pragma once

#include <vector>

#include "prover/systems/plonkish/dialect.h"
#include "prover/systems/plonkish/polynomial.h"

namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {

// The gates of a circuit in the smallest table that has room for them.
struct FixedValues {
  // Returns invalid_argument, with a message that begins with "r1cs", if the circuit is too large.
  static base::Result<FixedValues> from_constraints(const circom::ConstraintSystem& constraints,
                                                    const Dialect& dialect);

  // Returns the values of a fixed polynomial in all rows.
  [[nodiscard]] Polynomial column(Fixed polynomial) const;

  Gates gates;
  GateTable table;
  std::vector<std::uint32_t> permutation;  // The result of copy_permutation().
};

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
