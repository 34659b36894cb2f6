#pragma once

#include "ceremony/public_files.h"
#include "prover/tools/audit_report.h"

namespace zkp::ceremony {

// Copies the latest keys of a ceremony that another program has begun into the public folder, and
// returns their contributions for the record. Each key goes to the first circuit that it fits. Only
// verify() checks the keys. Fails with invalid_argument for a key that cannot be continued.
// REQUIRES: the keys are mapped.
base::Result<std::vector<Contribution>> take_over(
    const Beginning& beginning, std::span<const prover::tools::audit::AuditedFile> keys,
    const std::filesystem::path& public_folder, const prover::Job& job);

}  // namespace zkp::ceremony
