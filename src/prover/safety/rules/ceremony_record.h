#pragma once

#include <cstdint>

#include "base/bytes.h"
#include "base/result.h"

// What the list of contributions in a file claims. Only the verification of a ceremony shows that
// it is true.
namespace zkp::prover::safety::inline ZKP_CURVE {

struct CeremonyRecord {
  std::uint32_t listed_count = 0;
  std::uint32_t secret_count = 0;  // A contribution counts if its secret has changed the file.
  std::uint32_t beacon_count = 0;
};

// Reads section 7 of a .ptau, or section 10 of a .zkey. Truncated sections give invalid_argument.
base::Result<CeremonyRecord> read_phase_1_record(base::ByteView section);
base::Result<CeremonyRecord> read_phase_2_record(base::ByteView section);

}  // namespace zkp::prover::safety::inline ZKP_CURVE
