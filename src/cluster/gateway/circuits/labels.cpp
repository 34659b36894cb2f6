#include "cluster/gateway/circuits/labels.h"

#include <algorithm>

namespace zkp::cluster::gateway {
namespace {

using statement::SetupKind;
using store::Circuit;

constexpr const char* kUnsafePowers =
    "a registration has reported unsafe powers of tau, so perhaps anyone can forge proofs. Make "
    "the key from the powers of tau of a public ceremony";

// Anybody can edit the record in a copy of a key, so one file never takes the name from another. The
// flaw still forbids verdicts, until an admin restores the label.
constexpr SetupKind kLabelOfCopies = SetupKind::development;

std::string flaw_of_copies(SetupKind label, const std::string& flaw) {
  return label == SetupKind::insecure ? "according to another file with this key, " + flaw : flaw;
}

}  // namespace

void worsen(Circuit& circuit, SetupKind label, const std::string& flaw) {
  if (label > std::min(circuit.setup_kind, SetupKind::development)) return;
  if (label < circuit.setup_kind || circuit.flaw.empty()) circuit.flaw = flaw;
  circuit.setup_kind = label;
}

base::Status share_flaw(const Reporter& reporter, Circuit& circuit, store::CircuitStore& store,
                        base::Time now) {
  const store::ProjectKey file{reporter.project, circuit.key_digest};
  const store::ProjectKey key{file.project, file.digest, circuit.verification_key_json};
  ZKP_TRY(const auto known, store.standing_of(key));
  if (!known.flaw.empty()) {
    worsen(circuit, kLabelOfCopies, flaw_of_copies(known.worst_label, known.flaw));
  }
  if (reporter.has_unsafe_powers) worsen(circuit, SetupKind::development, kUnsafePowers);
  if (circuit.setup_kind > SetupKind::development) return {};

  const auto& author = reporter.author;
  ZKP_CHECK(store.lower_label({file, circuit.setup_kind, circuit.flaw, author, now}));
  if (circuit.flaw.empty()) return {};
  return store.lower_label(
      {key, kLabelOfCopies, flaw_of_copies(circuit.setup_kind, circuit.flaw), author, now});
}

}  // namespace zkp::cluster::gateway
