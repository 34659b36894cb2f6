#pragma once

#include "bindings/c/handles.h"

// The rules of zkp.h for the timing of a call. Each pointer may be null.
namespace zkp::bindings {

// Returns the timing that the job names, or else the safer one of the key and the program.
std::optional<prover::Timing> named_timing(const zkp_key* key, const zkp_program* program,
                                           const zkp_job* job);

// Returns `context` with the named timing.
prover::Job with_timing_of(const zkp_key* key, const zkp_program* program, const zkp_job* job,
                           prover::Job context);

// Call this after a program has been used. If the call was uniform and the program's time can depend
// on its inputs all the same, this tells `job`, unless another job was told.
void warn_if_time_varies(const zkp_program& program, const zkp_job* job,
                         const prover::Job& context);

// Tells `job` if the key has a cache that its proofs will not use unless they name another timing.
void warn_if_cache_is_unused(const zkp_key& key, const zkp_job* job, const prover::Job& context);

}  // namespace zkp::bindings
