#include "apps/zkp/timing.h"

#include "cli/output/voice.h"

namespace zkp::apps {

// The callback checks the name itself, so that a misspelt variable is an error too.
CLI::Option* add_timing_option(CLI::App& command, Timing& timing, const std::string& description) {
  const auto choose = [&timing](const std::string& name) {
    const auto named = statement::timing_named(name);
    if (!named.ok()) throw CLI::ValidationError("--timing or ZKP_TIMING", named.error().message);
    timing = *named;
  };
  return command.add_option_function<std::string>("--timing", choose, description)
      ->envname("ZKP_TIMING");
}

base::Status make_uniform_or_warn(const prover::engine::WitnessProgram& program,
                                  const std::string& path, const std::stop_token& stop) {
  base::Status status = program.make_uniform(stop);
  if (status.ok() || status.error().code == base::ErrorCode::cancelled) return status;
  cli::say_warning("zkp: ", path + ": " + status.error().message);
  return {};
}

}  // namespace zkp::apps
