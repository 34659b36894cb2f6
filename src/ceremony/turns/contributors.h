#pragma once

#include "ceremony/turns/turns.h"
#include "prover/tools/trusted_setup/groth16/delta.h"
#include "prover/tools/trusted_setup/powers_contributions.h"

// The contributor's side of a turn, and the messages of both sides. Numbers are little-endian, and
// points and contributions have the encoding of their file.
//   phase   head of the challenge                        proof of the response
//   key     delta in G1 and in G2, section 10            the new delta in G2, the contribution
//   powers  the power (u32), the last challenge's hash   the proofs of knowledge, uncompressed
namespace zkp::ceremony::turns::inline ZKP_CURVE {

inline constexpr std::size_t kKeyProofBytes = sizeof(G2Affine) + kUnnamedContributionBytes;

// These implement Turns::begin(). The page for contributors needs nothing else of this folder.
base::Result<std::unique_ptr<Contributor>> begin_key_contribution(
    const ContributorOptions& options);
base::Result<std::unique_ptr<Contributor>> begin_powers_contribution(
    const ContributorOptions& options);

// Appends pieces of whole points that together have `size_bytes`.
inline void append_pieces(std::vector<ByteRange>& pieces, std::uint64_t size_bytes,
                          std::size_t piece_bytes) {
  for (std::uint64_t left = size_bytes; left > 0; left -= pieces.back().size) {
    const std::uint64_t offset = pieces.empty() ? 0 : pieces.back().offset + pieces.back().size;
    pieces.push_back({offset, std::min<std::uint64_t>(left, piece_bytes)});
  }
}

inline base::Error wrong_challenge(std::string_view text) {
  return fault_in(base::Subject::challenge, base::Reason::mismatch, text,
                  base::ErrorCode::failed_precondition);
}

}  // namespace zkp::ceremony::turns::inline ZKP_CURVE
