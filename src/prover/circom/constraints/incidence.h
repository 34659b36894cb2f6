#pragma once

#include <algorithm>

#include "prover/circom/constraints/constraint_system.h"

namespace zkp::prover::circom::inline ZKP_CURVE {

// The wires of each constraint, and the constraints of each wire. The lists are sorted, and leave out
// wire 0, which is the constant 1.
class Incidence {
 public:
  Incidence() = default;
  // REQUIRES: each term names an existing wire.
  explicit Incidence(const ConstraintSystem& system);

  [[nodiscard]] std::span<const std::uint32_t> wires_of(std::uint32_t row) const {
    return std::span(wires_).subspan(row_starts_[row], row_starts_[row + 1] - row_starts_[row]);
  }
  [[nodiscard]] std::span<const std::uint32_t> rows_of(std::uint32_t wire) const {
    return std::span(rows_).subspan(wire_starts_[wire],
                                    wire_starts_[wire + 1] - wire_starts_[wire]);
  }
  // Returns the wire's rows around `row`, where circom puts the other constraints of its template.
  [[nodiscard]] std::span<const std::uint32_t> rows_near(std::uint32_t wire,
                                                         std::uint32_t row) const {
    constexpr std::size_t kReach = 24;
    const auto rows = rows_of(wire);
    const auto place = static_cast<std::size_t>(std::ranges::lower_bound(rows, row) - rows.begin());
    return rows.first(std::min(place + kReach, rows.size()))
        .subspan(place - std::min(place, kReach));
  }

 private:
  std::vector<std::size_t> row_starts_, wire_starts_;
  std::vector<std::uint32_t> wires_, rows_;
};

}  // namespace zkp::prover::circom::inline ZKP_CURVE
