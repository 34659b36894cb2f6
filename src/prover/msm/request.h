#pragma once

#include <cstdint>
#include <type_traits>

#include "prover/curve/point.h"

// What a leader sends to a helper: this head, the points, and a scalar for each term. The answer is
// one Jacobian point. Both ends are the same program, so all is as in its memory.
namespace zkp::prover::msm {

enum class Group : std::uint32_t { g1, g2 };
template <class Params>
inline constexpr Group kGroup = std::is_same_v<Params, curve::G1Params> ? Group::g1 : Group::g2;

struct RequestHeader {
  Group group;
  std::uint32_t term_count;
  // 0: there is a point for each term. Otherwise the points are a table of curve/table_msm.h, and
  // `slot` says where the helper keeps it. A request with points replaces the tables from this slot on.
  std::uint32_t window_bits, slot;
};

}  // namespace zkp::prover::msm
