#pragma once

#include <memory>

#include "prover/math/kernels/addition_kernels.h"
#include "prover/math/kernels/tables.h"
#include "prover/math/points/point.h"

namespace zkp::prover::math::inline ZKP_CURVE {

using kernels::Additions;
using kernels::kNegateA;
using kernels::kNegateB;
using kernels::kSkipB;
using kernels::RunningSums;

// Adds batches of affine points, with one inversion per batch. It is not thread-safe.
template <class Params>
class BatchAdder {
 public:
  virtual ~BatchAdder() = default;
  // Returns false if a secret batch has failed. Other batches never fail.
  // REQUIRES: batch.count is at most the `capacity` with which the adder was made.
  virtual bool add(const Additions<AffinePoint<Params>>& batch) = 0;
  // See AdditionKernel::accumulate(). After false, the caller must use add(). An adder without a form
  // of its own for points always returns that. Any call of add() ends the running sums.
  virtual bool accumulate(const Additions<AffinePoint<Params>>& /*batch*/,
                          RunningSums /*running*/) {
    return false;
  }
};

// Returns the backend's kernel for this group, or null.
template <class Params>
const auto* addition_kernel(const Kernels& kernels) {
  if constexpr (std::is_same_v<Params, G1Params>) {
    return tables_of(kernels).g1_addition;
  } else {
    return tables_of(kernels).g2_addition;
  }
}

// Returns the fastest adder of this backend. REQUIRES: `kernels` outlives the adder.
template <class Params>
std::unique_ptr<BatchAdder<Params>> make_batch_adder(const Kernels& kernels, std::size_t capacity);

// Returns an adder that needs only the backend's field kernels.
template <class Params>
std::unique_ptr<BatchAdder<Params>> make_array_adder(const Kernels& kernels, std::size_t capacity);

}  // namespace zkp::prover::math::inline ZKP_CURVE
