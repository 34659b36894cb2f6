#include "cli/program/timing_setting.h"

#include "cli/program/program.h"

namespace zkp::cli {

// The callback checks the name itself, so that a misspelt variable is an error too.
void add_timing_setting(CLI::App& app, statement::Timing& timing) {
  const auto choose = [&timing](const std::string& name) {
    const auto named = statement::timing_named(name);
    if (!named.ok()) throw CLI::ValidationError("--timing or ZKP_TIMING", named.error().message);
    timing = *named;
  };
  app.add_option_function<std::string>("--timing", choose,
                                       "What built-in circuits and others with the timing default "
                                       "get: default, fastest or uniform")
      ->envname(environment_name("timing"));
}

}  // namespace zkp::cli
