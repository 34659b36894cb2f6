#include "base/time.h"

#include <algorithm>
#include <cstdio>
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

Result<Time> parse_rfc3339(const std::string& text) {
  using namespace std::chrono;
  int year = 0;
  unsigned month = 0, day = 0;
  int hour = 0, minute = 0, second = 0, millisecond = 0;
  std::sscanf(text.c_str(), "%4d-%2u-%2uT%2d:%2d:%2d.%3dZ", &year, &month, &day, &hour, &minute,
              &second, &millisecond);
  const year_month_day date{std::chrono::year(year), std::chrono::month(month),
                            std::chrono::day(day)};
  if (date.ok()) {
    const Time time = sys_days(date) + hours(hour) + minutes(minute) + seconds(second) +
                      milliseconds(millisecond);
    if (to_rfc3339(time) == text) return time;
  }
  return Error{ErrorCode::invalid_argument, "want a time such as 2026-11-23T20:21:20.123Z"};
}

Time SystemClock::now() const {
  return std::chrono::time_point_cast<Duration>(std::chrono::system_clock::now());
}

}  // namespace zkp::base
