#pragma once

#include <chrono>
#include <ctime>

namespace zkp::base {

// Returns the CPU time that a thread has used: this one, or the one whose clock is given.
inline std::chrono::nanoseconds thread_cpu_time(clockid_t clock = CLOCK_THREAD_CPUTIME_ID) {
  timespec time{};
  ::clock_gettime(clock, &time);
  return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

}  // namespace zkp::base
