#pragma once

#include "base/bytes.h"
#include "base/result.h"
#include "prover/systems/groth16/keys.h"
#include "prover/systems/groth16/prove.h"

// Writes a key that is in memory.
namespace zkp::prover::groth16 {

base::Bytes write_zkey(const ProvingKey& key);
// Its section 2.
base::Bytes zkey_header(const ProvingKeyHeader& key);
// The size of the file of a key with these sizes and no contributions.
std::uint64_t zkey_bytes(const KeySizes& sizes);
// Section 10 of a key without contributions: a circuit hash (BLAKE2b-512) and a count of 0. Assign
// the result to key.contributions.
// For development keys, which belong to no ceremony. The hash covers the points of H as they are in
// the file. write_zkey() calls this if key.contributions is empty.
base::Bytes initial_contributions(const ProvingKey& key);

}  // namespace zkp::prover::groth16
