#pragma once

#include <optional>

#include "prover/systems/plonkish/assignment.h"

namespace zkp::prover::plonkish {

// The prover of one proof. The challenges of a round depend on the commitments of those before it.
class Rounds {
 public:
  virtual ~Rounds() = default;

  // How many coefficients all rounds commit to, roughly.
  [[nodiscard]] virtual std::size_t committed_count() const = 0;

  // Orders the commitments of this round. The last round has none, and returns the proof, which it has
  // not verified. Error: cancelled.
  // REQUIRES: the earlier rounds, from 0 on, have run, and their commitments are collected.
  virtual base::Result<std::optional<Proof>> run(std::size_t round, Committer& committer) = 0;
};

}  // namespace zkp::prover::plonkish
