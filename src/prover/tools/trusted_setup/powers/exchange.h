#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "prover/tools/trusted_setup/powers_contributions.h"

// The files with which a contributor takes part without the .ptau, in the format of Zcash's and
// the Perpetual Powers of Tau ceremonies:
//   challenge  hash of the last response (64 bytes), the points of sections 2 to 6 uncompressed
//   response   hash of the challenge (64 bytes), the new points compressed, the proofs uncompressed
// Uncompressed is the encoding of transcript.h. Compressed is x alone, with the highest bit set for
// a negative y. In both, the second highest bit means infinity.
// Neither file has a header: its size tells the power. Errors are invalid_argument.
namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE {

inline constexpr std::size_t kHashBytes = sizeof(TranscriptHash);

enum class Form { compressed, uncompressed };

template <class Params>
constexpr std::size_t encoded_bytes(Form form) {
  return sizeof(math::AffinePoint<Params>) / (form == Form::compressed ? 2 : 1);
}

template <class Params>
base::Bytes encode(std::span<const math::AffinePoint<Params>> points, Form form);

// The place of encoded points, for errors such as "response: tauG1[5] ...".
struct Origin {
  base::Subject file;
  std::string_view list;  // The list's name, such as "tauG1".
  std::size_t first = 0;
};

// Checks that each point is in its subgroup, and not infinity, which no power of a secret is. Uses
// the threads of the calling TBB arena. REQUIRES: `bytes` has whole points.
template <class Params>
base::Result<std::vector<math::AffinePoint<Params>>> decode(base::ByteView bytes, Form form,
                                                            const Origin& origin, const Job& job);

// Reads what uncompressed_proofs() has written, and checks the points like decode().
// REQUIRES: bytes.size() is kProofsBytes.
base::Result<KnowledgeProofs> decode_proofs(base::ByteView bytes, const Job& job);

// The parts of a challenge, as views into its bytes.
struct Challenge {
  static base::Result<Challenge> parse(base::ByteView file);

  std::uint32_t power;
  TranscriptHash last_response;
  base::ByteView points;
};
struct ResponseFile {
  // Checks the points of the proofs like decode().
  static base::Result<ResponseFile> parse(base::ByteView file, std::uint32_t power, const Job& job);

  TranscriptHash challenge;
  base::ByteView points;
  KnowledgeProofs proofs;
};

}  // namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE
