#pragma once

#include "cli/command/command.h"
#include "prover/tools/audit_report.h"

// How the commands show the result of an audit.
namespace zkp::apps {

// Prints the findings, and what was and was not checked.
void print_audit(const prover::tools::audit::Report& report);

// Prints the report as text or as JSON. Fails with failed_precondition if it has faults, and sets
// the exit status: 1 for those, and 2 if there is no report.
base::Status give_verdict(const base::Result<prover::tools::audit::Report>& report, bool is_strict,
                          cli::Chosen& chosen);

}  // namespace zkp::apps
