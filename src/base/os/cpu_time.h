#pragma once

#include <chrono>
#include <ctime>

#include "base/os/this_thread.h"

namespace zkp::base {

// Returns the CPU time that the thread with this clock has used. Windows has no such clocks.
inline std::chrono::nanoseconds thread_cpu_time(clockid_t clock) {
  timespec time{};
  ::clock_gettime(clock, &time);
  return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

}  // namespace zkp::base
