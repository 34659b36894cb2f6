#pragma once

#include "prover/job.h"
#include "prover/tools/circuit_report.h"

// Looks for faults in a circuit. The folder `analysis` has the reasoning, which knows no names or
// files: docs/decisions/README.md describes its steps.
namespace zkp::prover::tools::check::inline ZKP_CURVE {

// Fails with invalid_argument for a malformed file and for files of different circuits, and with
// resource_exhausted if the circuit exceeds kMaxConstraints or the memory.
base::Result<CircuitReport> check_circuit(const CheckedCircuit& files, const Job& job);

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
