#include <algorithm>

#include "prover/curve/msm.h"

namespace zkp::prover::curve::inline ZKP_CURVE {

// Implements the batch check of curve/msm.h for BN254 with random linear combinations (Koshelev
// 2022). The smallest prime factor of the twist's cofactor is 10069. So a point's component outside
// G2 has an order of at least 10069, and at most one of the 2^13 possible weights cancels it.
base::Result<bool> all_in_subgroup(std::span<const G2Affine> points, base::Random& random,
                                   const backend::Kernels& kernels, std::stop_token stop) {
  constexpr std::size_t kRounds = 10;
  constexpr std::uint16_t kMaxWeight = (1 << 13) - 1;
  std::vector<std::uint16_t> bits(points.size());
  std::vector<field::Uint256> weights(points.size());
  for (std::size_t round = 0; round < kRounds; ++round) {
    random.fill({reinterpret_cast<std::uint8_t*>(bits.data()), bits.size() * sizeof(bits[0])});
    std::ranges::transform(bits, weights.begin(), [](std::uint16_t value) {
      return field::Uint256{value & std::uint64_t{kMaxWeight}, 0, 0, 0};
    });
    ZKP_TRY(const G2 sum, msm(points, weights, kernels, {.stop = stop}));
    if (!is_in_subgroup(sum.to_affine())) return false;
  }
  return true;
}

}  // namespace zkp::prover::curve::inline ZKP_CURVE
