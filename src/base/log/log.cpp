#include "base/log/log.h"

#include <algorithm>
#include <memory>

#include <nlohmann/json.hpp>
#include <spdlog/sinks/ostream_sink.h>
#include <spdlog/sinks/stdout_sinks.h>
#include <spdlog/spdlog.h>

#include "base/control_characters.h"

namespace zkp::base {
namespace {

spdlog::level::level_enum to_spdlog(LogLevel level) {
  switch (level) {
    case LogLevel::debug:
      return spdlog::level::debug;
    case LogLevel::info:
      return spdlog::level::info;
    case LogLevel::warning:
      return spdlog::level::warn;
    case LogLevel::error:
      return spdlog::level::err;
  }
  return spdlog::level::err;
}

// Returns the text as a quoted JSON string in ASCII. Invalid UTF-8 is replaced.
std::string json_string(std::string_view text) {
  return nlohmann::json(text).dump(-1, ' ', true, nlohmann::json::error_handler_t::replace);
}

// Values with spaces or special characters are quoted.
std::string text_line(std::string_view message, const LogFields& fields) {
  std::string line(message);
  if (has_control_characters(message)) {
    line = json_string(message);
    line = line.substr(1, line.size() - 2);
  }
  for (const LogField& field : fields) {
    if (field.value.empty()) continue;
    const bool is_plain = std::ranges::all_of(
        field.value, [](char c) { return c > ' ' && c <= '~' && c != '"' && c != '\\'; });
    line += fmt::format(" {}={}", field.name, is_plain ? field.value : json_string(field.value));
  }
  return line;
}

std::string json_members(std::string_view message, const LogFields& fields) {
  std::string members = "\"message\":" + json_string(message);
  for (const LogField& field : fields) {
    if (field.value.empty()) continue;
    members += fmt::format(",\"{}\":{}", field.name,
                           field.is_number ? field.value : json_string(field.value));
  }
  return members;
}

bool json_lines = false;  // The flag is set before other threads start.

}  // namespace

Result<LogLevel> parse_log_level(std::string_view text) {
  if (text == "debug") return LogLevel::debug;
  if (text == "info") return LogLevel::info;
  if (text == "warning") return LogLevel::warning;
  if (text == "error") return LogLevel::error;
  return Error{ErrorCode::invalid_argument,
               fmt::format("log level: want debug, info, warning or error, got '{}'", text)};
}

void start_logging(const LogOptions& options) {
  auto logger = spdlog::stderr_logger_mt(options.component.empty() ? "zkp" : options.component);
  json_lines = options.json;
  if (options.json) {
    logger->set_pattern(R"({"time":"%Y-%m-%dT%H:%M:%S.%eZ","level":"%l","component":"%n",%v})",
                        spdlog::pattern_time_type::utc);
  } else {
    logger->set_pattern("%Y-%m-%dT%H:%M:%S.%eZ %-7l %n: %v", spdlog::pattern_time_type::utc);
  }
  logger->set_level(to_spdlog(options.level));
  logger->flush_on(spdlog::level::debug);
  spdlog::set_default_logger(std::move(logger));
}

bool log_enabled(LogLevel level) { return spdlog::should_log(to_spdlog(level)); }

void log_line(LogLevel level, std::string_view message, const LogFields& fields) {
  const std::string line = json_lines ? json_members(message, fields) : text_line(message, fields);
  spdlog::log(to_spdlog(level), spdlog::string_view_t(line));
}

void log_to_stream(std::ostream& stream) {
  auto logger = std::make_shared<spdlog::logger>(
      "simulation", std::make_shared<spdlog::sinks::ostream_sink_st>(stream));
  logger->set_pattern("%v");
  spdlog::set_default_logger(std::move(logger));
}

}  // namespace zkp::base
