#include "cluster/gateway/webhooks/health.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

namespace zkp::cluster::gateway {

const char* name_of(WebhookState state) {
  constexpr std::array kNames{"active",   "failing",          "disabled",
                              "restored", "needs_new_secret", "not_allowed"};
  return kNames.at(static_cast<std::size_t>(state));
}

std::uint64_t backlog_of(const store::Webhook& webhook) {
  return webhook.head - std::min(webhook.progress.position, webhook.head) +
         webhook.progress.retries;
}

WebhookState WebhookHealth::state_of(const store::Webhook& webhook) const {
  if (!destinations_.allows(webhook.url)) return WebhookState::not_allowed;
  if (!signer_.has_key_of(webhook.secret)) return WebhookState::needs_new_secret;
  if (webhook.is_restored) return WebhookState::restored;
  if (webhook.progress.is_disabled) return WebhookState::disabled;
  return webhook.progress.is_failing ? WebhookState::failing : WebhookState::active;
}

std::optional<Problem> WebhookHealth::problem_of(const store::Webhook& webhook) const {
  const auto problem = [&](const char* code, const std::string& what, std::string advice) {
    return Problem{
        code, Problem::Severity::warning,
        fmt::format("The webhook {} {}. Its backlog is {}.", webhook.id, what, backlog_of(webhook)),
        std::move(advice)};
  };
  const std::string resume = fmt::format("`zkp webhooks resume {}`", webhook.id);
  switch (state_of(webhook)) {
    case WebhookState::not_allowed:
      return problem(
          "webhook_stopped", "waits, because this gateway does not allow its URL",
          "Ask the operator to add the URL to --webhook-destinations, or remove the webhook.");
    case WebhookState::needs_new_secret:
      return problem(
          "webhook_stopped", "waits, because the key behind its secret was replaced",
          fmt::format("Run `zkp webhooks rotate {}`, and give the new secret to the receiver.",
                      webhook.id));
    case WebhookState::restored:
      return problem(
          "webhook_stopped", "waits, because the database was restored from a dump",
          "If it was removed after the dump, remove it again. If its secret was replaced, "
          "replace it again. Then run " +
              resume + ".");
    case WebhookState::disabled:
      return problem("webhook_stopped", "was disabled by its receiver, which answered 410",
                     "Remove the webhook, or repair the receiver and run " + resume + ".");
    case WebhookState::active:
    case WebhookState::failing:
      break;
  }
  // Only a failure schedules a retry for later.
  const bool has_failed_tasks = webhook.last_retry_at > clock_.now() ||
                                (webhook.progress.is_failing && webhook.progress.retries > 0);
  if (!has_failed_tasks) return std::nullopt;
  return problem(
      "webhook_failing",
      fmt::format("has deliveries that fail (the last error: {})", webhook.progress.last_error),
      "Look into the receiver's log. Failed deliveries are repeated at growing intervals, and " +
          resume + " repeats them now.");
}

void WebhookHealth::add_metrics(const std::vector<store::Webhook>& webhooks,
                                status::Metrics& metrics) const {
  using Type = status::Metrics::Type;
  using store::Webhook;
  const auto add = [&](const char* name, const char* help, Type type, const auto& value_of) {
    metrics.add(name, help, type);
    for (const Webhook& webhook : webhooks) {
      metrics.value(value_of(webhook),
                    {{"project", webhook.project.value}, {"webhook", webhook.id}});
    }
  };
  add("zkp_webhook_backlog", "Tasks that the webhook has yet to deliver", Type::Gauge, backlog_of);
  add("zkp_webhook_has_problem", "1 if deliveries of the webhook fail, or have stopped",
      Type::Gauge, [this](const Webhook& webhook) { return problem_of(webhook) ? 1 : 0; });
  add("zkp_webhook_delivered_total", "Tasks that the webhook has delivered", Type::Counter,
      [](const Webhook& webhook) { return webhook.progress.delivered; });
  add("zkp_webhook_expired_total", "Tasks that were deleted before the webhook could deliver them",
      Type::Counter, [](const Webhook& webhook) { return webhook.progress.expired; });
}

}  // namespace zkp::cluster::gateway
