#include "apps/zkp/key_warnings.h"

#include "cli/command/command.h"
#include "prover/engine/systems.h"

namespace zkp::apps {

namespace safety = prover::safety;

safety::Flaws flaws_of(const std::string& path, const safety::Evidence& evidence) {
  auto flaws = prover::engine::find_flaws(with_beacons(evidence));
  if (flaws.ok()) return *std::move(flaws);
  warn({path, "it is not known whether this is safe: " + flaws.error().message});
  return {};
}

void warn_of(const std::string& path, std::span<const safety::Flaw> flaws) {
  for (const safety::Flaw& flaw : flaws) warn({path, flaw.text}, base::Reason::unsafe_key);
}

void warn_if_unsafe(const std::string& path, const safety::Evidence& evidence) {
  warn_of(path, safety::public_flaws(flaws_of(path, evidence)));
}

}  // namespace zkp::apps
