#pragma once

#include "prover/backend/lane_constants.h"

// The reduction of products_fma.h and products_simd128.h. Everything here has internal linkage.
namespace zkp::prover::backend {
namespace {

// Four lower limbs are folded at once: each is multiplied by 2^(52 (i - 4)) mod p. These four
// constants add up to less than 1.584 p. One Montgomery step follows.
template <class Modulus>
struct Folding {
  static constexpr std::size_t kCount = kLimbs - 1;
  static constexpr Constant kFold3 = Modulus::kFold;
  static constexpr Constant kFold2 = Modulus::divided_by_limb(kFold3);
  static constexpr Constant kFold1 = Modulus::divided_by_limb(kFold2);
  static constexpr Constant kFold0 = Modulus::divided_by_limb(kFold1);
  static constexpr Constant kSum =
      limbwise_sum(limbwise_sum(kFold0, kFold1), limbwise_sum(kFold2, kFold3));
  static_assert(less(times(kSum, 24), times(Modulus::kValue, 38)));  // 38 / 24 < 1.584
};

// The result of a reduction is less than this many p, for t < Times * p^2. 2^260 is more than
// 84.64 p.
template <unsigned Times>
  requires(Times <= kMaxBound)
constexpr unsigned kReduced = static_cast<unsigned>(2.584 + Times / 84.64) + 1;

}  // namespace
}  // namespace zkp::prover::backend
