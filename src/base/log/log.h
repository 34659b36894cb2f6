#pragma once

#include <concepts>
#include <iosfwd>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "base/result.h"

// Writes the log of a service to standard error, as text or as JSON lines.
namespace zkp::base {

enum class LogLevel { debug, info, warning, error };

Result<LogLevel> parse_log_level(std::string_view text);

struct LogOptions {
  LogLevel level = LogLevel::info;
  bool json = false;      // If set, each line is a JSON object instead of text.
  std::string component;  // Each line shows this name, such as "coordinator-1".
};

// REQUIRES: it is called once, before other threads start.
void start_logging(const LogOptions& options);

// Redirects the log to `stream`, without timestamps, because a simulation has its own clock.
// REQUIRES: no other thread logs, and the stream outlives all logging.
void log_to_stream(std::ostream& stream);

// Says what a line is about, such as {"status", 202}. In a JSON line, each field is a member of the
// object, so that logs can be searched for it. In a text line, the fields follow the message, as in
// status=202. Fields with an empty value are omitted.
struct LogField {
  LogField(const char* field, std::string_view text) : name(field), value(text) {}
  template <class Number>
    requires std::integral<Number> || std::floating_point<Number>
  LogField(const char* field, Number number)
      : name(field), value(fmt::format("{}", number)), is_number(true) {}

  const char* name;
  std::string value;
  bool is_number = false;
};
using LogFields = std::vector<LogField>;

// Writes one line, with control characters escaped. This function is thread-safe.
void log_line(LogLevel level, std::string_view message, const LogFields& fields = {});
bool log_enabled(LogLevel level);

template <class... Args>
void log_debug(fmt::format_string<Args...> format, Args&&... args) {
  if (log_enabled(LogLevel::debug))
    log_line(LogLevel::debug, fmt::format(format, std::forward<Args>(args)...));
}
template <class... Args>
void log_info(fmt::format_string<Args...> format, Args&&... args) {
  if (log_enabled(LogLevel::info))
    log_line(LogLevel::info, fmt::format(format, std::forward<Args>(args)...));
}
template <class... Args>
void log_warning(fmt::format_string<Args...> format, Args&&... args) {
  if (log_enabled(LogLevel::warning))
    log_line(LogLevel::warning, fmt::format(format, std::forward<Args>(args)...));
}
template <class... Args>
void log_error(fmt::format_string<Args...> format, Args&&... args) {
  if (log_enabled(LogLevel::error))
    log_line(LogLevel::error, fmt::format(format, std::forward<Args>(args)...));
}

template <class... Args>
void log_info(const LogFields& fields, fmt::format_string<Args...> format, Args&&... args) {
  if (log_enabled(LogLevel::info))
    log_line(LogLevel::info, fmt::format(format, std::forward<Args>(args)...), fields);
}
template <class... Args>
void log_warning(const LogFields& fields, fmt::format_string<Args...> format, Args&&... args) {
  if (log_enabled(LogLevel::warning))
    log_line(LogLevel::warning, fmt::format(format, std::forward<Args>(args)...), fields);
}

}  // namespace zkp::base
