#pragma once

#include "prover/engine/one_shot/user_cache.h"
#include "prover/systems/proof_system.h"

namespace zkp::prover::engine {

// Looks for the circuit's witness program or .r1cs in the folder of its key, and where circom puts
// them, and returns the ranges that it shows, or null. Reading an .r1cs takes longer than one proof
// gains, so that is done only with a cache. A wrong file can make a proof slower, but not wrong.
std::shared_ptr<const WireRanges> ranges_beside_key(const std::filesystem::path& key_path,
                                                    const systems::LoadedKey& key,
                                                    const std::optional<UserCache>& cache,
                                                    const Job& job);

}  // namespace zkp::prover::engine
