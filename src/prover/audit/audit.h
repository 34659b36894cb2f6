#pragma once

#include <optional>
#include <vector>

#include "base/result.h"
#include "prover/job/job.h"
#include "prover/tools/audit_report.h"

// Answers whether the files of one circuit are safe to ship, as far as files can show that.
namespace zkp::prover::audit {

// Each is optional. All keys should be the same one.
struct Files {
  std::vector<File> zkeys, verification_keys, contracts;
  std::optional<File> r1cs, ptau, sym, wasm;
};

struct Options {
  bool trusts_powers = false;  // The ceremony of the .ptau is not verified.
  bool is_strict = false;      // A missing file and a contract with unknown code get warnings.
};

// Takes as long as the verification of the ceremony, if the files allow that. Uses the threads of the
// calling tbb arena. Errors: invalid_argument, which names a file that cannot be read; cancelled.
base::Result<Report> audit(const Files& files, Options options, const Job& job);

}  // namespace zkp::prover::audit
