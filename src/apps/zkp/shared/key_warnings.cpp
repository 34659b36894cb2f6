#include "apps/zkp/shared/key_warnings.h"

#include "apps/zkp/shared/files.h"
#include "cli/command/command.h"
#include "prover/engine/systems.h"

namespace zkp::apps {

namespace systems = prover::systems;

namespace {

systems::Flaws flaws_or_warning(const std::string& path, base::Result<systems::Flaws> flaws) {
  if (flaws.ok()) return *std::move(flaws);
  cli::warn({path, "it is not known whether this is safe: " + flaws.error().message});
  return {};
}

}  // namespace

void add_insecure_setup_option(CLI::App& command, bool& is_allowed) {
  command
      .add_flag("--allow-insecure-setup", is_allowed,
                "For tests: go on with a warning if proofs can be forged")
      ->envname("ZKP_ALLOW_INSECURE_SETUP");
}

base::Result<systems::Flaws> require_safe_key(const std::string& path,
                                              const systems::KeyEvidence& evidence,
                                              systems::KeyUse use, bool allows_insecure) {
  auto found = prover::engine::find_flaws(tools::with_beacons(evidence));
  if (!found.ok() && !allows_insecure) return about_file(path, std::move(found).error());
  systems::Flaws flaws = flaws_or_warning(path, std::move(found));
  if (use == systems::KeyUse::verdict) flaws = systems::public_flaws(std::move(flaws));
  const base::Status safe = systems::check_safe_for(use, flaws);
  if (safe.ok() || allows_insecure) {
    warn_of(path, flaws);
    return flaws;
  }
  const base::Subject subject = !evidence.zkey.empty()   ? base::Subject::zkey
                                : !evidence.ptau.empty() ? base::Subject::ptau
                                                         : base::Subject::verification_key;
  return about_file(path, about(subject, safe.error()));
}

systems::Flaws flaws_of(const std::string& path, const systems::KeyEvidence& evidence) {
  return flaws_or_warning(path, prover::engine::find_flaws(tools::with_beacons(evidence)));
}

void warn_of(const std::string& path, std::span<const systems::Flaw> flaws) {
  for (const systems::Flaw& flaw : flaws) cli::warn({path, flaw.text}, base::Reason::unsafe_key);
}

void warn_if_unsafe(const std::string& path, const systems::KeyEvidence& evidence) {
  warn_of(path, systems::public_flaws(flaws_of(path, evidence)));
}

FlawSearch::FlawSearch(std::string path, base::ByteView zkey)
    : path_(std::move(path)), flaws_(std::async([zkey] {
        return prover::engine::find_flaws(tools::with_beacons({.zkey = zkey}));
      })) {}

void FlawSearch::warn_if_unsafe() const {
  warn_of(path_, systems::public_flaws(flaws_or_warning(path_, flaws_.get())));
}

}  // namespace zkp::apps
