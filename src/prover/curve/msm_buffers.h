#pragma once

#include <tuple>

#include "prover/curve/bucket_adder.h"
#include "prover/parallel/loops.h"

namespace zkp::prover::curve {

// The buffers of each thread that works on MSMs. With the same buffers for all MSMs of a proof, a
// thread does not keep some for each.
struct MsmBuffers {
  template <class Params>
  using Adders = parallel::PerThread<BucketAdder<Params>>;

  explicit MsmBuffers(const backend::Kernels& kernels)
      : g1([&kernels] { return BucketAdder<G1Params>(kernels); }),
        g2([&kernels] { return BucketAdder<G2Params>(kernels); }) {}

  template <class Params>
  BucketAdder<Params>& adder() {
    if constexpr (std::is_same_v<Params, G1Params>) {
      return g1.local();
    } else {
      return g2.local();
    }
  }

  // This thread's buckets, all infinity. They are valid until it calls this again.
  template <class Params>
  std::span<AffinePoint<Params>> empty_buckets(std::size_t count) {
    using Buckets = base::SecretVector<AffinePoint<Params>>;
    Buckets& kept = std::get<Buckets>(buckets.local());
    if (kept.size() < count) kept = Buckets(count);
    std::ranges::fill(kept.reveal_mutable().first(count), AffinePoint<Params>::infinity());
    return kept.reveal_mutable().first(count);
  }

  Adders<G1Params> g1;
  Adders<G2Params> g2;
  parallel::PerThread<SortedEntries> sorted;
  parallel::PerThread<std::tuple<base::SecretVector<G1Affine>, base::SecretVector<G2Affine>>>
      buckets;
};

}  // namespace zkp::prover::curve
