#pragma once

#include "base/secret.h"
#include "prover/tools/trusted_setup/groth16/key_contributions.h"

// What a contribution does to the small parts of a key, in a .zkey or in bellman's format.
namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

struct Delta {
  G1Affine g1;
  G2Affine g2;
};

// Reads both points, and advances `bytes` past them. REQUIRES: `bytes` has room for them.
base::Result<Delta> take_delta(const circom::Container& file, base::ByteView& bytes);
base::Result<Delta> read_delta(const systems::groth16::ZkeyLayout& layout);
// Fails with failed_precondition if delta does not match the last contribution.
base::Status check_delta(const Delta& delta, const KeyContributions& past);

struct DeltaChange {
  KeyContribution contribution;
  Delta after;
  base::Secret<math::Fr> inverse;  // The inverse of the secret, by which C and H are multiplied.
};

// Draws a secret from `generator`, and multiplies delta by it. Fails with failed_precondition if
// delta does not match the last contribution. REQUIRES: delta's points are in their groups.
base::Result<DeltaChange> change_delta(const Delta& delta, const KeyContributions& past,
                                       math::ChaCha& generator, const ContributionInfo& parameters);

// Returns section 2 of the key, with another delta.
base::Bytes header_with(const systems::groth16::ZkeyLayout& layout, const Delta& delta);
// Returns section 10 of the key, with more contributions.
base::Bytes contributions_with(const systems::groth16::ZkeyLayout& layout,
                               std::span<const KeyContribution> added);

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
