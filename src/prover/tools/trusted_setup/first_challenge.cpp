#include "prover/tools/trusted_setup/first_challenge.h"

#include <algorithm>

#include "base/hex.h"
#include "prover/math/curves/curve_constants.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

TranscriptHash first_challenge(std::uint32_t power) {
  using math::curve_constants::kFirstChallenges;
  static_assert(std::size(kFirstChallenges) == kMaxPower);
  ZKP_ASSERT(power >= 1 && power <= kMaxPower);
  TranscriptHash hash{};
  std::ranges::copy(base::from_hex(kFirstChallenges[power - 1]).value(), hash.begin());
  return hash;
}

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
