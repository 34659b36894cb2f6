#pragma once

#include <algorithm>
#include <cstdint>

namespace zkp::cluster::task {

// Describes how an uploaded file is divided into parts. Parts are counted from 0, and all but the
// last one are full. `part_bytes` is never 0.
struct Parts {
  std::uint64_t size_bytes = 0, part_bytes = 1;

  [[nodiscard]] std::uint64_t count() const {
    return size_bytes / part_bytes + (size_bytes % part_bytes == 0 ? 0 : 1);
  }
  // REQUIRES: `number` is less than count().
  [[nodiscard]] std::uint64_t bytes_of(std::uint64_t number) const {
    return std::min(part_bytes, size_bytes - number * part_bytes);
  }
  friend bool operator==(const Parts&, const Parts&) = default;
};

}  // namespace zkp::cluster::task
