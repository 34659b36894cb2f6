#include "apps/zkp/shared/timing.h"

#include "cli/output/voice.h"

namespace zkp::apps {

base::Status make_uniform_or_warn(const prover::engine::WitnessProgram& program,
                                  const std::string& path, const std::stop_token& stop) {
  base::Status status = program.make_uniform(stop);
  if (status.ok() || status.error().code == base::ErrorCode::cancelled) return status;
  cli::say_warning("zkp: ", path + ": " + status.error().message);
  return {};
}

}  // namespace zkp::apps
