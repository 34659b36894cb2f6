#pragma once

#include "ceremony/folder.h"
#include "prover/tools/audit_report.h"

namespace zkp::ceremony {

struct FinishOptions {
  base::Bytes beacon;               // Its value, or the signature of the announced round of drand.
  bool allows_unannounced = false;  // The beacon need not have been announced in time.
  bool allows_any_length = false;   // The beacon was announced as a hash, but has no usual length.
  bool replaces = false;            // A finished ceremony may get another beacon.
  bool allows_insecure = false;     // The ceremony ends even if the report has errors.
  bool trusts_powers = false;
};

struct Finished {
  prover::tools::audit::Report report;
  bool has_ended = false;  // Otherwise the report has errors, and the folder is as it was.
};

// Applies the beacon, writes the results, verifies the ceremony with them, and only then publishes
// them and ends the record. No contribution is accepted meanwhile. The same call can be repeated.
// Fails with failed_precondition if the ceremony is not ready, and leaves it open after any error.
base::Result<Finished> finish(Folder& folder, const FinishOptions& options, base::Time now,
                              const prover::Job& job);

}  // namespace zkp::ceremony
