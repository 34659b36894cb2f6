#pragma once

#include <new>
#include <optional>
#include <stdexcept>
#include <string>

#include "prover/job.h"
#include "prover/systems/flaws.h"

// The boundary between the engine and the host: the application that has loaded the library. All
// bindings share it. No exception may cross it, and no main() of ours has set anything up. The
// functions are thread-safe.
namespace zkp::bindings {

// Calls `work`, which returns a Status, and turns exceptions into errors. The messages are short
// enough to need no allocation.
template <class Work>
base::Status without_exceptions(const Work& work) {
  try {
    return work();
  } catch (const std::bad_alloc&) {
    return base::Error{base::ErrorCode::resource_exhausted, "out of memory"};
  } catch (const std::length_error&) {  // A container is too large (2 GiB in WebAssembly).
    return base::Error{base::ErrorCode::resource_exhausted, "out of memory"};
  } catch (const std::runtime_error&) {  // oneTBB could not start a thread.
    return base::Error{base::ErrorCode::resource_exhausted, "out of threads"};
  } catch (const std::exception&) {  // The exception's text could quote a secret input.
    return base::Error{base::ErrorCode::internal, "internal error"};
  }
}

// Returns invalid_argument if the pointer is null.
base::Status require(const void* pointer, const char* name);

// Returns the timing that the variable ZKP_TIMING had at the first call, unless that was empty.
// Fails with invalid_argument for an unknown name.
base::Result<std::optional<prover::Timing>> timing_of_environment();

// Returns whether ZKP_REDUCE_INPUTS was true, 1, yes or on, in any case, at the first call.
bool environment_reduces_inputs();

// Fails like systems::check_safe_for(), unless the environment allows an insecure setup.
base::Status check_key_for(prover::systems::KeyUse use, const prover::systems::Flaws& flaws);

// Fails unless each public signal has its one decimal text, or is an integer. The error names
// `lenient_function`, which accepts the other spellings.
base::Status check_spelling(std::string_view public_json, std::string_view lenient_function);

// Returns a job with the kernels for this CPU, the system's random number generator, and the timing
// of the environment. Fails with invalid_argument if the variable ZKP_KERNELS or ZKP_TIMING is
// wrong, or unavailable without a generator.
base::Result<prover::Job> default_job();

// Returns the error's message and its details, one on each line.
std::string text_of(const base::Error& error);

}  // namespace zkp::bindings
