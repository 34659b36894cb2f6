#include "bindings/host_boundary.h"

#include <fmt/format.h>

#include "base/os/process.h"
#include "base/os/system_random.h"
#include "statement/canonical_signals.h"

namespace zkp::bindings {

base::Status require(const void* pointer, const char* name) {
  if (pointer != nullptr) return {};
  return base::Error{base::ErrorCode::invalid_argument, fmt::format("{} is null", name)}.with(
      base::Reason::wrong_arguments);
}

base::Result<std::optional<prover::Timing>> timing_of_environment() {
  // The variable is read once, because getenv() is not safe while another thread sets any variable.
  static const std::string& name = *new std::string(base::environment_variable("ZKP_TIMING"));
  if (name.empty()) return {std::nullopt};
  const auto timing = statement::timing_named(name);
  if (timing.ok()) return {*timing};
  return base::Error{base::ErrorCode::invalid_argument, "ZKP_TIMING: " + timing.error().message}
      .with(base::Reason::wrong_arguments);
}

bool environment_reduces_inputs() {
  static const bool is_on = base::is_switched_on("ZKP_REDUCE_INPUTS");
  return is_on;
}

base::Status check_key_for(prover::systems::KeyUse use, const prover::systems::Flaws& flaws) {
  const base::Status safe = prover::systems::check_safe_for(use, flaws);
  if (safe.ok()) return {};
  static const bool is_allowed = base::is_switched_on("ZKP_ALLOW_INSECURE_SETUP");
  if (is_allowed) return {};
  return safe.error().with(base::Reason::unsafe_key, base::Subject::verification_key);
}

base::Status check_spelling(std::string_view public_json, std::string_view lenient_function) {
  const auto canonical =
      statement::check_canonical_signals(public_json, statement::Integers::accept);
  if (canonical.ok()) return {};
  base::Error error = canonical.error();
  error.message +=
      fmt::format(". For other spellings, use the lenient option, in C {}()", lenient_function);
  return error;
}

base::Result<prover::Job> default_job() {
  // These objects are never destroyed, because the host's threads may outlive its main().
  static const auto& kernels = *new auto(prover::math::choose_kernels());
  static base::Random& random = *new base::SystemRandom;
  if (!kernels.ok()) return base::Error{base::ErrorCode::invalid_argument, kernels.error().message};
  if (!base::SystemRandom::is_available()) {
#if defined(__wasm__)
    constexpr const char* kMessage =
        "the platform gives no random numbers: crypto.getRandomValues() is missing";
#else
    constexpr const char* kMessage = "the system gives no random numbers: allow the call getrandom";
#endif
    return base::Error{base::ErrorCode::unavailable, kMessage};
  }
  ZKP_TRY(const auto timing, timing_of_environment());
  return prover::Job{
      .kernels = **kernels, .random = random, .timing = timing.value_or(prover::Timing::uniform)};
}

std::string text_of(const base::Error& error) {
  return fmt::format("{}", fmt::join(base::lines_of(error), "\n"));
}

}  // namespace zkp::bindings
