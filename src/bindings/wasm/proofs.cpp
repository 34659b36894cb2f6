// Implements the functions of exports.h that spread one proof over several web workers.
#include <functional>
#include <memory>
#include <optional>

#include "bindings/c/handles.h"
#include "bindings/wasm/exports.h"
#include "prover/math/msm/runners/dispatcher.h"
#include "prover/math/msm/runners/executor.h"
#include "prover/systems/stepwise.h"

namespace zkp::bindings {
namespace {

// Runs the steps of one proof at a time, as the answers of the executors arrive.
class ProofDriver {
 public:
  base::Status begin(const prover::systems::LoadedKey& key, base::ByteView wtns,
                     std::size_t executors, prover::Job job) {
    end();
    job_.emplace(std::move(job));
    ZKP_TRY(witness_, prover::engine::read_witness(key, wtns));
    ZKP_CHECK(prover::engine::check_size(key, witness_));
    if (executors > 0 && (!dispatcher_ || dispatcher_->executor_count() != executors)) {
      dispatcher_.emplace(executors, [](std::size_t executor, base::ByteView request) {
        zkp_host_send(static_cast<unsigned>(executor), request.data(), request.size());
      });
    }
    job_->progress = [](double fraction, const char* /*part*/) { zkp_host_progress(fraction); };
    if (executors == 0) this_thread_.emplace(*job_);
    prover::math::MsmRunner& msms =
        executors == 0 ? static_cast<prover::math::MsmRunner&>(*this_thread_) : *dispatcher_;
    // Every key is a StepwiseKey, and this build has no dynamic_cast.
    steps_ =
        static_cast<const prover::systems::StepwiseKey&>(key).begin_proof(witness_, *job_, msms);
    return {};
  }

  base::Status take_answer(std::size_t executor, base::ByteView answer) {
    if (!steps_ || !dispatcher_) {
      return base::Error{base::ErrorCode::internal, "no proof is under way"};
    }
    return dispatcher_->take_answer(executor, answer);
  }

  // Runs steps until the proof is complete, or has to wait for the executors.
  base::Status advance(zkp_buffer** proof_json, zkp_buffer** public_json) {
    while (!dispatcher_ || dispatcher_->is_idle()) {
      ZKP_TRY(const auto proof, steps_->resume());
      if (proof) {
        end();
        return deliver(*proof, proof_json, public_json);
      }
      if (dispatcher_) dispatcher_->start();
    }
    return {};
  }

  void end() {
    if (dispatcher_) dispatcher_->abandon();
    steps_.reset();
    this_thread_.reset();
    witness_ = {};
  }

 private:
  // The dispatcher outlives a proof, because it knows which of the key's points the executors have.
  std::optional<prover::math::MsmDispatcher> dispatcher_;
  std::optional<prover::math::ThreadMsmRunner> this_thread_;
  prover::circom::Witness witness_;
  std::optional<prover::Job> job_;
  std::unique_ptr<prover::systems::ProofInProgress> steps_;
};

zkp_error* drive(const std::function<base::Status(ProofDriver&)>& step, zkp_buffer** proof_json,
                 zkp_buffer** public_json) {
  static ProofDriver& driver = *new ProofDriver;
  const auto work = [&]() -> base::Status {
    ZKP_CHECK(step(driver));
    return driver.advance(proof_json, public_json);
  };
  zkp_error* const error = call(ZKP_UNSATISFIED, work, proof_json, public_json);
  if (error != nullptr) driver.end();
  return error;
}

}  // namespace
}  // namespace zkp::bindings

using namespace zkp::bindings;  // NOLINT(google-build-using-namespace): C has no namespaces

zkp_error* zkp_wasm_begin_proof(const zkp_key* key, const zkp_program* program, const void* wtns,
                                std::size_t size, unsigned executors, bool is_uniform,
                                zkp_buffer** proof_json, zkp_buffer** public_json) {
  using zkp::prover::Timing;
  const auto begin = [&](ProofDriver& driver) -> zkp::base::Status {
    ZKP_CHECK(require(key, "key"));
    ZKP_TRY(const auto file, borrow(wtns, size, zkp::files::Kind::wtns, "wtns"));
    ZKP_TRY(auto job, default_job());
    job.timing = is_uniform ? Timing::uniform : Timing::fastest;
    if (program != nullptr) job.ranges = program->program->ranges();
    return driver.begin(*key->held.key, file.bytes(), executors, std::move(job));
  };
  return drive(begin, proof_json, public_json);
}

zkp_error* zkp_wasm_take_answer(unsigned executor, const void* answer, std::size_t size,
                                zkp_buffer** proof_json, zkp_buffer** public_json) {
  const auto take = [&](ProofDriver& driver) {
    return driver.take_answer(executor, {static_cast<const std::uint8_t*>(answer), size});
  };
  return drive(take, proof_json, public_json);
}

zkp_error* zkp_wasm_execute(void* request, std::size_t size, zkp_buffer** answer) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_TRY(const auto job, default_job());
    static auto& executor = *new zkp::prover::math::MsmExecutor(job.kernels);
    ZKP_TRY(const auto sum, executor.answer({static_cast<const std::uint8_t*>(request), size}));
    *answer = buffer_of(sum.reveal()).release();
    return {};
  };
  zkp_error* const error = call(ZKP_INTERNAL, work, answer);
  zkp_wasm_free(request, size);
  return error;
}
