#pragma once

#include <optional>
#include <vector>

#include "cluster/gateway/lookup/problems.h"
#include "cluster/gateway/webhooks/destinations.h"
#include "cluster/gateway/webhooks/signatures.h"
#include "cluster/status/metrics.h"

namespace zkp::cluster::gateway {

enum class WebhookState { active, failing, disabled, restored, needs_new_secret, not_allowed };
const char* name_of(WebhookState state);

// Returns the number of tasks that the webhook has yet to deliver, or to filter out.
std::uint64_t backlog_of(const store::Webhook& webhook);

// Judges webhooks as this gateway sees them, for the API, `zkp doctor`, metrics and the log.
class WebhookHealth {
 public:
  // REQUIRES: the arguments outlive this object.
  WebhookHealth(const WebhookDestinations& destinations, const WebhookSigner& signer,
                const base::Clock& clock)
      : destinations_(destinations), signer_(signer), clock_(clock) {}

  [[nodiscard]] WebhookState state_of(const store::Webhook& webhook) const;
  // Returns false if the webhook waits for a person.
  [[nodiscard]] bool can_deliver(const store::Webhook& webhook) const {
    return state_of(webhook) <= WebhookState::failing;
  }
  // A receiver that takes some tasks and refuses others is a problem too.
  [[nodiscard]] std::optional<Problem> problem_of(const store::Webhook& webhook) const;
  void add_metrics(const std::vector<store::Webhook>& webhooks, status::Metrics& metrics) const;

 private:
  const WebhookDestinations& destinations_;
  const WebhookSigner& signer_;
  const base::Clock& clock_;
};

}  // namespace zkp::cluster::gateway
