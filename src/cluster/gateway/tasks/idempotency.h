#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "cluster/gateway/tasks/submission.h"

// Gives a request with an Idempotency-Key one task, however often it is sent. A repetition gets the
// task even if a new request would be refused by now. Among racing requests, the store decides.
namespace zkp::cluster::gateway {

// What is known of a task before the expensive work of making its ProofRequest.
struct SentTask {
  Fingerprint fingerprint;
  // For a task with inputs, the fingerprint of the values comes from these, and only when needed.
  struct Inputs {
    const nlohmann::json& body;
    const KnownCircuits& circuits;
  };
  std::optional<Inputs> inputs = {};
};

struct AcceptedTask {
  task::Task task;
  std::vector<base::ErrorDetail> warnings = {};  // Warnings concern inputs, so they are not stored.
};

// Answers a task whose key was used before. Fails with conflict if the two requests differ.
base::Result<AcceptedTask> answer_repetition(const store::Earlier& earlier, const std::string& key,
                                             const SentTask& sent,
                                             const Fingerprints& fingerprints);

// One request for a single task, which may be a repetition. Calls block.
class IdempotentRequest {
 public:
  // REQUIRES: the arguments outlive this object.
  IdempotentRequest(const io::http::Request& request, Submissions& submissions,
                    const Fingerprints& fingerprints)
      : request_(request), submissions_(submissions), fingerprints_(fingerprints) {}

  // Finds the task that has the request's key.
  base::Status find_earlier();
  // Works like find_earlier(), but fails with resource_exhausted if there is neither an earlier
  // task nor room for a new one. A handler calls this before it spends time on the request.
  base::Status admit();
  // Calls admit(), unless that would probably cost more than reading JSON of this size in vain.
  base::Status admit_json(std::size_t size_bytes);
  [[nodiscard]] const std::optional<store::Earlier>& earlier() const { return earlier_; }

  // Returns the earlier task, or submits what `read` returns. If the key was used for another
  // request, that conflict hides the request's own errors, provided that it needed admission.
  using Read = std::function<base::Result<ProofRequest>()>;
  base::Result<AcceptedTask> answer(const SentTask& sent, const Read& read);

 private:
  enum class Admission { not_needed, on_credit, checked };
  base::Result<store::Pending> ask_store();
  base::Result<AcceptedTask> submit(const SentTask& sent, ProofRequest& proof);

  const io::http::Request& request_;
  Submissions& submissions_;
  const Fingerprints& fingerprints_;
  Admission admission_ = Admission::not_needed;
  std::optional<store::Earlier> earlier_;
};

}  // namespace zkp::cluster::gateway
