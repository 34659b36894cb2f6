#pragma once

#include "prover/engine/one_shot/user_cache.h"
#include "prover/systems/proof_system.h"

namespace zkp::prover::engine {

// Returns a few files that may be the circuit's witness program or .r1cs, the most likely first. They
// are in the folder of its key, or where circom puts them.
std::vector<std::filesystem::path> files_beside_key(const std::filesystem::path& key_path);

// Returns the ranges that the first suitable file shows, or null. Reading an .r1cs takes longer than
// one proof gains, so that is done only if a cache can keep the result. A wrong file can make a proof
// slower, but not wrong.
std::shared_ptr<const WireRanges> ranges_of_files(std::span<const std::filesystem::path> files,
                                                  const systems::LoadedKey& key,
                                                  const std::optional<UserCache>& cache,
                                                  const Job& job);

}  // namespace zkp::prover::engine
