#pragma once

#include <array>
#include <cstdint>

#include "base/bytes.h"

namespace zkp::prover {

// A checksum that tells files apart and finds damage at the speed of memory. It is not
// cryptographic.
using Digest = std::array<std::uint8_t, 16>;

// Returns the XXH3-128 of the XXH3-128 of each MiB. Runs on the threads of the calling TBB arena.
Digest digest_of(base::ByteView bytes);

}  // namespace zkp::prover
