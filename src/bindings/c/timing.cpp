// Implements the functions of zkp.h for the timing.
#include "bindings/c/timing.h"

namespace zkp::bindings {

std::optional<prover::Timing> named_timing(const zkp_key* key, const zkp_program* program,
                                           const zkp_job* job) {
  if (job != nullptr && job->timing) return job->timing;
  static_assert(prover::Timing::uniform > prover::Timing::fastest, "the safer one must win");
  return std::max(key != nullptr ? key->timing.load() : std::nullopt,
                  program != nullptr ? program->timing.load() : std::nullopt);
}

prover::Job with_timing_of(const zkp_key* key, const zkp_program* program, const zkp_job* job,
                           prover::Job context) {
  context.timing = named_timing(key, program, job).value_or(context.timing);
  return context;
}

void warn_if_time_varies(const zkp_program& program, const zkp_job* job,
                         const prover::Job& context) {
  const bool is_heard = job != nullptr && job->warning != nullptr;
  if (!is_heard || program.has_warned || !prover::plan_work(context.timing).is_uniform) return;
  const base::Status uniform = program.program->make_uniform(context.stop);
  if (uniform.ok() || uniform.error().code != base::ErrorCode::failed_precondition) return;
  if (!program.has_warned.exchange(true)) warn(job, uniform.error().message);
}

void warn_if_cache_is_unused(const zkp_key& key, const zkp_job* job, const prover::Job& context) {
  const auto in_use = key.held.cache->in_use();
  if (!in_use.ok()) return;
  const base::Status serves =
      (*in_use)->cache.check_serves(with_timing_of(&key, nullptr, job, context).timing);
  if (!serves.ok()) warn(job, (*in_use)->name + " is not used: " + serves.error().message);
}

}  // namespace zkp::bindings

using namespace zkp::bindings;  // NOLINT(google-build-using-namespace): C has no namespaces

zkp_error* zkp_job_set_timing(zkp_job* job, const char* timing) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_CHECK(require(job, "job"));
    ZKP_CHECK(require(timing, "timing"));
    const auto named = zkp::statement::timing_named(timing);
    if (!named.ok()) return named.error().with(zkp::base::Reason::wrong_arguments);
    job->timing = *named;
    return {};
  };
  return call(ZKP_INTERNAL, work);
}

const char* zkp_key_timing(const zkp_key* key) {
  const auto job = default_job();
  if (key == nullptr || !job.ok()) return "";
  // NOLINTNEXTLINE(bugprone-suspicious-stringview-data-usage): the names are literals
  return name_of(key->timing.load().value_or(job->timing)).data();
}

void zkp_key_make_uniform(zkp_key* key) {
  if (key != nullptr) key->timing = zkp::prover::Timing::uniform;
}

zkp_error* zkp_program_make_uniform(zkp_program* program, const zkp_job* job) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_CHECK(require(program, "program"));
    program->timing = zkp::prover::Timing::uniform;
    ZKP_TRY(const auto context, job_of(job));
    zkp::base::Status uniform = program->program->make_uniform(context.stop);
    if (!uniform.ok() && uniform.error().code == zkp::base::ErrorCode::failed_precondition) {
      program->has_warned = true;
    }
    return uniform;
  };
  return call(ZKP_VARIABLE_TIME, work);
}
