#include "cluster/gateway/tasks/submission.h"

#include "base/log/log.h"
#include "cluster/input_seal/sealed_parts.h"

namespace zkp::cluster::gateway {
namespace {

constexpr std::chrono::minutes kProblemLifetime{1};

}  // namespace

bool BuiltInQuota::is_free(const statement::CircuitId& circuit) {
  const std::lock_guard lock(mutex_);
  return circuit.shape() == nullptr || paid_.contains(circuit);
}

base::Status BuiltInQuota::charge(const statement::ProjectId& project,
                                  const statement::CircuitId& circuit, std::uint64_t max_bytes) {
  const statement::Shape* const shape = circuit.shape();
  if (is_free(circuit)) return {};
  const auto found = store_.find_circuit(circuit);
  if (!found.ok()) {
    if (found.error().code != base::ErrorCode::not_found) return found.error();
    ZKP_TRY(const proofs::FamilySize size, checker_.size_of(*shape));
    ZKP_CHECK(store_.charge_built_in(project, *shape, {size.file_bytes, max_bytes}));
  }
  const std::lock_guard lock(mutex_);
  paid_.insert(circuit);
  return {};
}

void log_submitted(const store::Submitted& submitted) {
  base::log_info(log_fields(submitted.task), "{}",
                 submitted.created ? "Task submitted" : "Task submitted again");
}

std::optional<std::string> store_problem_of(const base::Error& error) {
  return error.for_clients.empty() ? std::nullopt : std::optional(error.for_clients);
}

base::Status Submissions::hash_plain_keys(const Caller& caller, std::vector<std::string> keys) {
  std::erase(keys, "");
  if (!may_find_plain_keys_ || keys.empty()) return {};
  return deps_.store.tasks().hash_keys(caller.project, keys);
}

base::Result<store::AdmissionState> Submissions::admission_state(
    const Caller& caller, const std::vector<std::string>& idempotency_keys) {
  ZKP_CHECK(hash_plain_keys(caller, idempotency_keys));
  std::vector<std::string> hashed;
  hashed.reserve(idempotency_keys.size());
  for (const std::string& key : idempotency_keys)
    hashed.push_back(Idempotency{key}.hashed(caller.project).key);
  ZKP_TRY(auto stored, deps_.store.tasks().admission_state(caller.project, hashed));
  store::AdmissionState state{.pending = stored.pending, .earlier = {}};
  for (std::size_t i = 0; i < hashed.size(); ++i) {
    if (auto found = stored.earlier.extract(hashed[i]))
      state.earlier[idempotency_keys[i]] = std::move(found.mapped());
  }
  return state;
}

bool Submissions::take_credit(const statement::ProjectId& project) {
  const std::lock_guard lock(mutex_);
  return with_credit_.erase(project) > 0;
}

template <class T>
base::Result<T> Submissions::record_result(base::Result<T> result) {
  const std::lock_guard lock(mutex_);
  store_problem_ = result.ok() ? std::nullopt : store_problem_of(result.error());
  recorded_at_ = std::chrono::steady_clock::now();
  return result;
}

base::Result<task::Task> Submissions::submit(const Caller& caller, const base::Trace& trace,
                                             const ProofRequest& request,
                                             const Idempotency& idempotency) {
  ZKP_CHECK(charge(caller, request));
  ZKP_CHECK(hash_plain_keys(caller, {idempotency.key}));
  ZKP_TRY(auto submission, seal(caller, trace, request, idempotency));
  ZKP_TRY(auto submitted, record_result(store_one(caller, std::move(submission))));
  log_submitted(submitted);
  store_input_names(request);
  if (submitted.created) {
    const std::lock_guard lock(mutex_);
    with_credit_.insert(caller.project);
  }
  return std::move(submitted.task);
}

// A task with large inputs is stored as a batch of one, so that it counts towards the quota, and
// does not delay other projects.
base::Result<store::Submitted> Submissions::store_one(const Caller& caller,
                                                      store::Submission submission) {
  if (submission.sealed_inputs.size() <= store::kMaxSmallInputBytes) {
    return deps_.store.tasks().submit(submission, options_.max_pending);
  }
  store::Batch batch{.max_input_bytes = caller.usable_quota(options_.max_project_bytes)};
  batch.submissions.push_back(std::move(submission));
  ZKP_TRY(auto results, deps_.store.tasks().submit_all(batch, options_.max_pending));
  return std::move(results.front());
}

base::Result<std::vector<base::Result<store::Submitted>>> Submissions::submit_all(
    const Caller& caller, const base::Trace& trace, const std::vector<Item>& items) {
  store::Batch batch{.max_input_bytes = caller.usable_quota(options_.max_project_bytes)};
  for (const Item& item : items) {
    ZKP_TRY(batch.submissions.emplace_back(), seal(caller, trace, item.request, item.idempotency));
  }
  ZKP_TRY(auto results, record_result(deps_.store.tasks().submit_all(batch, options_.max_pending)));
  std::set<statement::CircuitId> named;
  for (std::size_t i = 0; i < items.size(); ++i) {
    if (!results[i].ok()) continue;
    log_submitted(*results[i]);
    const ProofRequest& request = items[i].request;
    if (!request.named_inputs.empty() && named.insert(request.statement.circuit).second) {
      store_input_names(request);
    }
  }
  return results;
}

base::Result<store::Submission> Submissions::seal(const Caller& caller, const base::Trace& trace,
                                                  const ProofRequest& request,
                                                  const Idempotency& idempotency) {
  Idempotency hashed = idempotency.hashed(caller.project);
  const base::Time now = deps_.clock.now();
  const auto id = request.upload ? request.upload->id : task::TaskId::make(now, deps_.random);
  const InputOwner owner{id, caller.project, request.statement.circuit, request.key_digest,
                         request.program_digest};
  ZKP_TRY(base::Bytes sealed,
          request.upload ? base::Result<base::Bytes>(write_parts_reference(request.upload->parts))
                         : deps_.seal.encrypt(owner, request.inputs.reveal(), deps_.random));
  return store::Submission{.id = id,
                           .project = caller.project,
                           .statement = request.statement,
                           .trace = trace,
                           .sealed_inputs = std::move(sealed),
                           .expected = request.expected,
                           .options = request.options,
                           .idempotency_key = std::move(hashed.key),
                           .request_digest = std::move(hashed.request_digest),
                           .values_digest = std::move(hashed.values_digest),
                           .max_pending_of_project = caller.max_pending_tasks,
                           .now = now,
                           .submitter = caller.key_id.value_or(""),
                           .is_from_visitor = caller.is_visitor(),
                           .has_upload = request.upload.has_value()};
}

// If this fails, the next request for the circuit stores the names.
void Submissions::store_input_names(const ProofRequest& request) {
  if (request.named_inputs.empty()) return;
  const base::Status named =
      deps_.store.circuits().set_inputs(request.statement.circuit, request.named_inputs);
  if (named.ok()) return;
  base::log_warning("Cannot store the names of the inputs of {}: {}",
                    request.statement.circuit.to_string(), named.error().message);
}

std::optional<std::string> Submissions::store_problem() const {
  const std::lock_guard lock(mutex_);
  const bool is_recent = std::chrono::steady_clock::now() - recorded_at_ < kProblemLifetime;
  return is_recent ? store_problem_ : std::nullopt;
}

}  // namespace zkp::cluster::gateway
