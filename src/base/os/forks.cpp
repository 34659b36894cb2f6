#include "base/os/forks.h"

#include <pthread.h>

namespace zkp::base {
namespace {

// Only a new child writes this, while it has one thread.
unsigned forks_so_far = 0;
std::mutex fork_mutex;

#if !defined(__wasm__)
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
