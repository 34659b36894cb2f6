#include "prover/math/points/sign_columns.h"

#include "base/secret.h"
#include "prover/math/points/endomorphism.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

constexpr Fr kOneHalf = -Fr::from_standard(divided_by(Fr::kModulus, 2));
constexpr Fr kQModuloR = [] {
  const Fr x = Fr::from_u64(curve_constants::kParameter);
  return curve_constants::kFamily == curves::Family::bn ? Fr::from_u64(6) * x * x : -x;
}();

// Returns part + 2^(bits - 1). If each bit b of that stands for the digit 2 b - 1, these digits
// have the value 2 part + 1. REQUIRES: the magnitude is less than 2^(bits - 1).
Wide signs_of(const HalfScalar& part, std::size_t bits) {
  const std::uint64_t word = opaque(0 - std::uint64_t{part.negative});
  const Wide mask = Wide{word} << 64 | word;
  return (part.magnitude ^ mask) - mask + (Wide{1} << (bits - 1));
}

}  // namespace

// The digits ±1 can only express odd parts. So this subtracts the factor whose parts are all 1, and
// splits half of the difference.
template <class Params>
SignColumns<Params> SignColumns<Params>::of(const Fr& factor) {
  constexpr Fr kOnes = (Fr::one() + kLambda) * (kIsG1 ? Fr::one() : Fr::one() + kQModuloR);
  constexpr std::size_t kBits = kCount * kDoublings;
  const base::Secret<Fr> half((factor - kOnes) * kOneHalf);
  std::array<Wide, 4 / kDoublings> rows;
  if constexpr (kIsG1) {
    const base::Secret parts(split(half.reveal()));
    rows = {signs_of(parts.reveal().first, kBits), signs_of(parts.reveal().second, kBits)};
  } else {
    const base::Secret parts(split_in_four(half.reveal()));
    for (std::size_t j = 0; j < rows.size(); ++j) rows[j] = signs_of(parts.reveal()[j], kBits);
  }
  SignColumns columns;
  for (std::uint8_t& code : columns.codes) {
    std::uint64_t plus = 0;
    for (std::size_t j = 0; j < rows.size(); ++j) {
      plus |= static_cast<std::uint64_t>(rows[j]) % (1U << kDoublings) << j * kDoublings;
      rows[j] >>= kDoublings;
    }
    // A column with -B3 is the negative of the entry with the opposite signs.
    const std::uint64_t negative = opaque(plus / kSignEntries - 1);
    code = static_cast<std::uint8_t>((plus % kSignEntries ^ negative) % (2 * kSignEntries));
  }
  return columns;
}

template struct SignColumns<G1Params>;
template struct SignColumns<G2Params>;

}  // namespace zkp::prover::math::inline ZKP_CURVE
