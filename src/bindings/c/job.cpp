// Implements the functions of zkp.h for jobs.
#include <algorithm>

#include "bindings/c/handles.h"

zkp_error* zkp_job_new(zkp_job** job) {
  const auto work = [&]() -> zkp::base::Status {
    *job = new zkp_job;
    return {};
  };
  return zkp::bindings::call(ZKP_INTERNAL, work, job);
}

void zkp_job_set_threads(zkp_job* job, unsigned threads) {
  if (job != nullptr) job->threads = threads;
}

void zkp_job_set_progress(zkp_job* job, zkp_progress_callback callback, void* context) {
  if (job == nullptr) return;
  job->progress = callback;
  job->progress_context = context;
}

void zkp_job_set_log(zkp_job* job, zkp_log_callback callback, void* context) {
  if (job == nullptr) return;
  job->log = callback;
  job->log_context = context;
}

void zkp_job_set_warning(zkp_job* job, zkp_log_callback callback, void* context) {
  if (job == nullptr) return;
  job->warning = callback;
  job->warning_context = context;
}

void zkp_job_set_reduce_inputs(zkp_job* job, int reduce) {
  if (job != nullptr) job->reduce_inputs = reduce != 0;
}

void zkp_job_set_witness_time_ms(zkp_job* job, uint64_t time_ms) {
  // Longer times are reduced to these 35 years, so that deadlines do not overflow.
  constexpr std::uint64_t kMaxMs = std::uint64_t{1} << 40;
  if (job == nullptr) return;
  job->limits.time = time_ms == 0 ? zkp::prover::circom::Limits{}.time
                                  : std::chrono::milliseconds(std::min(time_ms, kMaxMs));
}

void zkp_job_set_witness_memory(zkp_job* job, uint64_t size_bytes) {
  const std::uint64_t max_bytes = zkp::prover::circom::Limits{}.memory_bytes;
  if (job == nullptr) return;
  job->limits.memory_bytes = size_bytes == 0 ? max_bytes : std::min(size_bytes, max_bytes);
  job->max_unrolling_bytes =
      size_bytes == 0 ? std::nullopt : std::optional(job->limits.memory_bytes);
}

void zkp_job_set_preparation_memory(zkp_job* job, uint64_t size_bytes) {
  if (job != nullptr) job->preparation_memory_bytes = size_bytes;
}

void zkp_job_cancel(zkp_job* job) {
  if (job != nullptr) job->stop.request_stop();
}

void zkp_job_free(zkp_job* job) { delete job; }
