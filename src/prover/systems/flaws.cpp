#include "prover/systems/flaws.h"

#include <algorithm>

#include <fmt/format.h>

namespace zkp::prover::systems {

using Kind = Flaw::Kind;

const char* name_of(Kind kind) {
  switch (kind) {
    case Kind::no_phase_1:
      return "no_phase_1";
    case Kind::no_phase_2:
      return "no_phase_2";
    case Kind::only_beacons:
      return "only_beacons";
    case Kind::guessed_secret:
      return "guessed_secret";
    case Kind::unbound_signal:
      return "unbound_signal";
    case Kind::leak:
      return "leak";
    case Kind::development:
      return "development";
    case Kind::unrecorded:
      return "unrecorded";
    case Kind::marked:
      return "exported_warning";
    case Kind::unjudged:
      return "unjudged";
  }
  ZKP_ASSERT(false);
}

bool mentions_flaw(std::string_view text) {
  // By text: these phrases must never change, because contracts that users exported contain them.
  return text.contains(" can forge proofs") || text.contains(" so proofs do not hide ");
}

Flaw known_secret_flaw(Phase phase, Kind kind, std::string_view cause) {
  const char* const remedy = phase == Phase::key
                                 ? "Add a contribution with `zkp zkey contribute`"
                                 : "Make the key from the powers of tau of a public ceremony";
  return {kind, fmt::format("{}, so anyone can forge proofs. {}", cause, remedy), phase};
}

Flaw only_beacons_flaw(Phase phase) {
  return known_secret_flaw(phase, Kind::only_beacons,
                           phase == Phase::key
                               ? "phase 2 has only a beacon, whose secret is public"
                               : "the powers of tau have only a beacon, whose secret is public");
}

Flaw weak_contributions_flaw(Phase phase) {
  return known_secret_flaw(
      phase, Kind::guessed_secret,
      fmt::format(
          "the secrets of all contributions to {} are public, can be guessed or cancel each other",
          phase == Phase::key ? "phase 2" : "the powers of tau"));
}

Flaw development_flaw() {
  return {Kind::development,
          "this is a development key without a ceremony, so whoever made it can forge proofs. For "
          "production, hold a ceremony",
          Phase::key};
}

Flaws after_contribution(Flaws before, Phase phase, bool is_beacon) {
  const auto belongs_to_phase = [phase](const Flaw& flaw) {
    return flaw.repaired_in == phase && flaw.kind != Kind::unjudged;
  };
  Flaws phase_flaws;
  std::ranges::copy_if(before, std::back_inserter(phase_flaws), belongs_to_phase);
  if (is_beacon && public_flaws(phase_flaws).empty()) return before;
  std::erase_if(before, belongs_to_phase);
  if (!is_beacon) return before;
  const bool was_guessed = std::ranges::count(phase_flaws, Kind::guessed_secret, &Flaw::kind) > 0;
  before.push_back(was_guessed ? weak_contributions_flaw(phase) : only_beacons_flaw(phase));
  return before;
}

Flaws public_flaws(Flaws flaws) {
  std::erase_if(flaws, [](const Flaw& flaw) { return !flaw.is_public(); });
  return flaws;
}

base::Status check_safe_for(KeyUse use, std::span<const Flaw> flaws) {
  auto worst = std::ranges::find_if(flaws, &Flaw::is_public);
  if (worst == flaws.end() && use == KeyUse::verifier) worst = flaws.begin();
  if (worst == flaws.end()) return {};
  return base::Error{base::ErrorCode::failed_precondition,
                     worst->text +
                         ". For tests, accept that with --allow-insecure-setup or "
                         "ZKP_ALLOW_INSECURE_SETUP=true",
                     base::Reason::unsafe_key};
}

std::vector<std::string> texts_of(std::span<const Flaw> flaws) {
  std::vector<std::string> texts;
  std::ranges::transform(flaws, std::back_inserter(texts), &Flaw::text);
  return texts;
}

}  // namespace zkp::prover::systems
