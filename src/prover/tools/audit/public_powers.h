#pragma once

#include "prover/job.h"
#include "prover/tools/audit_report.h"

namespace zkp::prover::tools::audit {

// Reports whether a .ptau is a published file of a public ceremony, and warns if it only has the
// name of one. It hashes the file if the powers in its header allow that. Fails with cancelled.
base::Status audit_public_origin(const File& ptau, std::uint32_t power,
                                 std::uint32_t ceremony_power, const Job& job, Report& report);

}  // namespace zkp::prover::tools::audit
