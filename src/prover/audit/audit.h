#pragma once

#include <optional>
#include <vector>

#include "base/result.h"
#include "prover/job/job.h"
#include "prover/tools/audit_report.h"

// Answers whether the files of one circuit are safe to ship, as far as files can show that.
namespace zkp::prover::audit {

// Takes as long as the verification of the ceremony, if the files allow that. Uses the threads of the
// calling tbb arena. Errors: invalid_argument, which names a file that cannot be read; cancelled.
base::Result<Report> audit(const Files& files, Options options, const Job& job);

}  // namespace zkp::prover::audit
