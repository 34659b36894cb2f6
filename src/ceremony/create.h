#pragma once

#include <filesystem>

#include "ceremony/public_files.h"
#include "prover/tools/audit_report.h"

namespace zkp::ceremony {

// What a new ceremony is for. Its files must be mapped, and stay so during the calls.
struct CeremonyPlan {
  struct NamedCircuit {
    std::string name;
    prover::tools::audit::AuditedFile r1cs;
    base::ByteView wasm = {};  // The witness program is published too, unless this is empty.
  };

  std::string title, description;
  const prover::engine::Curve& curve;
  // Phase 2 has circuits and prepared powers of tau. Phase 1 has neither, and a power instead.
  std::vector<NamedCircuit> circuits = {};
  std::optional<prover::tools::audit::AuditedFile> ptau = {};
  std::uint32_t power = 0;
  // The latest keys of a ceremony that another program has begun, for some of the circuits.
  std::vector<prover::tools::audit::AuditedFile> keys = {};
  bool allows_insecure = false;
};

// Makes the quick checks of a plan and its folder. Fails with conflict if the folder is taken, and
// otherwise with invalid_argument.
base::Status check_plan(const CeremonyPlan& plan, const std::filesystem::path& folder);

// Looks for the flaws that would make the result useless, before anybody has spent time on it.
// REQUIRES: check_plan() has succeeded.
base::Result<prover::tools::audit::Report> audit_plan(const CeremonyPlan& plan, bool trusts_powers,
                                                      const prover::Job& job);

// Makes the folder, with the first files and the first entries. It leaves nothing after an error, and
// replaces what a killed call has left. REQUIRES: check_plan() has succeeded.
base::Status create(const CeremonyPlan& plan, const std::filesystem::path& folder, base::Time now,
                    const prover::Job& job);

}  // namespace zkp::ceremony
