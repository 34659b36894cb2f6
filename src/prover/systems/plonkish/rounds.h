#pragma once

#include <optional>

#include "prover/systems/plonkish/assignment.h"

namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {

// The prover of one proof. The challenges of a round depend on the commitments of earlier rounds.
class Rounds {
 public:
  virtual ~Rounds() = default;

  // Returns roughly how many coefficients all rounds commit to.
  [[nodiscard]] virtual std::size_t committed_count() const = 0;

  // Runs the protocol up to its next commitments, and returns nullopt. The last step has none, and
  // returns the proof, which is not verified yet. The only error is `cancelled`.
  // REQUIRES: the steps from 1 to step - 1 have run, and their commitments are collected.
  virtual base::Result<std::optional<ProofParts>> run(std::size_t step, Committer& committer) = 0;
};

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
