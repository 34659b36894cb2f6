#pragma once

#include "bindings/c/handles.h"

// The rules of zkp.h for the timing of a call. Each pointer may be null.
namespace zkp::bindings {

// Returns `context`, which becomes uniform if the key or the program is. For a uniform call, this
// unrolls the program, and gives its warning to `job`. Fails only with cancelled.
base::Result<prover::Job> with_timing_of(const zkp_key* key, const zkp_program* program,
                                         const zkp_job* job, prover::Job context);

// Returns the timing of the cache that zkp_key_prepare() makes. Fails like timing_of_environment().
base::Result<prover::Timing> timing_of_preparation(const zkp_key* key, const zkp_program* program,
                                                   const zkp_job* job);

}  // namespace zkp::bindings
