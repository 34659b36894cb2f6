#include "apps/zkp/key_warnings.h"

#include "cli/command/command.h"

namespace zkp::apps {

namespace judge = prover::judge;

judge::Flaws flaws_of(const std::string& path, const judge::Evidence& evidence) {
  auto flaws = judge::judge_key(evidence);
  if (flaws.ok()) return *std::move(flaws);
  warn({path, "it is not known whether this is safe: " + flaws.error().message});
  return {};
}

void warn_of(const std::string& path, std::span<const judge::Flaw> flaws) {
  for (const judge::Flaw& flaw : flaws) warn({path, flaw.text}, base::Reason::unsafe_key);
}

void warn_if_unsafe(const std::string& path, const judge::Evidence& evidence) {
  warn_of(path, judge::public_flaws(flaws_of(path, evidence)));
}

}  // namespace zkp::apps
