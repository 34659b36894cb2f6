#pragma once

#include <set>

#include "ceremony/evidence.h"
#include "ceremony/public_files.h"

namespace zkp::ceremony {

// A coordinator alone can make a ceremony that is consistent: it can invent the powers, the circuits
// and all contributors. So this reports an error for each thing that the user's own evidence does
// not establish. `own_circuits` has the indices of the circuits that the user has brought.
// REQUIRES: The receipts and verify_files() have put no error into the report.
void check_safety(const Record& record, const Evidence& evidence,
                  const std::set<std::size_t>& own_circuits, prover::tools::audit::Report& report);

}  // namespace zkp::ceremony
