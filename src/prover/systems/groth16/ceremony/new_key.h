#pragma once

#include "base/bytes.h"
#include "base/result.h"
#include "prover/systems/groth16/keys.h"
#include "prover/systems/groth16/prove.h"

// Writes the first .zkey of a circuit.
namespace zkp::prover::groth16 {

base::Bytes write_zkey(const ProvingKey& key);
// The size of the file of a key with these sizes and no contributions.
std::uint64_t zkey_bytes(const KeySizes& sizes);
// Section 10 of a key without contributions: a circuit hash (BLAKE2b-512) and a count of 0. Assign
// the result to key.contributions.
// For development keys, which belong to no ceremony. The hash covers the points of H as they are in
// the file. write_zkey() calls this if key.contributions is empty.
base::Bytes initial_contributions(const ProvingKey& key);
// For a key made by setup_from_ptau() from this `ptau`. The hash equals that of snarkjs, so
// `snarkjs zkey verify` accepts this key and its successors.
// failed_precondition if the key already has a contribution.
base::Result<base::Bytes> initial_contributions(const ProvingKey& key, base::ByteView ptau);

}  // namespace zkp::prover::groth16
