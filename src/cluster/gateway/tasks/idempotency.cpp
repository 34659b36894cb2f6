#include "cluster/gateway/tasks/idempotency.h"

#include <algorithm>

#include "cluster/gateway/requests/request_parameters.h"

namespace zkp::cluster::gateway {
namespace {

// Parsing a body of this size is cheaper than asking the database first whether the queue has room.
constexpr std::size_t kMaxCheapBodyBytes = 256;
// Up to this size, that question is also left out if the project's previous task was accepted.
constexpr std::size_t kMaxBodyBytesOnCredit = 16 << 10;

}  // namespace

base::Result<AcceptedTask> answer_repetition(const store::Earlier& earlier, const std::string& key,
                                             const SentTask& sent,
                                             const Fingerprints& fingerprints) {
  const auto& inputs = sent.inputs;
  const auto as_stored = [&](const std::string& digest) {
    return store::RequestIdentity{key, digest}.hashed(earlier.task.project).request_digest;
  };
  if (std::ranges::count(sent.fingerprint.of_text, earlier.request_digest, as_stored) == 0) {
    std::string of_values = sent.fingerprint.of_values;
    if (inputs) {
      ZKP_TRY(of_values,
              fingerprint_of_values(inputs->body, earlier.task, inputs->circuits, fingerprints));
    }
    if (!earlier.has_values(as_stored(of_values))) return store::key_was_used();
  }
  log_submitted({earlier.task, false});
  if (!inputs) return AcceptedTask{earlier.task};
  return AcceptedTask{earlier.task, repeat_warnings(inputs->body, inputs->circuits)};
}

base::Result<store::Pending> IdempotentRequest::ask_store() {
  ZKP_TRY(const std::string key, idempotency_key(request_));
  ZKP_TRY(auto state,
          submissions_.admission_state(
              caller_of(request_), key.empty() ? std::vector<std::string>() : std::vector{key}));
  if (!state.earlier.empty()) earlier_ = std::move(state.earlier.begin()->second);
  return state.pending;
}

base::Status IdempotentRequest::find_earlier() {
  if (!earlier_ && request_.header("Idempotency-Key")) ZKP_CHECK(ask_store());
  return {};
}

base::Status IdempotentRequest::admit() {
  admission_ = Admission::checked;
  ZKP_TRY(const auto pending, ask_store());
  if (earlier_) return {};
  return check_room(pending, submissions_.limits_of(caller_of(request_)));
}

base::Status IdempotentRequest::admit_json(std::size_t size_bytes) {
  if (size_bytes <= kMaxCheapBodyBytes) return {};
  if (size_bytes > kMaxBodyBytesOnCredit || !submissions_.take_credit(project_of(request_))) {
    return admit();
  }
  admission_ = Admission::on_credit;
  return {};
}

base::Result<AcceptedTask> IdempotentRequest::answer(const SentTask& sent, const Read& read) {
  std::optional<base::Error> own_error;
  if (!earlier_) {
    auto proof = read();
    auto accepted = proof.ok() ? submit(sent, *proof) : proof.error();
    if (accepted.ok()) return accepted;
    // A repetition is refused if its circuit has changed, or if its fingerprint has data format 1.
    const base::ErrorCode code = accepted.error().code;
    const bool may_be_repetition =
        proof.ok() ? code == base::ErrorCode::conflict : code != base::ErrorCode::unavailable;
    if (may_be_repetition) ZKP_CHECK(find_earlier());
    if (!earlier_) return accepted;
    if (admission_ == Admission::not_needed) own_error = accepted.error();
  }
  ZKP_TRY(const std::string key, idempotency_key(request_));
  auto repeated = answer_repetition(*earlier_, key, sent, fingerprints_);
  if (!repeated.ok() && own_error) return *own_error;
  return repeated;
}

base::Result<AcceptedTask> IdempotentRequest::submit(const SentTask& sent, ProofRequest& proof) {
  // A request that is refused must not use up the quota for new keys.
  if (admission_ == Admission::on_credit && !submissions_.is_free(proof)) {
    ZKP_CHECK(admit());
    if (earlier_) return store::key_was_used();
  }
  ZKP_TRY(const std::string key, idempotency_key(request_));
  Submissions::Idempotency idempotency;
  if (!key.empty()) {
    idempotency = {
        key, sent.fingerprint.of_text.front(),
        sent.inputs ? proof.values.fingerprint(fingerprints_) : sent.fingerprint.of_values};
  }
  ZKP_TRY(auto task, submissions_.submit(caller_of(request_), request_.trace, proof, idempotency));
  return AcceptedTask{std::move(task), std::move(proof.warnings)};
}

}  // namespace zkp::cluster::gateway
