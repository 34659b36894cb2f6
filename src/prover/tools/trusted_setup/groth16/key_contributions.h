#pragma once

#include <vector>

#include "prover/math/pairing/pairing.h"
#include "prover/systems/groth16/formats/zkey_layout.h"
#include "prover/tools/trusted_setup/parameters.h"
#include "prover/tools/trusted_setup/transcript.h"

// The contributions to phase 2 of a ceremony, which are in section 10 of a .zkey.
namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

using math::G1Affine;
using math::G2Affine;
using math::Multiplication;
using math::same_ratio;

// One contribution. It multiplied delta by a secret x, and proves knowledge of x with the points s,
// x s, and x times a point that is derived from the transcript.
struct KeyContribution {
  G1Affine delta_after;
  Multiplication<G1Affine> proof_g1;  // s, x s
  G2Affine proof_g2;                  // x hash_to_g2(transcript)
  TranscriptHash transcript{};        // The hash of all previous contributions, s and x s.
  ContributionInfo parameters;
};

struct KeyContributions {
  TranscriptHash circuit_hash{};
  std::vector<KeyContribution> list;
  // Whether the circuit hash has the encoding of snarkjs before 0.7. Only verify_key() sets this.
  bool is_before_snarkjs_0_7 = false;
};

// Returns the error for a key that must not be used, whose code is failed_precondition.
base::Error invalid_key(std::string_view message);

inline constexpr std::size_t kUnnamedContributionBytes =
    3 * sizeof(G1Affine) + sizeof(G2Affine) + sizeof(TranscriptHash) + kEmptyParametersBytes;

// Checks the curve and subgroup of each point, but not the proofs of knowledge.
base::Result<KeyContributions> read_key_contributions(const systems::groth16::ZkeyLayout& layout);
// Reads the bytes of section 10, with any checks of the points.
base::Result<KeyContributions> read_key_contributions(const circom::Container& file,
                                                      base::ByteView section,
                                                      circom::PointChecks checks);
// Reads one contribution, and advances `bytes` past it. `who` names it in errors.
base::Result<KeyContribution> take_key_contribution(const circom::Container& file,
                                                    base::ByteView& bytes,
                                                    circom::PointChecks checks,
                                                    const std::string& who);

template <class Point>
void append_point(base::Bytes& out, const Point& point) {
  const base::ByteView bytes = circom::bytes_of(std::span(&point, 1));
  out.insert(out.end(), bytes.begin(), bytes.end());
}
void append_key_contribution(base::Bytes& out, const KeyContribution& contribution);

// Computes the transcript hashes along a chain of contributions.
class KeyTranscript {
 public:
  explicit KeyTranscript(const TranscriptHash& circuit_hash) { past_.add(circuit_hash); }
  explicit KeyTranscript(const KeyContributions& past) : KeyTranscript(past.circuit_hash) {
    for (const KeyContribution& contribution : past.list) add(contribution);
  }

  // Returns the transcript hash of the next contribution, whose proof is `proof_g1`.
  [[nodiscard]] TranscriptHash next(const Multiplication<G1Affine>& proof_g1) const;
  void add(const KeyContribution& contribution);

 private:
  Transcript past_;
};

// Derives a point from a transcript hash. Nobody knows its discrete logarithm.
inline G2Affine hash_to_g2(const TranscriptHash& hash) { return math::ChaCha(hash).draw_g2(); }

// Contributors publish this hash, so that everybody can check that
// their contribution is in the key.
TranscriptHash hash_of(const KeyContribution& contribution);

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
