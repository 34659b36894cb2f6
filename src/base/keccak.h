#pragma once

#include <array>

#include "base/bytes.h"

namespace zkp::base {

// Computes Ethereum's hash, which is SHA3-256 (FIPS 202) with the padding of the original Keccak.
std::array<std::uint8_t, 32> keccak256(ByteView message);

}  // namespace zkp::base
