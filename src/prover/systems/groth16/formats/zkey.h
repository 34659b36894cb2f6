#pragma once

#include <optional>

#include "base/bytes.h"
#include "base/result.h"
#include "prover/circom/formats/points.h"
#include "prover/systems/groth16/formats/stored_key.h"
#include "prover/systems/groth16/prove.h"

// Reads and writes a .zkey v1 for Groth16. A malformed file gives invalid_argument.
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// `checks` applies to sections 3 to 9. The points of the header are always checked completely.
base::Result<ProvingKey> read_zkey(base::ByteView file, circom::PointChecks checks);
// REQUIRES: `file` outlives the result.
base::Result<std::unique_ptr<const StoredKey>> open_zkey(base::ByteView file);

// The next four functions read compact keys and keys of arkworks too.
// Checks that the parts have the sizes that they claim. REQUIRES: `file` outlives the result.
base::Result<std::unique_ptr<const StoredKey>> open_stored_key(base::ByteView file);
// The lists of a .zkey remain in the file. Without `checks`, their points are not read.
// REQUIRES: `file` outlives the result.
base::Result<ProvingKeyView> view_zkey(base::ByteView file,
                                       std::optional<circom::PointChecks> checks);
base::Result<VerifyingKey> read_zkey_verifying_key(base::ByteView file);
base::Result<KeySizes> read_zkey_sizes(base::ByteView file);

// If key.contributions is empty, section 10 gets a circuit hash of zeros and no contributions.
// REQUIRES: key.h_basis is odd_coset.
base::Bytes write_zkey(const ProvingKey& key);
// Returns section 2 of the key's file.
base::Bytes zkey_header(const ProvingKeyHeader& key);
// Returns the size of the file of a key with these sizes and no contributions.
std::uint64_t zkey_bytes(const KeySizes& sizes);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
