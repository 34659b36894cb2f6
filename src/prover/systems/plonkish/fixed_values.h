#pragma once

#include <vector>

#include "prover/systems/plonkish/dialect.h"
#include "prover/systems/plonkish/polynomial.h"

namespace zkp::prover::plonkish {

// The gates of a circuit in the smallest table that has room for them.
struct FixedValues {
  // invalid_argument, whose message begins with "r1cs": the circuit is too large.
  static base::Result<FixedValues> of(const circuit::ConstraintSystem& constraints,
                                      const Dialect& dialect);

  // The values of a fixed polynomial in all rows.
  [[nodiscard]] Polynomial column(Fixed polynomial) const;

  Gates gates;
  Table table;
  std::vector<std::uint32_t> permutation;
};

}  // namespace zkp::prover::plonkish
