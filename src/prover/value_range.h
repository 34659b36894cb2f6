#pragma once

#include <cstdint>
#include <vector>

namespace zkp::prover {

// Small integers between which a field element is known to lie, where r - 1 counts as -1. The
// default says that nothing is known.
struct ValueRange {
  std::int16_t min = 1, max = 0;

  // Each bit of max - min costs a point addition, so a wider range is hardly better than none.
  static constexpr std::int64_t kMaxSpread = (1 << 12) - 1;
  static constexpr ValueRange between(std::int64_t min, std::int64_t max) {
    if (min < INT16_MIN || max > INT16_MAX || min > max || max - min > kMaxSpread) return {};
    return {static_cast<std::int16_t>(min), static_cast<std::int16_t>(max)};
  }

  [[nodiscard]] constexpr bool is_known() const { return min <= max; }
  friend bool operator==(const ValueRange&, const ValueRange&) = default;
};

// The range of each wire of a circuit, in all of its witnesses.
using WireRanges = std::vector<ValueRange>;

}  // namespace zkp::prover
