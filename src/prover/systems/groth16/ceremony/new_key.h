#pragma once

#include "base/bytes.h"
#include "base/result.h"
#include "prover/systems/groth16/keys.h"
#include "prover/systems/groth16/prove.h"

// Writes a key that is in memory.
namespace zkp::prover::groth16::inline ZKP_CURVE {

base::Bytes write_zkey(const ProvingKey& key);
// Returns section 2 of the key's file.
base::Bytes zkey_header(const ProvingKeyHeader& key);
// Returns the size of the file of a key with these sizes and no contributions.
std::uint64_t zkey_bytes(const KeySizes& sizes);
// Returns section 10 for a development key, which belongs to no ceremony: a circuit hash and a
// count of 0. The hash covers the points of H as they are in the file. write_zkey() calls this
// function if key.contributions is empty.
base::Bytes initial_contributions(const ProvingKey& key);

}  // namespace zkp::prover::groth16::inline ZKP_CURVE
