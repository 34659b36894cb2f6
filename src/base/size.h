#pragma once

#include <cstddef>
#include <cstdint>

#include "base/assert.h"

namespace zkp::base {

// In WebAssembly, size_t has 32 bits. So calculate with numbers from files in uint64_t, compare them
// with what is in memory, and then convert them with this. REQUIRES: the number fits.
constexpr std::size_t to_size(std::uint64_t number) {
  ZKP_ASSERT(number <= SIZE_MAX);
  return static_cast<std::size_t>(number);
}

}  // namespace zkp::base
