#pragma once

#include <stop_token>

#include "prover/circom/formats/generic/container.h"
#include "prover/math/random/chacha.h"
#include "prover/tools/contribution.h"

// The encoding of a contribution's parameters, and the generator that its secrets are drawn from.
namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

// The encoding of no name and no beacon has this size.
inline constexpr std::size_t kEmptyParametersBytes = 8;

// Reads type (u32), size (u32) and `size` bytes of parameters, and advances `bytes` past them.
// `who` names the contribution in errors: "section 10: contribution 2".
base::Result<ContributionInfo> take_parameters(const circom::Container& file, base::ByteView& bytes,
                                               std::string_view who);
// Appends the same encoding. REQUIRES: check_parameters(parameters) succeeds.
void append_parameters(base::Bytes& out, const ContributionInfo& parameters);

// These return the generator of a contribution's secrets, seeded from a beacon or at random.
inline base::Result<math::ChaCha> generator_of(const Beacon& beacon, const std::stop_token& stop,
                                               const Progress& progress = {}) {
  ZKP_TRY(const Seed seed, seed_of(beacon, stop, progress));
  return math::ChaCha(seed.reveal());
}
inline math::ChaCha generator_of(base::Random& random, std::string_view entropy) {
  return math::ChaCha(seed_of(random, entropy).reveal());
}

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
