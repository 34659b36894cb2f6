#pragma once

#include <cstddef>
#include <span>
#include <vector>

// Who adds which terms of an MSM.
namespace zkp::prover::msm {

// The terms of an MSM: first the long ones, then those with the scalar 1 or -1. Costs are in additions
// of points of G1.
struct Terms {
  std::size_t long_count = 0, unit_count = 0;
  double long_cost = 1, unit_cost = 1;  // of each

  [[nodiscard]] std::size_t count() const { return long_count + unit_count; }
  [[nodiscard]] double cost_of_first(std::size_t count) const;
  [[nodiscard]] double cost() const { return cost_of_first(count()); }
};

struct Slice {
  std::size_t executor, begin, end;
  friend bool operator==(const Slice&, const Slice&) = default;
};

// A helper needs about 400 bytes for each term of a share.
inline constexpr std::size_t kMaxSliceTerms = std::size_t{1} << 18;

// Fills the helper with the lowest load up to `level`, then the next one, and so on, and adds to their
// loads. This makes few cuts, which matters: each half of an MSM takes 54 % of its time.
// REQUIRES: there is a helper.
std::vector<Slice> assign_slices(const Terms& terms, double level, std::span<double> loads);

}  // namespace zkp::prover::msm
