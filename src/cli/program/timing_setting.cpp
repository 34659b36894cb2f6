#include "cli/program/timing_setting.h"

namespace zkp::cli {

// The callback checks the name itself, so that a misspelt variable is an error too.
CLI::Option* add_timing_option(CLI::App& command, statement::Timing& timing,
                               const std::string& description) {
  const auto choose = [&timing](const std::string& name) {
    const auto named = statement::timing_named(name);
    if (!named.ok()) throw CLI::ValidationError("--timing or ZKP_TIMING", named.error().message);
    timing = *named;
  };
  return command.add_option_function<std::string>("--timing", choose, description)
      ->envname("ZKP_TIMING");
}

void add_timing_setting(CLI::App& app, statement::Timing& timing) {
  add_timing_option(app, timing, "The timing of built-in circuits: uniform (default) or fastest");
}

bool demands_uniform(const CLI::Option& option) {
  return !option.empty() && option.as<std::string>() == name_of(statement::Timing::uniform);
}

}  // namespace zkp::cli
