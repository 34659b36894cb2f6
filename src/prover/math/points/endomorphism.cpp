#include "prover/math/points/endomorphism.h"

#include <algorithm>

#include "prover/math/field/fq12.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

// curves/bn254.h explains the lattices. Their entries count modulo 2^128 here.
constexpr Wide kLong = Wide{curve_constants::kLong[1]} << 64 | curve_constants::kLong[0];
constexpr Wide kShort = curve_constants::kShort;
constexpr Uint256 kShortOverR = std::to_array(curve_constants::kShortOverR);
constexpr Uint256 kLongOverR = std::to_array(curve_constants::kLongOverR);

struct BasisVector {
  std::array<Wide, 4> entries;
  Uint256 weight;
};
constexpr auto kBasisOfFour = [] {
  std::array<BasisVector, 4> basis{};
  for (std::size_t i = 0; i < basis.size(); ++i) {
    std::ranges::transform(
        curve_constants::kBasisOfFour[i], basis[i].entries.begin(), [](const auto& entry) {
          return static_cast<Wide>(SignedWide{entry[0]} * curve_constants::kParameter + entry[1]);
        });
    basis[i].weight = std::to_array(curve_constants::kWeightsOfFour[i]);
  }
  return basis;
}();

Wide low_bits(const Uint256& value) { return Wide{value[1]} << 64 | value[0]; }

// Returns a * b / 2^256, rounded to the nearest integer.
[[gnu::always_inline]] inline Uint256 upper_half(const Uint256& a, const Uint256& b) {
  std::uint64_t product[8] = {0, 0, 0, std::uint64_t{1} << 63};
  for (std::size_t i = 0; i < 4; ++i) {
    std::uint64_t carry = 0;
    for (std::size_t j = 0; j < 4; ++j) {
      product[i + j] = multiply_add(product[i + j], a[i], b[j], carry);
    }
    product[i + 4] = carry;
  }
  return {product[4], product[5], product[6], product[7]};
}

// Takes an integer in two's complement. It has no branch, which would often be mispredicted.
HalfScalar to_half_scalar(Wide value) {
  const Wide sign = Wide{0} - (value >> 127);
  return {(value ^ sign) - sign, sign != 0};
}

// The point (x, y) of a twist of type D corresponds to (x w^2, y w^3) on the curve over Fq12. With
// type M, it corresponds to (x / w^2, y / w^3).
const G2Affine& frobenius_factors() {
  static const G2Affine kFactors = [] {
    const Fq2 &x = frobenius_factor(2), &y = frobenius_factor(3);
    return curve_constants::kTwist == curves::Twist::d_type ? G2Affine{x, y}
                                                            : G2Affine{x.inverse(), y.inverse()};
  }();
  return kFactors;
}

}  // namespace

// Subtracts a nearby lattice vector from (scalar, 0), which leaves a short difference. Its low 128
// bits are enough. Each factor is at most 0.69 from its exact value on BN254, and 0.6 on BLS12-381.
// That many times kLong + 2 kShort is less than 2^127.
HalfScalars split(const Uint256& scalar) {
  const Wide first = low_bits(upper_half(scalar, kShortOverR));
  const Wide second = low_bits(upper_half(scalar, kLongOverR));
  return {to_half_scalar(low_bits(scalar) - first * kShort - second * (kLong + kShort)),
          to_half_scalar(first * kLong - second * kShort)};
}

// Works like split() in four dimensions. The parts are short, so their low 128 bits are enough.
std::array<HalfScalar, 4> split_in_four(const Fr& scalar) {
  const Uint256 standard = scalar.to_standard();
  std::array<Wide, 4> rest = {low_bits(standard), 0, 0, 0};
  for (const BasisVector& vector : kBasisOfFour) {
    const Wide times = low_bits(upper_half(standard, vector.weight));
    for (std::size_t i = 0; i < 4; ++i) rest[i] -= times * vector.entries[i];
  }
  std::array<HalfScalar, 4> parts{};
  std::ranges::transform(rest, parts.begin(), to_half_scalar);
  return parts;
}

G2Affine frobenius(const G2Affine& p) {
  return {p.x.conjugate() * frobenius_factors().x, p.y.conjugate() * frobenius_factors().y};
}

G2 frobenius(const G2& p) {
  const G2Affine image = frobenius(G2Affine{p.x, p.y});
  return {image.x, image.y, p.z.conjugate()};
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
