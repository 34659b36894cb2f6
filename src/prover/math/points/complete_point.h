#pragma once

#include <initializer_list>

#include "prover/math/field/secrets.h"
#include "prover/math/points/point.h"

namespace zkp::prover::math::inline ZKP_CURVE {

// The point (x / z, y / z), for multiplying a few points by secrets. No branch and no address
// depends on a coordinate or a factor. The formulas are those of Renes, Costello and Batina,
// "Complete addition formulas for prime order elliptic curves" (ePrint 2015/1060). They have no
// special cases on a curve of odd order, so they also hold outside G1 and G2.
template <class Params>
struct CompletePoint {
  using Coordinate = typename Params::Coordinate;
  Coordinate x, y = Coordinate::one(), z;

  CompletePoint() = default;  // This is infinity.
  explicit CompletePoint(const AffinePoint<Params>& p);
  explicit CompletePoint(const JacobianPoint<Params>& p);
  [[nodiscard]] AffinePoint<Params> to_affine() const;

  [[nodiscard]] CompletePoint doubled() const;
  CompletePoint operator+(const CompletePoint& other) const;
  CompletePoint operator*(const Fr& factor) const;

  struct Product {
    const CompletePoint& point;
    const Fr& factor;
  };
  // Returns the sum of the products, with far fewer doublings than the operator takes.
  // REQUIRES: the points are in G1 or G2.
  static CompletePoint sum_of(std::initializer_list<Product> products);
};

// Returns secret * point for a caller that publishes it. To get the secret from it is to compute a
// discrete logarithm. REQUIRES: the point is in G1 or G2.
template <class Params>
AffinePoint<Params> published_multiple(const AffinePoint<Params>& point, const Fr& secret) {
  using Point = CompletePoint<Params>;
  return declassified(Point::sum_of({{Point(point), secret}}).to_affine());
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
