#include "prover/curve/endomorphism.h"

#include <algorithm>

#include "prover/curve/frobenius.h"

// This file implements the splitting of scalars in curve/endomorphism.h for BN254.
namespace zkp::prover::curve::inline ZKP_CURVE {
namespace {

// The lattice of all (a, b) with a + b * lambda = 0 mod r has the reduced basis (kShort, -kLong)
// and (kLong + kShort, kShort), by the extended Euclidean algorithm for r and lambda.
constexpr field::Wide kLong = field::Wide{0x6f4d8248eeb859fc} << 64 | 0x8211bbeb7d4f1128;
constexpr field::Wide kShort = 0x89d3256894d213e3;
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
[[gnu::always_inline]] inline field::Uint256 upper_half(const field::Uint256& a,
                                                        const field::Uint256& b) {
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

// Takes an integer in two's complement. It has no branch, which would often be mispredicted.
HalfScalar to_half_scalar(field::Wide value) {
  const field::Wide sign = field::Wide{0} - (value >> 127);
  return {(value ^ sign) - sign, sign != 0};
}

}  // namespace

// Subtracts a nearby lattice vector from (scalar, 0), which leaves a short difference. Its low 128
// bits are enough. Each factor is at most 0.69 from its exact value, and 0.69 (kLong + 2 kShort) is
// less than 2^127.
HalfScalars split(const field::Uint256& scalar) {
  const field::Wide first = low_bits(upper_half(scalar, kShortOverR));
  const field::Wide second = low_bits(upper_half(scalar, kLongOverR));
  return {to_half_scalar(low_bits(scalar) - first * kShort - second * (kLong + kShort)),
          to_half_scalar(first * kLong - second * kShort)};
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
  std::ranges::transform(rest, parts.begin(), to_half_scalar);
  return parts;
}

}  // namespace zkp::prover::curve::inline ZKP_CURVE
