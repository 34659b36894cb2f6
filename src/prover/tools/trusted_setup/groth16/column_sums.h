#pragma once

#include <cstdint>
#include <memory>
#include <mutex>
#include <stop_token>
#include <vector>

#include "prover/math/kernels/kernels.h"
#include "prover/math/points/point.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

// The number of tasks that a ColumnSums runs in parallel, and the number of terms in each.
struct SumTasks {
  std::size_t count = 1;
  std::size_t terms = 1;

  // A task in G2 takes kFixedBytes of memory, plus kTermBytes for each term. In G1 it takes less.
  static constexpr std::size_t kFixedBytes = std::size_t{6} << 20, kTermBytes = 512;
};

// Multiplies a sparse matrix by a list of points: each column gets the sum of coefficient * point
// over its terms. It is fastest if terms of the same column come close together, as in the rows of
// a circuit. It does not run in constant time. One thread calls it, and the others in its TBB arena
// help.
template <class Params>
class ColumnSums {
 public:
  using Affine = math::AffinePoint<Params>;

  // After a stop request, the sums are undefined. REQUIRES: `kernels` outlives this object.
  ColumnSums(std::size_t column_count, const SumTasks& tasks, const math::Kernels& kernels,
             std::stop_token stop);
  ~ColumnSums();

  // REQUIRES: column < column_count; the coefficient is in standard form and below r; the point is
  // in its group.
  void add(std::uint32_t column, const math::Uint256& coefficient, const Affine& point);
  // This must be the last call.
  std::vector<Affine> finish();

 private:
  class Task;
  void run_tasks();

  const SumTasks limits_;
  const math::Kernels& kernels_;
  const std::stop_token stop_;
  std::vector<std::unique_ptr<Task>> tasks_;
  std::size_t full_tasks_ = 0;
  std::mutex mutex_;  // The mutex guards sums_.
  std::vector<Affine> sums_;
};

extern template class ColumnSums<math::G1Params>;
extern template class ColumnSums<math::G2Params>;

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
