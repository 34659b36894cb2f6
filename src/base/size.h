#pragma once

#include <cstddef>
#include <cstdint>

#include "base/assert.h"

namespace zkp::base {

// Converts a number to size_t, which has 32 bits in WebAssembly. Compute with numbers from files in
// uint64_t, check them against the data in memory, and then call this. REQUIRES: the number fits.
constexpr std::size_t to_size(std::uint64_t number) {
  ZKP_ASSERT(number <= SIZE_MAX);
  return static_cast<std::size_t>(number);
}

}  // namespace zkp::base
