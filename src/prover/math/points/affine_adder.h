#pragma once

#include <array>
#include <utility>

#include "prover/math/points/batch_adder.h"

namespace zkp::prover::math::inline ZKP_CURVE {

// Collects independent additions of affine points into batches with one inversion each, so that an
// addition costs about six multiplications. It handles all points, including equal, opposite and
// infinite ones. It is not thread-safe.
template <class Params>
class AffineAdder {
 public:
  using Affine = AffinePoint<Params>;
  // A batch has at most this many additions, whose intermediate values fit into the L2 cache.
  static constexpr std::size_t kCapacity = (std::size_t{64} << 10) / sizeof(Affine);

  // REQUIRES: `kernels` outlives this object.
  explicit AffineAdder(const Kernels& kernels)
      : batch_adder_(make_batch_adder<Params>(kernels, kCapacity)) {}

  // Queues *out = ±a ± b, with the signs given by `negate` (kNegateA, kNegateB). Until flush()
  // returns, a and b must not change, and nothing may read *out, not even another addition. *out
  // may be an input of this addition, but of no other.
  [[gnu::always_inline]] void add(Affine* out, const Affine& a, const Affine& b,
                                  std::uint8_t negate = 0) {
    a_[count_] = &a;
    b_[count_] = &b;
    out_[count_] = out;
    negate_[count_] = negate;
    if (++count_ == kCapacity) flush();
  }

  [[gnu::noinline]] void flush() {
    const std::size_t count = std::exchange(count_, 0);
    if (count > 0) batch_adder_->add({a_.data(), b_.data(), out_.data(), negate_.data(), count});
  }

  [[nodiscard]] BatchAdder<Params>& batch_adder() const { return *batch_adder_; }

 private:
  std::unique_ptr<BatchAdder<Params>> batch_adder_;
  std::size_t count_ = 0;
  std::array<const Affine*, kCapacity> a_, b_;
  std::array<Affine*, kCapacity> out_;
  std::array<std::uint8_t, kCapacity> negate_;
};

}  // namespace zkp::prover::math::inline ZKP_CURVE
