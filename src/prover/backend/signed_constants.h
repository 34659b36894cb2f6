#pragma once

#include "prover/backend/fq2_lanes.h"

// This header computes the constants of signed_limbs.h, and says whether Fq fits that form.
namespace zkp::prover::backend::inline ZKP_CURVE {
namespace {

constexpr double kRadix = 0x1p51;
constexpr std::uint64_t kDigitMask = (std::uint64_t{1} << 51) - 1;
constexpr std::size_t kTop = kLimbs - 1;

struct SignedConstant {  // An integer in limbs of 51 bits. All but the top one are within ±2^50.
  double limb[kLimbs];
};

// Returns sign * value.
constexpr SignedConstant signed_constant(const Constant& value, double sign = 1) {
  SignedConstant result{};
  double carry = 0;
  for (std::size_t i = 0; i < kLimbs; ++i) {
    const std::uint64_t bits = value.limb[i] << i | (i > 0 ? value.limb[i - 1] >> (52 - i) : 0);
    const double digit = static_cast<double>(bits & kDigitMask) + carry;
    carry = i < kTop && digit > kRadix / 2 ? 1 : 0;
    result.limb[i] = sign * (digit - carry * kRadix);
  }
  return result;
}

constexpr SignedConstant kSignedP = signed_constant(Fq::kValue);
// The value -p^-1 mod 2^51.
constexpr double kSignedInverse = signed_constant({{Fq::kInverse}}).limb[0];

// Returns 2^(51 (i - 4)) mod p, within ±p / 2. A reduction multiplies limb i of a product by it.
constexpr SignedConstant fold_factor(std::size_t i) {
  Constant power = Fq::power_of_two(kTop - i);
  for (; i < kTop; ++i) power = Fq::divided_by_limb(power);
  const Constant rest = minus(Fq::kValue, power);
  return less(power, rest) ? signed_constant(power) : signed_constant(rest, -1);
}

// The sums in signed_columns.h have little room, and what they need depends on the limbs of p and
// of the constants above. These limits, in units of 2^50, are those of BN254, rounded up. test/bounds
// proves that they leave enough room.
constexpr bool kFitsSignedLimbs = [] {
  constexpr double kMaxOfP[kLimbs] = {0.137, 0.544, 0.495, 0.021, 0.7562};
  constexpr double kMaxOfFolds[kLimbs] = {1.723, 1.751, 2.455, 1.376, 0.7551};
  const auto size = [](double limb) { return (limb < 0 ? -limb : limb) * 0x1p-50; };
  bool fits = size(kSignedP.limb[kTop]) > 0.756 && size(kSignedInverse) <= 0.508;
  for (std::size_t j = 0; j < kLimbs; ++j) {
    double folds = 0;
    for (std::size_t i = 0; i < kTop; ++i) folds += size(fold_factor(i).limb[j]);
    fits = fits && size(kSignedP.limb[j]) <= kMaxOfP[j] && folds <= kMaxOfFolds[j];
  }
  return fits;
}();

}  // namespace
}  // namespace zkp::prover::backend::inline ZKP_CURVE
