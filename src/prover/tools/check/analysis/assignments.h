#pragma once

#include "prover/tools/check/analysis/circuit.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

// Guesses which wires were assigned with <==. circom gives the target of an assignment the
// coefficient -1 on the right side. A row with several such wires takes the one that no other claims.
class Assignments {
 public:
  // REQUIRES: the circuit outlives this object.
  explicit Assignments(const NormalCircuit& circuit);

  [[nodiscard]] bool is_assigned(Wire wire) const { return claims_[wire] > 0; }
  // A row with an unassigned factor more likely checks that factor than assigns its target.
  [[nodiscard]] bool is_surely_assigned(Wire wire) const { return is_sure_[wire]; }
  // Returns whether the row is the only one that assigns its target. Other rows check something.
  [[nodiscard]] bool assigns(Row row) const {
    return targets_[row] != kNone && claims_[targets_[row]] == 1;
  }

 private:
  [[nodiscard]] std::vector<Wire> candidates(Row index, bool only_unclaimed = false) const;
  [[nodiscard]] bool has_sure_assignment(Wire wire) const;
  void claim(Row row, Wire wire);

  const NormalCircuit& circuit_;
  std::vector<Wire> targets_;
  std::vector<std::uint8_t> claims_;
  std::vector<bool> is_sure_;
};

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
