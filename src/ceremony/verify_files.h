#pragma once

#include "ceremony/evidence.h"
#include "ceremony/public_files.h"

namespace zkp::ceremony {

// Checks that the public files are what the record says: it makes the first keys again, compares
// the lists of contributions, runs the audit, and checks the input proofs. Fails like verify().
base::Status verify_files(const Record& record, const OpenPublicFile& open,
                          const Evidence& evidence, const prover::Job& job,
                          prover::tools::audit::Report& report);

}  // namespace zkp::ceremony
