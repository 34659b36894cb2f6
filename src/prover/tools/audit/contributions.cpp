// Judges the secret of each contribution to a ceremony.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "prover/systems/flaws/secrecy.h"
#include "prover/tools/audit/checks.h"
#include "prover/tools/evidence.h"

namespace zkp::prover::tools::audit::inline ZKP_CURVE {

void audit_contributions(const AuditedFile& file, const systems::CeremonyRecord& record,
                         const ContributionChecks& checks, Report& report) {
  if (record.secret_count == 0) return;
  const auto [unknown_count, weak, skipped_beacons, is_unfinished] =
      judge_secrets(record, {.has_alpha_and_beta = checks.has_alpha_and_beta,
                             .bits = systems::kThoroughBits,
                             .hash_beacon = with_beacons({}).hash_beacon,
                             .guesses_each = true});
  if (!weak.empty()) {
    report.weak_contributions[file.name] = weak;
    report.findings.push_back(
        {unknown_count == 0 ? Severity::error : Severity::note, "weak_contribution", file.name,
         fmt::format(
             "these contributions have a secret that can be guessed, or undo earlier ones: {}",
             fmt::join(weak, ", "))});
  }
  if (unknown_count == 1) {
    report.warning(
        "single_contributor", file,
        "it has only one contribution with a secret. Its contributor could forge proofs");
  } else if (unknown_count > 1) {
    report.not_checked.push_back(
        fmt::format("Whether one of the {} contributors to {} has destroyed their secret, and "
                    "whether their secrets are independent. No file shows that.",
                    unknown_count, file.name));
  }
  if (skipped_beacons.empty()) return;
  report.not_checked.push_back(
      fmt::format("Whether contributions to {} cancel each other across these beacons, which "
                  "exceed the limit of hashes: {}.",
                  file.name, fmt::join(skipped_beacons, ", ")));
  if (checks.is_strict) {
    report.warning("skipped_beacon", file,
                   "a beacon between its contributions has too many hashes to calculate");
  }
}

}  // namespace zkp::prover::tools::audit::inline ZKP_CURVE
