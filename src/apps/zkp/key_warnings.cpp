#include "apps/zkp/key_warnings.h"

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

systems::Flaws flaws_of(const std::string& path, const systems::Evidence& evidence) {
  return flaws_or_warning(path, prover::engine::find_flaws(tools::with_beacons(evidence)));
}

void warn_of(const std::string& path, std::span<const systems::Flaw> flaws) {
  for (const systems::Flaw& flaw : flaws) cli::warn({path, flaw.text}, base::Reason::unsafe_key);
}

void warn_if_unsafe(const std::string& path, const systems::Evidence& evidence) {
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
