#include "base/os/forks.h"

#if !defined(_WIN32)
#include <pthread.h>
#endif

namespace zkp::base {
namespace {

// Only a new child writes this, while it has one thread.
unsigned forks_so_far = 0;
std::mutex fork_mutex;

#if !defined(__wasm__) && !defined(_WIN32)
[[gnu::constructor]] void count_forks() {
  ::pthread_atfork([] { fork_mutex.lock(); }, [] { fork_mutex.unlock(); },
                   [] {
                     ++forks_so_far;
                     fork_mutex.unlock();
                   });
}
#endif

}  // namespace

unsigned fork_depth() { return forks_so_far; }

std::unique_lock<std::mutex> delay_forks() { return std::unique_lock(fork_mutex); }

}  // namespace zkp::base
