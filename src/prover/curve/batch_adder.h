#pragma once

#include <memory>

#include "prover/backend/addition_kernels.h"
#include "prover/backend/tables.h"
#include "prover/curve/point.h"

namespace zkp::prover::curve {

using backend::Additions;
using backend::kNegateA;
using backend::kNegateB;

// Adds batches of affine points, with one inversion per batch. For one thread at a time.
template <class Params>
class BatchAdder {
 public:
  virtual ~BatchAdder() = default;
  // REQUIRES: batch.count <= capacity.
  virtual void add(const Additions<AffinePoint<Params>>& batch) = 0;
};

// The fastest adder of this backend. REQUIRES: `kernels` outlives it.
template <class Params>
std::unique_ptr<BatchAdder<Params>> make_batch_adder(const backend::Kernels& kernels,
                                                     std::size_t capacity);

// An adder that needs only tables_of(kernels).fq.
template <class Params>
std::unique_ptr<BatchAdder<Params>> make_array_adder(const backend::Kernels& kernels,
                                                     std::size_t capacity);

}  // namespace zkp::prover::curve
