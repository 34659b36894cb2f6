#pragma once

#include "ceremony/record/record.h"
#include "prover/tools/audit_report.h"

namespace zkp::ceremony {

// Returns the record of a finished ceremony for people to read, in Markdown. Names and other texts
// of users stay text, also in a renderer that allows HTML.
std::string summary_of(const Record& record, const prover::tools::audit::Report& report);

}  // namespace zkp::ceremony
