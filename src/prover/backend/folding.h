#pragma once

#include "prover/backend/lane_constants.h"

// This header has the constants of the reduction that products_fma.h and products_simd128.h use.
namespace zkp::prover::backend::inline ZKP_CURVE {
namespace {

// The reduction "folds" the four lowest limbs into the others at once, by multiplying limb i by
// 2^(52 (i - 4)) mod p. These factors, kFold0 to kFold3, add up to less than 1.584 p. One
// Montgomery step follows.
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

// Reducing a value below Times * p^2 gives less than this many p, because 2^260 > 84.64 p.
template <unsigned Times>
  requires(Times <= kMaxBound)
constexpr unsigned kReduced = static_cast<unsigned>(2.584 + Times / 84.64) + 1;

}  // namespace
}  // namespace zkp::prover::backend::inline ZKP_CURVE
