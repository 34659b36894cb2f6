#include "services/gateway/tasks/submission.h"

#include "base/log/log.h"

namespace zkp::services::gateway {
namespace {

constexpr std::chrono::minutes kProblemLasts{1};

}  // namespace

base::Result<network::task::Task> Submissions::submit(const Caller& caller,
                                                      const base::Trace& trace,
                                                      const ProofRequest& request,
                                                      Idempotency idempotency) {
  const base::Time now = ports_.clock.now();
  const auto id = network::task::TaskId::make(now, ports_.random);
  const InputOwner owner{id, caller.project, request.statement.circuit, request.key_digest,
                         request.program_digest};
  ZKP_TRY(base::Bytes sealed, ports_.seal.close(owner, request.inputs.reveal(), ports_.random));
  auto stored = ports_.store.submit({.id = id,
                                     .project = caller.project,
                                     .statement = request.statement,
                                     .trace = trace,
                                     .sealed_inputs = std::move(sealed),
                                     .expected = request.expected,
                                     .options = request.options,
                                     .idempotency_key = std::move(idempotency.key),
                                     .request_digest = std::move(idempotency.request_digest),
                                     .most_pending_of_project = caller.most_pending_tasks,
                                     .now = now},
                                    most_pending_);
  note_store_problem(stored.ok() ? "" : stored.error().for_clients);
  ZKP_TRY(auto submitted, std::move(stored));
  base::log_info(log_fields(submitted.task), "{}",
                 submitted.created ? "Task submitted" : "Task submitted again");
  if (!request.named_inputs.empty()) {
    // If this fails, the next request names them.
    const base::Status named =
        ports_.store.set_inputs(request.statement.circuit, request.named_inputs);
    if (!named.ok()) {
      base::log_warning("Cannot store the names of the inputs of {}: {}",
                        request.statement.circuit.to_string(), named.error().message);
    }
  }
  return std::move(submitted.task);
}

void Submissions::note_store_problem(const std::string& problem) {
  const std::lock_guard lock(mutex_);
  store_problem_ = problem;
  noted_at_ = std::chrono::steady_clock::now();
}

std::string Submissions::store_problem() const {
  const std::lock_guard lock(mutex_);
  const bool is_recent = std::chrono::steady_clock::now() - noted_at_ < kProblemLasts;
  return is_recent ? store_problem_ : "";
}

}  // namespace zkp::services::gateway
