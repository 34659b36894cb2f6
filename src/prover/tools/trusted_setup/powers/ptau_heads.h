#pragma once

#include <cstdint>

#include "base/bytes.h"

// The bytes of a .ptau around the contents of its sections, for files that are written in pieces.
namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE {

// The number of sections in a file without points, with the powers, and with Lagrange bases too.
inline constexpr std::uint32_t kSectionsWithoutPoints = 2, kSectionsOfPowers = 7,
                               kSectionsWithBases = 11;

struct PtauHeader {
  std::uint32_t sections;  // The whole file has this many sections.
  std::uint32_t power;
  std::uint32_t ceremony_power = power;
};

// Returns the beginning of the file, up to the end of section 1.
base::Bytes file_head(const PtauHeader& header);

// Returns the bytes that come before the content of a section.
base::Bytes section_head(std::uint32_t id, std::uint64_t size_bytes);

}  // namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE
