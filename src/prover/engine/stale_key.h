#pragma once

#include <filesystem>
#include <optional>

#include "prover/engine/systems.h"

// A repaired circuit often keeps its number of wires. Its old key then still makes valid proofs, so
// tests pass while the vulnerable key ships. These functions notice that.
namespace zkp::prover::engine {

// Returns the path of the .r1cs that circom has written with this witness program, if it exists. It
// has the program's name, and is beside the program or beside the folder NAME_js that contains it.
std::optional<std::filesystem::path> find_r1cs_of(const std::filesystem::path& program);

// Fails with conflict and the reason `mismatch` if the key was made for other constraints, and with
// cancelled. A file that cannot be read shows nothing. Errors call the constraints `name`.
base::Status refuse_stale_key(base::ByteView zkey, base::ByteView r1cs, const std::string& name,
                              const Job& job);
base::Status refuse_stale_key(base::ByteView zkey, const std::filesystem::path& r1cs,
                              const Job& job);

}  // namespace zkp::prover::engine
