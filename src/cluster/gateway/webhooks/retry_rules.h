#pragma once

#include "cluster/store/webhooks.h"
#include "io/curl/poster.h"

// Says when a webhook's deliveries are repeated, as pure functions.
//
// Each task has its own schedule, so a task that the receiver refuses holds up no other. The webhook
// as a whole pauses only if the receiver asks for it. A receiver that seems to be down gets probes
// in addition, so that the schedules do not delay the tasks once it is back.
namespace zkp::cluster::gateway {

// No retry is scheduled further ahead than this. A later one was written by a wrong clock.
inline constexpr std::chrono::hours kRetryHorizon{48};

// Returns the delay after this number of failures. `jitter` has 64 random bits.
// REQUIRES: failures > 0.
base::Duration retry_delay(std::uint64_t failures, std::chrono::seconds retry_after,
                           std::uint64_t jitter);

bool is_delivered(const io::curl::Poster::Answer& answer);
// Records an answer. `is_first_try` says that its task has not failed before.
void note_answer(store::WebhookProgress& progress, const io::curl::Poster::Answer& answer,
                 bool is_first_try, base::Time now);

// Returns whether the receiver has been unavailable for several new tasks, and for all since.
bool is_receiver_down(const store::WebhookProgress& progress);
// Returns whether a delivery that succeeds now ends an outage, so that all retries should follow.
bool would_end_outage(const store::WebhookProgress& progress, bool is_first_try, base::Time now);
// Returns whether a retry should be sent before its time.
bool is_probe_due(const store::WebhookProgress& progress, base::Time now);
// Returns false while the webhook is disabled or pauses.
bool may_send(const store::WebhookProgress& progress, base::Time now);
bool has_due_retries(const store::Webhook& webhook, base::Time now);
bool has_new_tasks(const store::Webhook& webhook);

}  // namespace zkp::cluster::gateway
