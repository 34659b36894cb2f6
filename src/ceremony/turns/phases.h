#pragma once

#include "ceremony/turns/turns.h"
#include "prover/math/points/point.h"
#include "prover/tools/trusted_setup/parameters.h"

// The coordinator's side of a turn in each phase, and what both have in common.
namespace zkp::ceremony::turns::inline ZKP_CURVE {

const Turns& key_turns();
const Turns& powers_turns();

// The name of a contribution adds at most this many bytes to a file.
inline constexpr std::size_t kMaxNameParameterBytes = 2 + 255;

inline ByteRange range_in(base::ByteView file, base::ByteView part) {
  return {static_cast<std::uint64_t>(part.data() - file.data()), part.size()};
}

// Returns the error for an upload that must not be accepted.
base::Error refusal(std::string_view text);

// Checks the list of contributions in a whole file that was uploaded. Both lists are without their
// counts. REQUIRES: `own` has `own_count` contributions.
struct ListOfUpload {
  base::ByteView own, uploaded;
  std::size_t own_count, uploaded_count;
};
base::Status check_continues(const ListOfUpload& lists);

// Refuses a contribution that protects nothing: a beacon, or one whose secret is a small number.
// REQUIRES: the points are in G1, and are not infinity.
base::Status check_secrecy(const ContributionInfo& parameters, const math::G1Affine& before,
                           const math::G1Affine& after);

}  // namespace zkp::ceremony::turns::inline ZKP_CURVE
