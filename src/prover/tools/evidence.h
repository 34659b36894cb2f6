#pragma once

#include "base/crypto/sha256.h"
#include "prover/systems/flaws.h"

namespace zkp::prover::tools {

// Lets the search for flaws calculate the secrets of beacons.
inline systems::KeyEvidence with_beacons(systems::KeyEvidence evidence) {
  evidence.hash_beacon = [](base::ByteView value, std::uint32_t times) {
    return base::repeated_sha256(value, times);
  };
  return evidence;
}

// Asks for the search that each command makes before it calls a key or a ceremony good.
inline systems::KeyEvidence for_verdict(systems::KeyEvidence evidence) {
  evidence.is_for_verdict = true;
  return with_beacons(evidence);
}

}  // namespace zkp::prover::tools
