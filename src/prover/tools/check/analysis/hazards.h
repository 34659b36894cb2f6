#pragma once

#include "prover/tools/check/analysis/uniqueness.h"

// Finds the patterns of faults that leave all outputs unique. They are only warnings, because the
// circuit's user may make up for them, for example with a contract that checks a public signal.
namespace zkp::prover::tools::check::inline ZKP_CURVE {

struct Hazard {
  enum class Kind : std::uint8_t {
    unused_input,
    unbounded_operand,
    unbounded_term,
    selector_not_bit,
    overlapping_values,
    aliased_bits,
    unused_verdict,
    unused_result,
    loose_bit,
    optional_check,
  };
  Kind kind;
  Wire wire;
  std::optional<Fr> bad_value = {};  // A witness with this value shows the fault.
};

// A wire has at most one hazard.
std::vector<Hazard> find_hazards(const NormalCircuit& circuit, const Uniqueness& uniqueness,
                                 WorkMeter& effort);

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
