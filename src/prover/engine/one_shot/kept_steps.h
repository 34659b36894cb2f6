#pragma once

#include "prover/engine/one_shot/user_cache.h"
#include "prover/engine/witness_program.h"

namespace zkp::prover::engine {

// Works like read_program(), but takes the steps of a witness graph from the user's cache if it has
// them, and otherwise stores them there.
base::Result<std::unique_ptr<const WitnessProgram>> read_program_once(
    base::ByteView file, WitnessProgram::Options options, const std::optional<UserCache>& cache);

// Works like WitnessProgram::make_uniform(), but takes the steps from the user's cache if it has
// them, and otherwise stores them there. That includes a failure to make them. REQUIRES: `program` was read from `wasm`.
base::Status make_uniform_once(const WitnessProgram& program, base::ByteView wasm,
                               const std::optional<UserCache>& cache, const std::stop_token& stop);

}  // namespace zkp::prover::engine
