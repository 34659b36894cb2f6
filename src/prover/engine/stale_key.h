#pragma once

#include <filesystem>
#include <optional>

#include "prover/engine/systems.h"

// A repaired circuit often keeps its number of wires. Its old key then still makes valid proofs, so
// tests pass while the vulnerable key ships. These functions notice that.
namespace zkp::prover::engine {

// Returns the path of the .r1cs of a witness program or a key, if it exists. That of NAME.wasm is
// NAME.r1cs beside it or beside its folder NAME_js. It is also that of NAME.zkey, NAME_final.zkey,
// NAME_0001.zkey, hardhat-zkit's NAME.groth16.zkey, and circomkit's NAME/groth16_pkey.zkey.
std::optional<std::filesystem::path> find_r1cs_of(const std::filesystem::path& file);

// Fails with conflict and the reason `mismatch` if the key was made for other constraints, and with
// cancelled. A file that cannot be read shows nothing. Errors call the constraints `name`.
base::Status refuse_stale_key(base::ByteView zkey, base::ByteView r1cs, const std::string& name,
                              const Job& job);
base::Status refuse_stale_key(base::ByteView zkey, const std::filesystem::path& r1cs,
                              const Job& job);

}  // namespace zkp::prover::engine
