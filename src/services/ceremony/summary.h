#pragma once

#include "prover/tools/audit_report.h"
#include "services/ceremony/record/record.h"

namespace zkp::services::ceremony {

// Returns the record of a finished ceremony for people to read, in Markdown. Names and other texts
// of users stay text, also in a renderer that allows HTML.
std::string summary_of(const Record& record, const prover::tools::audit::Report& report);

}  // namespace zkp::services::ceremony
