#pragma once

#include <map>

#include "prover/tools/check/analysis/uniqueness.h"
#include "prover/tools/explain/trace.h"

// The constraints alone show only roughly where one is missing, because a proof can run through a
// circuit backwards. The witness program knows the direction.
namespace zkp::prover::tools::check::inline ZKP_CURVE {

struct Formulas {
  std::vector<Formula> list;  // They are in the order in which the program calculates them.
  // The signal that the program calculates. circom may have given its wire the name of a copy.
  std::map<Wire, std::uint64_t> labels;
  // The signals that the program requires to equal a constant, without an effect on the constraints.
  std::vector<std::uint64_t> only_asserted;
  // For each of these signals, those of which it is a copy. A <-- may assign any of them.
  std::map<std::uint64_t, std::vector<std::uint64_t>> copied;
};

// Finds the wires that the program calculates as polynomials, and that no constraint seems to assign.
// REQUIRES: the trace has only polynomials, and its program fits the system.
Formulas find_unassigned_formulas(const explain::TracedRun& trace,
                                  const circom::ConstraintSystem& system,
                                  const NormalCircuit& circuit, bool has_stand_ins,
                                  WorkMeter& effort);

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
