// Implements the functions of zkp.h for the timing.
#include "bindings/c/timing.h"

namespace zkp::bindings {
namespace {

bool is_either_uniform(const zkp_key* key, const zkp_program* program) {
  return (key != nullptr && key->held.cache->timing() == prover::Timing::uniform) ||
         (program != nullptr && program->is_uniform);
}

}  // namespace

base::Result<prover::Job> with_timing_of(const zkp_key* key, const zkp_program* program,
                                         const zkp_job* job, prover::Job context) {
  if (is_either_uniform(key, program)) context.timing = prover::Timing::uniform;
  if (context.timing != prover::Timing::uniform || program == nullptr) return context;
  const base::Status uniform = program->program->make_uniform(context.stop);
  if (uniform.ok()) return context;
  if (uniform.error().code == base::ErrorCode::cancelled) return uniform.error();
  const bool is_heard = job != nullptr && job->warning != nullptr;
  if (is_heard && !program->has_warned.exchange(true)) warn(job, uniform.error().message);
  return context;
}

base::Result<prover::Timing> timing_of_preparation(const zkp_key* key, const zkp_program* program,
                                                   const zkp_job* job) {
  if (job != nullptr && job->timing) return *job->timing;
  if (is_either_uniform(key, program)) return prover::Timing::uniform;
  ZKP_TRY(const auto timing, timing_of_environment());
  return timing.value_or(prover::Timing::fastest);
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
  // NOLINTNEXTLINE(bugprone-suspicious-stringview-data-usage): the names are literals
  return key == nullptr ? "" : name_of(key->held.cache->timing()).data();
}

void zkp_key_make_uniform(zkp_key* key) {
  if (key != nullptr) key->held.cache->make_uniform();
}

zkp_error* zkp_program_make_uniform(zkp_program* program, const zkp_job* job) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_CHECK(require(program, "program"));
    program->is_uniform = true;
    ZKP_TRY(const auto context, job_of(job));
    zkp::base::Status uniform = program->program->make_uniform(context.stop);
    if (!uniform.ok() && uniform.error().code != zkp::base::ErrorCode::cancelled) {
      program->has_warned = true;
    }
    return uniform;
  };
  return call(ZKP_VARIABLE_TIME, work);
}
