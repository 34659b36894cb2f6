#pragma once

#include <atomic>
#include <filesystem>
#include <optional>
#include <string>
#include <zkp.h>

#include "bindings/held_key.h"
#include "bindings/host_boundary.h"

// Defines the opaque handles of zkp.h, and the conversion of its arguments and errors.

namespace zkp::bindings {
// The timing that a caller has named for a key or a program, if any.
using NamedTiming = std::atomic<std::optional<prover::Timing>>;
}  // namespace zkp::bindings

struct zkp_error {
  zkp_code code;
  std::string message;
  zkp::base::Reason reason;
  zkp::base::Subject subject;
};

struct zkp_buffer {
  zkp::base::SecretBytes bytes;  // The last byte is a terminating zero.
};

struct zkp_job {
  unsigned threads = 0;
  zkp::prover::circom::Limits limits = {};
  std::optional<std::uint64_t> max_unrolling_bytes = {};
  std::uint64_t preparation_memory_bytes = 0;  // Zero selects the default.
  std::optional<zkp::prover::Timing> timing = {};
  std::optional<bool> reduce_inputs = {};
  zkp_progress_callback progress = nullptr;
  void* progress_context = nullptr;
  zkp_log_callback log = nullptr;
  void* log_context = nullptr;
  zkp_log_callback warning = nullptr;
  void* warning_context = nullptr;
  std::stop_source stop = {};
};

namespace zkp::bindings {

// The .r1cs that lay beside the file of a key or a program when that was read, if there was one.
struct R1csBeside {
  std::filesystem::path path;
  std::string stamp;
};

}  // namespace zkp::bindings

struct zkp_key {
  zkp::bindings::HeldKey held;
  zkp::bindings::NamedTiming timing;
  // This is NewCache::needed_mib of the last preparation.
  std::atomic<std::uint32_t> needed_mib = 0;
  zkp::bindings::R1csBeside r1cs = {};
  // A hash of the stamp of the last constraints that the key was found to fit.
  mutable std::atomic<std::size_t> fitting_r1cs = 0;
};

struct zkp_program {
  std::unique_ptr<zkp::base::BackgroundThread> background;
  std::unique_ptr<const zkp::prover::engine::WitnessProgram> program;
  zkp::bindings::NamedTiming timing;
  // This is set once a caller has learnt that the program's time can depend on its inputs.
  mutable std::atomic<bool> has_warned = false;
  zkp::bindings::R1csBeside r1cs = {};
};

struct zkp_verifier {
  std::shared_ptr<const zkp::prover::systems::Verifier> verifier;
  zkp::prover::systems::Flaws flaws;
  std::atomic<bool> allows_insecure_setup = false;
};

namespace zkp::bindings {

// Converts a status to a zkp_error, or to null if it is OK. failed_precondition becomes
// `precondition_code`, such as ZKP_UNSATISFIED, because its meaning depends on the function. With
// the reason `unsafe_key`, it becomes ZKP_UNSAFE_KEY, unless that code is ZKP_DEVELOPMENT_KEY.
zkp_error* to_handle(const base::Status& status, zkp_code precondition_code) noexcept;

// Runs `work` as the body of a function of zkp.h: checks and clears the outputs, catches exceptions
// and converts the status. `work` must set the outputs only when it can no longer fail.
template <class Work, class... Handles>
zkp_error* call(zkp_code precondition_code, const Work& work, Handles**... outputs) {
  const auto clear = [](auto** output) {
    if (output != nullptr) *output = nullptr;
  };
  (clear(outputs), ..., (void)clear);
  const auto checked = [&]() -> base::Status {
    if ((false || ... || (outputs == nullptr))) {
      return base::Error{base::ErrorCode::invalid_argument, "an output is null"}.with(
          base::Reason::wrong_arguments);
    }
    return work();
  };
  return to_handle(without_exceptions(checked), precondition_code);
}

// Wraps the caller's bytes without a copy, unless the bytes need decompression or
// decoding. `name` names the parameter in errors.
base::Result<files::HeldFile> borrow(const void* data, std::size_t size_bytes, files::Kind kind,
                                     const char* name);
base::Result<files::HeldFile> borrow_json(const char* text, std::size_t size_bytes,
                                          base::Subject subject, const char* name);
// Returns the caller's two texts, decompressed and decoded.
base::Result<statement::JsonProof> copy_proof(const char* proof_json, std::size_t proof_size,
                                              const char* public_json, std::size_t public_size);

std::unique_ptr<zkp_buffer> buffer_of(base::ByteView bytes);

// Copies the two texts of a proof to new buffers for the caller.
base::Status deliver(const statement::JsonProof& proof, zkp_buffer** proof_json,
                     zkp_buffer** public_json);

// Returns the Job for a zkp_job, or the default for null. Fails with cancelled after
// zkp_job_cancel().
base::Result<prover::Job> job_of(const zkp_job* job);

// Returns whether the job, or else the environment, asks to take inputs modulo r.
bool reduces_inputs(const zkp_job* job);

// Passes a line to the job's callback for warnings, if there is one.
void warn(const zkp_job* job, const std::string& line);

zkp_stage stage_of(prover::Stage stage);

// Calls `step` with the prover's Job, and passes its progress to the job's callback. Each stage
// that succeeds ends with the fraction 1.
template <class Step>
auto run_job(const zkp_job* job, const Step& step) -> decltype(step(*default_job())) {
  ZKP_TRY(prover::Job context, job_of(job));
  if (job == nullptr || job->progress == nullptr) return step(context);
  std::optional<zkp_stage> current;
  const auto end_stage = [&] {
    if (current) job->progress(job->progress_context, *current, 1);
  };
  context.on_stage = [&](prover::Stage stage) {
    end_stage();
    current = stage_of(stage);
    job->progress(job->progress_context, *current, 0);
  };
  context.progress = [&](double fraction, const char* /*part*/) {
    if (fraction < 1) job->progress(job->progress_context, *current, fraction);
  };
  auto result = step(context);
  if (result.ok()) end_stage();
  return result;
}

}  // namespace zkp::bindings
