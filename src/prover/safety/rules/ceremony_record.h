#pragma once

#include <cstdint>

#include "base/bytes.h"
#include "base/result.h"

// What the list of contributions in a file claims. Only the verification of a ceremony shows that
// it is true.
namespace zkp::prover::safety::inline ZKP_CURVE {

struct CeremonyRecord {
  std::uint32_t listed_count = 0;
  std::uint32_t secret_count = 0;  // These contributions have changed the file with a secret.
  std::uint32_t beacon_count = 0;
};

// The first function reads section 7 of a .ptau, and the second one section 10 of a .zkey.
// Both return invalid_argument if the section is truncated.
base::Result<CeremonyRecord> read_phase_1_record(base::ByteView section);
base::Result<CeremonyRecord> read_phase_2_record(base::ByteView section);

}  // namespace zkp::prover::safety::inline ZKP_CURVE
