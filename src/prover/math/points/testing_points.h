#pragma once

#include <vector>

#include "base/random.h"
#include "prover/math/field/square_root.h"
#include "prover/math/points/point.h"

// These functions make points and scalars for tests.
namespace zkp::prover::math {

inline std::vector<Fr> seeded_scalars(std::size_t count, std::uint64_t seed) {
  base::SeededRandom random(seed);
  std::vector<Fr> scalars(count);
  for (Fr& scalar : scalars) scalar = Fr::random(random);
  return scalars;
}

// Returns the first point of the curve whose x is one of `from`, from + 1 and so on.
inline G1Affine point_at_or_after(Fq from) {
  for (Fq x = from;; x += Fq::one()) {
    const Fq square = x.squared() * x + G1Params::b();
    if (const auto y = square_root(square)) return {x, *y};
  }
}

// Returns infinity, 8 small multiples of the generator and their negatives, so that sums collide.
template <class Params>
std::vector<AffinePoint<Params>> colliding_points(const AffinePoint<Params>& generator) {
  std::vector<JacobianPoint<Params>> points = {JacobianPoint<Params>::infinity()};
  for (int i = 0; i < 8; ++i) points.push_back(points.back() + generator);
  for (std::size_t i = 1; i < 9; ++i) points.push_back(-points[i]);
  return to_affine_batch<Params>(points);
}

inline std::vector<G1Affine> points_for_tests(const G1Params& /*group*/) {
  std::vector<G1Affine> points = colliding_points(g1_generator());
  // These points have x coordinates whose stored limbs are mostly all zeros or all ones.
  for (std::size_t bit = 0; bit < Fq::kBits; ++bit) {
    Fq::Integer limbs{};
    limbs[bit / 64] = std::uint64_t{1} << (bit % 64);
    points.push_back(point_at_or_after(Fq{reduce_once(limbs, Fq::kModulus)}));
    points.push_back(point_at_or_after(-points.back().x));
  }
  return points;
}

// Returns the same points where G1 is the whole curve, and else their multiples in G1.
inline std::vector<G1Affine> subgroup_points_for_tests() {
  std::vector<G1> points;
  for (const G1Affine& point : points_for_tests(G1Params{})) {
    points.push_back(G1::from_affine(point).times_words(curve_constants::kG1Cofactor));
  }
  return to_affine_batch<G1Params>(points);
}

inline std::vector<G2Affine> points_for_tests(const G2Params& /*group*/) {
  return colliding_points(g2_generator());
}

// Returns a point of the twist with this x coordinate, or infinity if there is none. For a random
// x, the point is almost certainly not in G2.
inline G2Affine curve_point(const Fq2& x) {
  const Fq2 square = x.squared() * x + G2Params::b();
  if (const auto y = square_root(square)) return {x, *y};
  return G2Affine::infinity();
}

inline G2Affine curve_point(base::Random& random) {
  while (true) {
    const G2Affine point = curve_point({Fq::random(random), Fq::random(random)});
    if (!point.is_infinity()) return point;
  }
}

inline constexpr bool kIsBn = curve_constants::kFamily == curves::Family::bn;
// The least prime factor of the twist's cofactor. On BLS12-381, its square divides the cofactor.
inline constexpr std::uint64_t kLeastOrder = kIsBn ? 10069 : 13;

// Returns a point of the twist with the order kLeastOrder.
inline G2Affine point_of_least_order(base::Random& random) {
  const auto rest = divided_by(std::to_array(curve_constants::kG2Cofactor),
                               kIsBn ? kLeastOrder : kLeastOrder * kLeastOrder);
  while (true) {
    const G2 point = G2::from_affine(curve_point(random)).times(Fr::kModulus).times_words(rest);
    if (!point.is_infinity()) return point.to_affine();
  }
}

}  // namespace zkp::prover::math
