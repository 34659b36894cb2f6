#pragma once

#include <memory>
#include <new>
#include <stdexcept>
#include <string>

#include "bindings/key_cache.h"
#include "files/held_file.h"
#include "prover/engine/prove.h"
#include "prover/safety/flaws.h"

// What the bindings share. They are guests in another program: no exception leaves them, and they
// rely on nothing that a main() of ours would have set up. Any thread.
namespace zkp::bindings {

// Calls `work`, which returns a Status, and turns exceptions into errors. Their messages are so
// short that they need no allocation.
template <class Work>
base::Status without_exceptions(const Work& work) {
  try {
    return work();
  } catch (const std::bad_alloc&) {
    return base::Error{base::ErrorCode::resource_exhausted, "out of memory"};
  } catch (const std::length_error&) {  // more than a container can have, in WebAssembly 2 GiB
    return base::Error{base::ErrorCode::resource_exhausted, "out of memory"};
  } catch (const std::runtime_error&) {  // of tbb, if it cannot start a thread
    return base::Error{base::ErrorCode::resource_exhausted, "out of threads"};
  } catch (const std::exception&) {  // its text could quote an input
    return base::Error{base::ErrorCode::internal, "internal error"};
  }
}

// invalid_argument if the pointer is null.
base::Status require(const void* pointer, const char* name);

// With the kernels for this CPU and the system's random numbers. invalid_argument for a wrong
// ZKP_KERNELS; unavailable without random numbers.
base::Result<prover::engine::Options> default_options();

// A key, its bytes, its cache and its flaws.
struct HeldKey {
  static base::Result<HeldKey> load(files::HeldFile file, unsigned threads = 0);
  // With the cache beside the file: see KeyCache::use_beside(). Errors name the file.
  static base::Result<HeldKey> open(const char* path, const prover::engine::Options& options);

  files::HeldFile file;
  std::unique_ptr<const prover::LoadedKey> key;
  std::unique_ptr<KeyCache> cache;
  prover::safety::Flaws flaws;
};

// The message and the details, in one text.
std::string text_of(const base::Error& error);

}  // namespace zkp::bindings
