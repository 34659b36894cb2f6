#include "base/os/forks.h"

#include <pthread.h>

namespace zkp::base {
namespace {

// Only a new child writes this, while it has one thread.
unsigned forks_so_far = 0;

#if !defined(__wasm__)
[[gnu::constructor]] void count_forks() {
  ::pthread_atfork(nullptr, nullptr, [] { ++forks_so_far; });
}
#endif

}  // namespace

unsigned fork_depth() { return forks_so_far; }

}  // namespace zkp::base
