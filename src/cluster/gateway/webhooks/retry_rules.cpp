#include "cluster/gateway/webhooks/retry_rules.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

namespace zkp::cluster::gateway {
namespace {

using namespace std::chrono_literals;

constexpr std::array<std::chrono::seconds, 8> kRetryDelays = {5s, 30s, 5min, 30min,
                                                              2h, 5h,  10h,  24h};
// A whole webhook pauses after the status 429, and for as long as Retry-After says.
constexpr std::chrono::seconds kMinRequestedPause{1}, kMaxRequestedPause{3600};
constexpr std::uint64_t kFailuresOfReceiverDown = 3;
constexpr std::chrono::seconds kProbeInterval{30}, kMinOutage{60};
constexpr std::size_t kMaxFailureBytes = 200;

// The text can quote the receiver. One that the database refuses would spoil a shared commit.
std::string plain_failure(std::string text) {
  text.resize(std::min(text.size(), kMaxFailureBytes));
  std::ranges::replace_if(text, [](char c) { return c < ' ' || c > '~'; }, '?');
  return text;
}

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
                            ? "no answer: " + plain_failure(answer.failure)
                            : fmt::format("status {}{}", status,
                                          status / 100 == 3 ? ": redirects are not followed" : "");
  if (status == 410) progress.is_disabled = true;
  if (!is_unavailable) return;

  if (is_first_try) ++progress.failures_in_a_row;
  if (status != 429 && answer.retry_after.count() <= 0) return;
  const base::Time until =
      now + std::clamp(answer.retry_after, kMinRequestedPause, kMaxRequestedPause);
  if (may_send(progress, now) || until > progress.paused_until) progress.paused_until = until;
}

bool is_receiver_down(const store::WebhookProgress& progress) {
  return progress.failures_in_a_row >= kFailuresOfReceiverDown;
}

bool would_end_outage(const store::WebhookProgress& progress, bool is_first_try, base::Time now) {
  return (is_receiver_down(progress) || !is_first_try) &&
         std::chrono::abs(now - progress.last_delivered_at.value_or(base::Time())) >= kMinOutage;
}

bool is_probe_due(const store::WebhookProgress& progress, base::Time now) {
  return is_receiver_down(progress) && progress.retries > 0 &&
         std::chrono::abs(now - progress.last_error_at.value_or(now)) >= kProbeInterval;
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
  return webhook.progress.position < webhook.head;
}

}  // namespace zkp::cluster::gateway
