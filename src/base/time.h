#pragma once

#include <chrono>
#include <string>

#include "base/result.h"

// Defines the time types of the network, their text form, and a clock that tests can replace.
namespace zkp::base {

using namespace std::chrono_literals;  // NOLINT: for durations such as 500ms

using Duration = std::chrono::milliseconds;
// A Time counts the milliseconds since 1970-01-01T00:00:00Z.
using Time = std::chrono::sys_time<Duration>;

inline std::int64_t to_unix_ms(Time time) { return time.time_since_epoch().count(); }
inline Time from_unix_ms(std::int64_t ms) { return Time(Duration(ms)); }

// Formats the time as RFC 3339 in UTC with milliseconds, such as 2026-11-23T20:21:20.123Z.
// text/rfc3339.h parses times.
std::string to_rfc3339(Time time);

// Functions take a Clock, so that a simulation can control the time. Clocks are thread-safe.
class Clock {
 public:
  virtual ~Clock() = default;
  [[nodiscard]] virtual Time now() const = 0;
};

class SystemClock final : public Clock {
 public:
  [[nodiscard]] Time now() const override;
};

}  // namespace zkp::base
