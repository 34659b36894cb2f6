#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "prover/circuit/constraint_system.h"

namespace zkp::prover::explain {

// Returns the wires of a constraint without the constant 1. The result is sorted.
std::vector<std::uint32_t> wires_of(const circuit::ConstraintSystem& system,
                                    std::size_t constraint);

// Infers from the constraints alone which wires are calculated from which. A constraint has no
// direction, so this starts at the inputs and follows the constraints that could assign a wire.
class Flow {
 public:
  // REQUIRES: `system` outlives this object, and its terms name existing wires.
  Flow(const circuit::ConstraintSystem& system, std::span<const std::uint32_t> input_wires);

  // Returns the one of these wires that is calculated last. REQUIRES: there is a wire.
  [[nodiscard]] std::uint32_t last_of(std::span<const std::uint32_t> wires) const;
  // Tells whether the wire is an input, or constraints lead to it from the inputs or from constants.
  [[nodiscard]] bool is_reached(std::uint32_t wire) const;
  // Tells for each wire whether it is one of these or they are calculated from it.
  [[nodiscard]] std::vector<bool> sources_of(std::vector<std::uint32_t> wires) const;

 private:
  const circuit::ConstraintSystem& system_;
  std::vector<std::uint32_t> definers_;  // It tells which constraint assigns each wire.
  std::vector<std::uint32_t> times_;     // It tells when each wire is assigned.
};

}  // namespace zkp::prover::explain
