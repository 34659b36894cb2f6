#include "prover/math/pairing/pairing.h"

#include <array>

#include "prover/math/pairing/final_exponentiation.h"

namespace zkp::prover::math::inline ZKP_CURVE {

Fq12 pairing_product(std::span<const PointPair> pairs) {
  return final_exponentiation(miller_loop(pairs).value);
}

bool same_ratio(const Multiplication<G1Affine>& g1, const Multiplication<G2Affine>& g2) {
  if (g1.from.is_infinity() || g1.to.is_infinity()) return false;
  if (g2.from.is_infinity() || g2.to.is_infinity()) return false;
  const std::array<PointPair, 2> pairs = {{{g1.from, g2.to}, {-g1.to, g2.from}}};
  return pairing_product(pairs).is_one();
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
