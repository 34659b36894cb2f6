#include "base/time.h"

#include <algorithm>
#include <ctime>

#include <fmt/chrono.h>
#include <fmt/format.h>

namespace zkp::base {

std::string to_rfc3339(Time time) {
  using namespace std::chrono;
  constexpr Time kFirst = sys_days(0y / 1 / 1), kEnd = sys_days(10000y / 1 / 1);
  time = std::clamp(time, kFirst, kEnd - 1ms);
  const auto full_seconds = floor<seconds>(time);
  // system_clock::to_time_t() counts in nanoseconds, which overflow after the year 2262.
  const std::time_t unix_seconds = full_seconds.time_since_epoch().count();
  return fmt::format("{:%Y-%m-%dT%H:%M:%S}.{:03d}Z", fmt::gmtime(unix_seconds),
                     (time - full_seconds).count());
}

Time SystemClock::now() const {
  return std::chrono::time_point_cast<Duration>(std::chrono::system_clock::now());
}

}  // namespace zkp::base
