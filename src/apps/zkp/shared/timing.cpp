#include "apps/zkp/shared/timing.h"

#include "base/os/file.h"
#include "cli/output/voice.h"
#include "prover/engine/one_shot/kept_steps.h"

namespace zkp::apps {

base::Status warn_unless_uniform(base::Status made, const std::string& path) {
  if (made.ok() || made.error().code == base::ErrorCode::cancelled) return made;
  cli::say_warning("zkp: ", path + ": " + made.error().message);
  return {};
}

base::Status make_uniform_or_warn(const prover::engine::WitnessProgram& program,
                                  base::ByteView wasm, const std::string& path, Timing timing,
                                  const std::stop_token& stop) {
  namespace engine = prover::engine;
  if (!plan_work(timing).is_uniform) return {};
  ZKP_TRY(const auto cache, engine::UserCache::open());
  base::Status made = engine::make_uniform_once(program, wasm, cache, stop);
  base::MappedFile::evict(wasm);
  return warn_unless_uniform(std::move(made), path);
}

}  // namespace zkp::apps
