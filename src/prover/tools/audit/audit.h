#pragma once

#include "prover/job.h"
#include "prover/tools/audit_report.h"

// Answers whether the files of one circuit are safe to ship, as far as files can show that.
namespace zkp::prover::tools::audit::inline ZKP_CURVE {

// Runs all checks that the files allow on the threads of the calling TBB arena, which may take as
// long as verifying a ceremony. Fails with cancelled, or invalid_argument for an unreadable file.
base::Result<Report> audit(const AuditedFiles& files, AuditOptions options, const Job& job);

// Returns the audit's message about outputs that no constraint uses, or an empty text. It releases
// the pages of the file as it reads them. Fails with invalid_argument for a malformed file.
base::Result<std::string> find_unused_outputs(base::ByteView mapped_r1cs);

}  // namespace zkp::prover::tools::audit::inline ZKP_CURVE
