#pragma once

#include "prover/math/msm/msm_scalars.h"
#include "prover/math/points/affine_adder.h"

namespace zkp::prover::math::inline ZKP_CURVE {

// Performs the additions of Pippenger's bucket method in batches. It is not thread-safe.
template <class Params>
class BucketAdder {
 public:
  using Affine = AffinePoint<Params>;

  explicit BucketAdder(const Kernels& kernels) : adder_(kernels) {}

  // Adds to buckets[i] the signed points that entries[start[i]] through entries[start[i + 1] - 1]
  // name. Setting `empty` promises that all buckets are infinity, which saves additions.
  // REQUIRES: start.size() == buckets.size() + 1.
  void add_entries(std::span<const std::uint32_t> start, std::span<const Entry> entries,
                   std::span<const Affine> points, std::span<Affine> buckets, bool empty);

  // Treats `buckets` as rows of 2^log buckets, numbered from 0 in each row. For k < log, element
  // k * rows + row of the result is the sum of the row's buckets whose number has bit k set.
  // Element log * rows + row is the sum of the entire row.
  base::SecretVector<Affine> sum_by_bits(std::span<const Affine> buckets, std::size_t log);

  // Lends the adder for other additions, which the caller must flush.
  AffineAdder<Params>& affine_adder() { return adder_; }

 private:
  // Stands for *sum = the signed points that the entries name, plus *sum itself if that is `kept`.
  struct List {
    Affine* sum;
    const Entry* entries;
    std::uint32_t count;
    bool is_kept;

    [[nodiscard]] std::uint32_t additions() const { return is_kept ? count : count - 1; }
  };

  std::span<List> add_short_lists(std::span<List> lists, std::span<const Affine> points);
  void add_chains(std::span<const List> lists, std::span<const Affine> points);

  AffineAdder<Params> adder_;
  base::SecretVector<List> lists_, pieces_, sorted_;
  base::SecretVector<Affine> buffer_, next_;
  std::vector<Entry> ascending_;  // These are 0, 1, 2 and so on.
};

extern template class BucketAdder<G1Params>;
extern template class BucketAdder<G2Params>;

}  // namespace zkp::prover::math::inline ZKP_CURVE
