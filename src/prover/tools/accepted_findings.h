#pragma once

#include "prover/tools/circuit_report.h"

namespace zkp::prover::tools::check {

// Reads a JSON object with a member for each accepted finding: its id, and the reason as a string.
// Fails with invalid_argument for anything else, and for an empty reason.
base::Result<Accepted> read_accepted(std::string_view json);

}  // namespace zkp::prover::tools::check
