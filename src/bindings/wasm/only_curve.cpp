// Replaces prover/engine/curves.cpp, so that a module contains the code of only one curve.
#include "prover/engine/systems.h"
#include "prover/per_curve/this_curve.h"

namespace zkp::prover::engine {

std::span<const Curve* const> curves() {
  static const Curve* const only = &this_curve();
  return {&only, 1};
}

}  // namespace zkp::prover::engine
