#include "cluster/gateway/webhooks/retry_rules.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

namespace zkp::cluster::gateway {
namespace {

using namespace std::chrono_literals;

constexpr std::array<std::chrono::seconds, 8> kRetryDelays = {5s, 30s, 5min, 30min,
                                                              2h, 5h,  10h,  24h};
// The longest pauses of a whole webhook: for a receiver that is down, and after Retry-After.
constexpr std::chrono::seconds kMaxProbePause{30}, kMaxRequestedPause{3600};
constexpr std::uint64_t kFailuresOfReceiverDown = 3;
// Beyond this many retries, further tasks stay in the stream, where they need no rows.
constexpr std::uint64_t kMaxRetriesOfWebhook = 100'000;

}  // namespace

base::Duration retry_delay(std::uint64_t failures, std::chrono::seconds retry_after,
                           std::uint64_t jitter) {
  const base::Duration delay =
      std::max(kRetryDelays.at(std::min<std::size_t>(failures, kRetryDelays.size()) - 1),
               std::min(retry_after, kRetryDelays.back()));
  return delay + delay * static_cast<std::int64_t>(jitter % 200) / 1000;
}

bool is_delivered(const io::curl::Poster::Answer& answer) { return answer.status / 100 == 2; }

void note_answer(store::WebhookProgress& progress, const io::curl::Poster::Answer& answer,
                 bool is_first_try, base::Time now) {
  const int status = answer.status;
  const bool is_unavailable = status == 0 || status == 429 || (status >= 502 && status <= 504);
  if (!is_unavailable) progress.failures_in_a_row = 0;
  progress.is_failing = !is_delivered(answer);
  if (is_delivered(answer)) {
    ++progress.delivered;
    progress.last_delivered_at = now;
    return;
  }
  progress.last_error_at = now;
  progress.last_error = status == 0
                            ? "no answer: " + answer.failure
                            : fmt::format("status {}{}", status,
                                          status / 100 == 3 ? ": redirects are not followed" : "");
  if (status == 410) progress.is_disabled = true;
  if (!is_unavailable) return;

  std::chrono::seconds pause = std::min(answer.retry_after, kMaxRequestedPause);
  // Deliveries that were under way when a pause began do not lengthen it.
  const bool is_pausing = !may_send(progress, now);
  if (!is_pausing && (is_first_try || is_receiver_down(progress))) ++progress.failures_in_a_row;
  if (!is_pausing && is_receiver_down(progress)) {
    const auto doublings =
        std::min<std::uint64_t>(progress.failures_in_a_row - kFailuresOfReceiverDown, 8);
    pause = std::max(pause, std::min(std::chrono::seconds(1 << doublings), kMaxProbePause));
  }
  if (pause.count() > 0 && (!is_pausing || now + pause > progress.paused_until))
    progress.paused_until = now + pause;
}

bool is_receiver_down(const store::WebhookProgress& progress) {
  return progress.failures_in_a_row >= kFailuresOfReceiverDown;
}

bool may_send(const store::WebhookProgress& progress, base::Time now) {
  const bool has_wrong_clock = progress.paused_until > now + 2 * kMaxRequestedPause;
  return !progress.is_disabled && (progress.paused_until <= now || has_wrong_clock);
}

bool has_due_retries(const store::Webhook& webhook, base::Time now) {
  return webhook.first_retry_at &&
         (webhook.first_retry_at <= now || webhook.last_retry_at > now + kRetryHorizon);
}

bool has_new_tasks(const store::Webhook& webhook) {
  return webhook.progress.position < webhook.head &&
         webhook.progress.retries < kMaxRetriesOfWebhook;
}

}  // namespace zkp::cluster::gateway
