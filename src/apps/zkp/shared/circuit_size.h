#pragma once

#include "apps/zkp/shared/curve_tools.h"

// Says where a circuit's constraints are, and how there could be fewer.
namespace zkp::apps {

struct ComponentSize {
  std::string name;  // The instances in an array count together, as in "main.step[*].hash".
  std::size_t constraints = 0, linear = 0;  // Both include the components inside it.
};

// Lists each component before those inside it, and the larger of two first. An .r1cs does not record
// who has made a constraint, so each counts for the owner of its least used signal.
base::Result<std::vector<ComponentSize>> count_by_component(
    const R1csFile& r1cs, std::span<const prover::circom::Symbol> symbols);

// Returns a sentence for each change that would make Groth16's keys and proofs much cheaper.
std::vector<std::string> advice_on_size(const R1csFile& r1cs);

}  // namespace zkp::apps
