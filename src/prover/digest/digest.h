#pragma once

#include <array>
#include <cstdint>

#include "base/bytes.h"

namespace zkp::prover {

// Tells files apart and finds damage, at the speed of memory. It is no cryptographic hash.
using Digest = std::array<std::uint8_t, 16>;

// XXH3-128 of the XXH3-128 of each MiB. Runs on the threads of the calling tbb arena.
Digest digest_of(base::ByteView bytes);

}  // namespace zkp::prover
