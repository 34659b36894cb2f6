#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "base/result.h"

// The flaws that make a key unsafe, which engine::find_flaws() finds. A key without a flaw is not
// necessarily safe, because no file shows whether a contributor has kept a secret.
namespace zkp::prover::systems {

// The two phases of a ceremony: phase 1 makes the powers of tau, and phase 2 one circuit's key.
enum class Phase : std::uint8_t { powers_of_tau, key };

struct Flaw {
  enum class Kind : std::uint8_t {
    no_phase_1,      // The powers of tau have no contribution.
    no_phase_2,      // A Groth16 key has no contribution.
    only_beacons,    // All contributions of a phase are beacons, whose secrets are public.
    guessed_secret,  // A secret is small, is a root of unity, or follows from another secret.
    unbound_signal,  // A proof stays valid if its public signals are changed.
    leak,            // Proofs show private values.
    development,     // The key had no ceremony, so its maker could forge proofs.
    unrecorded,      // The file has no room for a record, so it counts as a development key.
    marked,          // A verification key says that its .zkey showed a public flaw.
    unjudged,        // Too many contributions are weak for any search but that of the audit.
  };

  Kind kind;
  std::string text;  // One line gives the cause, the danger and the remedy.
  // The phase in which a contribution with a secret repairs the flaw, if any does.
  std::optional<Phase> repaired_in = {};

  // Returns whether anybody can exploit the flaw, and not only the maker of the key.
  [[nodiscard]] bool is_public() const {
    return kind != Kind::development && kind != Kind::unrecorded;
  }
};
using Flaws = std::vector<Flaw>;

// Returns the enumerator's name, for programs.
const char* name_of(Flaw::Kind kind);

// Hashes a beacon's value repeatedly with SHA-256, which libzkp does not contain.
using HashBeacon = std::array<std::uint8_t, 32> (*)(base::ByteView value, std::uint32_t times);

// What is known of a key. Each part may be empty, and more parts can show more flaws.
struct KeyEvidence {
  base::ByteView zkey = {};
  // The verification key and a Groth16 key's contributions (section 10) can replace the .zkey.
  std::string_view verification_key_json = {};
  base::ByteView contributions = {};
  // The proof system that the caller will verify with. It overrides the one that the key names.
  std::string_view system = {};
  // The powers that the key was made from. Without a key or `system`, they are checked for all
  // proof systems.
  base::ByteView ptau = {};
  // Whether to spend a second on guessing secrets up to 2^24 (not 2^8), and more roots of unity.
  bool is_thorough = false;
  // Whether to spend 10 ms each on guessing secrets up to 2^20.
  bool is_for_verdict = false;
  // With this function, contributions are also found to cancel each other across a beacon.
  HashBeacon hash_beacon = nullptr;
};

// Returns whether a text has one of the two phrases by which flaws are recognized in the comments
// of a contract, and in the warnings that the JavaScript client reads from the program.
bool mentions_flaw(std::string_view text);

// Returns the flaw that the secrets of a phase are known. `cause` is a sentence without its period.
Flaw known_secret_flaw(Phase phase, Flaw::Kind kind, std::string_view cause);
Flaw only_beacons_flaw(Phase phase);
Flaw weak_contributions_flaw(Phase phase);
// Returns the flaw of a key that has no record of a ceremony.
Flaw development_flaw();

// Returns the flaws that remain after a contribution to `phase`. A beacon repairs nothing.
Flaws after_contribution(Flaws before, Phase phase, bool is_beacon);

// A development key is made for proving, so provers warn only about these flaws.
Flaws public_flaws(Flaws flaws);

enum class KeyUse : std::uint8_t {
  verdict,   // A proof or a key is called valid. A public flaw forbids this.
  verifier,  // A contract or a chain's verification key is written. Each flaw forbids this.
};

// Decides for every interface whether a key may be used. Fails with failed_precondition and the
// reason `unsafe_key`. The caller skips this check if its user has allowed an insecure setup.
base::Status check_safe_for(KeyUse use, std::span<const Flaw> flaws);

std::vector<std::string> texts_of(std::span<const Flaw> flaws);

}  // namespace zkp::prover::systems
