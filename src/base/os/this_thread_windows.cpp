#include <cstdint>

#include "base/os/for_windows.h"
#include "base/os/this_thread.h"

namespace zkp::base {

std::chrono::nanoseconds thread_cpu_time() {
  FILETIME created{}, ended{}, kernel{}, user{};
  ::GetThreadTimes(::GetCurrentThread(), &created, &ended, &kernel, &user);
  const auto time_of = [](FILETIME time) {
    return std::chrono::nanoseconds(100) *
           (std::int64_t{time.dwHighDateTime} << 32 | time.dwLowDateTime);
  };
  return time_of(kernel) + time_of(user);
}

void take_lowest_priority() { ::SetThreadPriority(::GetCurrentThread(), THREAD_PRIORITY_LOWEST); }

}  // namespace zkp::base
