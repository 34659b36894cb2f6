#include "prover/math/points/decompress.h"

#include <vector>

#include "prover/math/field/square_root.h"
#include "prover/math/kernels/tables.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

// Returns v^((q - 3) / 4) for each value v, by sliding windows. Times v, that is a square root of v
// if v is a square, and otherwise one of -v.
std::vector<Fq> root_factors(const std::vector<Fq>& values, const Kernels& kernels) {
  static_assert(Fq::kModulus[0] % 4 == 3);
  constexpr Fq::Integer kExponent = divided_by(Fq::kModulus, 4);
  constexpr std::size_t kMaxWindowBits = 5;
  const auto& fq = tables_of(kernels).fq;
  const std::size_t count = values.size();

  std::vector<std::vector<Fq>> odd_powers(1 << (kMaxWindowBits - 1), values);
  std::vector<Fq> result(count);
  fq.square(result.data(), values.data(), count);
  for (std::size_t i = 1; i < odd_powers.size(); ++i)
    fq.multiply(odd_powers[i].data(), odd_powers[i - 1].data(), result.data(), count);

  for (std::size_t left = bit_length(kExponent); left > 0;) {
    const bool is_first = left == bit_length(kExponent);
    std::size_t bits = bit_of(kExponent, left - 1) ? std::min(left, kMaxWindowBits) : 1;
    while (bits > 1 && !bit_of(kExponent, left - bits)) --bits;
    std::size_t window = 0;
    for (; bits > 0; --bits) {
      window = 2 * window + (bit_of(kExponent, --left) ? 1 : 0);
      if (!is_first) fq.square(result.data(), result.data(), count);
    }
    if (is_first) {
      result = odd_powers[window / 2];
    } else if (window != 0) {
      fq.multiply(result.data(), result.data(), odd_powers[window / 2].data(), count);
    }
  }
  return result;
}

template <class Params>
auto square_of_y(const AffinePoint<Params>& point) {
  return point.x.squared() * point.x + Params::b();
}

}  // namespace

void find_y(std::span<G1Affine> points, const Kernels& kernels) {
  std::vector<Fq> squares(points.size());
  for (std::size_t i = 0; i < points.size(); ++i) squares[i] = square_of_y(points[i]);
  const std::vector<Fq> factors = root_factors(squares, kernels);
  for (std::size_t i = 0; i < points.size(); ++i) points[i].y = factors[i] * squares[i];
}

// For a root y0 + y1 u of c0 + c1 u, the number t = (c0 + sqrt(c0^2 + c1^2)) / 2 is y0^2 or -y1^2.
// The factor that gives this part is also its inverse, up to the sign, and 2 y0 y1 is c1.
void find_y(std::span<G2Affine> points, const Kernels& kernels) {
  static constexpr Fq kHalf = Fq::from_u64(2).inverse();
  std::vector<Fq> t(points.size());
  for (std::size_t i = 0; i < points.size(); ++i) {
    const Fq2& square = points[i].y = square_of_y(points[i]);
    t[i] = square.c0.squared() + square.c1.squared();
  }
  std::vector<Fq> factors = root_factors(t, kernels);
  for (std::size_t i = 0; i < points.size(); ++i)
    t[i] = (points[i].y.c0 + factors[i] * t[i]) * kHalf;
  factors = root_factors(t, kernels);
  for (std::size_t i = 0; i < points.size(); ++i) {
    Fq2& y = points[i].y;
    const Fq part = factors[i] * t[i], other = y.c1 * factors[i] * kHalf;
    if (t[i].is_zero()) {
      y = square_root(y).value_or(Fq2{});
    } else {
      y = part.squared() == t[i] ? Fq2{part, other} : Fq2{-other, part};
    }
  }
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
