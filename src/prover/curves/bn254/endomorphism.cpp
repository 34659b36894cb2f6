#include "prover/curve/endomorphism.h"

#include "base/assert.h"
#include "prover/curve/frobenius.h"
#include "prover/curve/msm_scalars.h"

// This file implements the splitting of scalars in curve/endomorphism.h for BN254.
namespace zkp::prover::curve::inline ZKP_CURVE {
namespace {

// The lattice of all (a, b) with a + b * lambda = 0 mod r has the reduced basis (_, -kLong) and (_,
// kShort), by the extended Euclidean algorithm for r and lambda. Only b is needed.
constexpr field::Uint256 kLong = {0x8211bbeb7d4f1128, 0x6f4d8248eeb859fc, 0, 0};
constexpr field::Uint256 kShort = {0x89d3256894d213e3, 0, 0, 0};
// The quotients 2^256 kShort / r and 2^256 kLong / r, rounded down.
constexpr field::Uint256 kShortOverR = {0xd91d232ec7e0b3d7, 2, 0, 0};
constexpr field::Uint256 kLongOverR = {0x7a7bd9d4391eb18d, 0x4ccef014a773d2cf, 2, 0};

// kBasisOfFour is an LLL-reduced basis of the lattice of all (a, b, c, d) that represent 0 in
// split_in_four(), with entries mod 2^128. The vectors times weight / 2^256 sum to (1, 0, 0, 0).
struct BasisVector {
  std::array<field::Wide, 4> entries;
  field::Uint256 weight;
};
constexpr field::Wide kX = curve_constants::kParameter;
constexpr BasisVector kBasisOfFour[] = {
    {{2 * kX, kX, kX + 1, -kX}, {0x46f4bda995d51bb1, 0x08e5da66fc7184ae, 0x9e80318ab0d92b93, 0}},
    {{kX, -kX, -kX, -(2 * kX + 1)},
     {0x2dff291532e42728, 0x55b4ca7ba3e5577f, 0x9e80318ab0d92b95, 0}},
    {{kX + 1, -kX, kX, 2 * kX}, {0x071c4c43fac4db00, 0x55b4ca7ba3e55782, 0x9e80318ab0d92b95, 0}},
    {{2 * kX + 1, kX + 1, -kX, kX},
     {0xc170977dcef3cd3f, 0x55b4ca7ba3e5577d, 0x9e80318ab0d92b95, 0}}};

field::Wide low_bits(const field::Uint256& value) { return field::Wide{value[1]} << 64 | value[0]; }

// Returns a * b / 2^256, rounded to the nearest integer.
field::Uint256 upper_half(const field::Uint256& a, const field::Uint256& b) {
  std::uint64_t product[8] = {0, 0, 0, std::uint64_t{1} << 63};
  for (std::size_t i = 0; i < 4; ++i) {
    std::uint64_t carry = 0;
    for (std::size_t j = 0; j < 4; ++j) {
      product[i + j] = field::multiply_add(product[i + j], a[i], b[j], carry);
    }
    product[i + 4] = carry;
  }
  return {product[4], product[5], product[6], product[7]};
}

HalfScalar to_half_scalar(const Fr& value) {
  const SignedScalar scalar = signed_of(value.to_standard());
  ZKP_ASSERT(scalar.bits <= 127);
  return {low_bits(scalar.magnitude), scalar.negative};
}

}  // namespace

// Subtracts a nearby lattice vector from (scalar, 0), which leaves a short difference.
HalfScalars split(const Fr& scalar) {
  const field::Uint256 standard = scalar.to_standard();
  const Fr long_factor = Fr::from_standard(upper_half(standard, kShortOverR));
  const Fr short_factor = Fr::from_standard(upper_half(standard, kLongOverR));
  const Fr second =
      long_factor * Fr::from_standard(kLong) - short_factor * Fr::from_standard(kShort);
  return {to_half_scalar(scalar - second * kLambda), to_half_scalar(second)};
}

// Works like split() in four dimensions. The parts are short, so their low 128 bits are enough.
std::array<HalfScalar, 4> split_in_four(const Fr& scalar) {
  const field::Uint256 standard = scalar.to_standard();
  std::array<field::Wide, 4> rest = {low_bits(standard), 0, 0, 0};
  for (const BasisVector& vector : kBasisOfFour) {
    const field::Wide times = low_bits(upper_half(standard, vector.weight));
    for (std::size_t i = 0; i < 4; ++i) rest[i] -= times * vector.entries[i];
  }
  std::array<HalfScalar, 4> parts{};
  for (std::size_t i = 0; i < 4; ++i) {
    const bool negative = rest[i] >> 127 != 0;
    parts[i] = {negative ? -rest[i] : rest[i], negative};
  }
  return parts;
}

}  // namespace zkp::prover::curve::inline ZKP_CURVE
