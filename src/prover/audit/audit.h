#pragma once

#include "prover/job/job.h"
#include "prover/tools/audit_report.h"

// Answers whether the files of one circuit are safe to ship, as far as files can show that.
namespace zkp::prover::audit::inline ZKP_CURVE {

// May take as long as the verification of a ceremony, on the threads of the calling TBB arena.
// Fails with invalid_argument, which names a file that cannot be read, or with cancelled.
base::Result<Report> audit(const Files& files, Options options, const Job& job);

}  // namespace zkp::prover::audit::inline ZKP_CURVE
