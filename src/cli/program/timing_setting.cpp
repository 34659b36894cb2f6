#include "cli/program/timing_setting.h"

#include <cstdlib>

namespace zkp::cli {
namespace {

constexpr const char* kTimingVariable = "ZKP_TIMING";

}  // namespace

// The callback checks the name itself, so that a misspelt variable is an error too.
CLI::Option* add_timing_option(CLI::App& command, statement::Timing& timing,
                               const std::string& description) {
  const auto choose = [&timing](const std::string& name) {
    const auto named = statement::timing_named(name);
    if (!named.ok()) throw CLI::ValidationError("--timing or ZKP_TIMING", named.error().message);
    timing = *named;
  };
  return command.add_option_function<std::string>("--timing", choose, description)
      ->envname(kTimingVariable);
}

void add_timing_setting(CLI::App& app, statement::Timing& timing) {
  add_timing_option(
      app, timing,
      "What built-in circuits and others with the timing default get: default, fastest or uniform");
}

base::Result<statement::Timing> timing_of_environment(statement::Timing if_unset) {
  const char* const name = std::getenv(kTimingVariable);
  if (name == nullptr || *name == '\0') return if_unset;
  auto timing = statement::timing_named(name);
  if (timing.ok()) return timing;
  return base::Error{timing.error().code, "ZKP_TIMING: " + timing.error().message};
}

}  // namespace zkp::cli
