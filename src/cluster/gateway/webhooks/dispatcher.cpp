#include "cluster/gateway/webhooks/dispatcher.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "base/hex.h"
#include "base/log/log.h"
#include "cluster/gateway/webhooks/retry_rules.h"

namespace zkp::cluster::gateway {
namespace {

// While tasks end, the webhooks are read this often, and a millisecond later for each one.
constexpr std::chrono::milliseconds kMinReadInterval{100};

}  // namespace

WebhookDispatcher::WebhookDispatcher(WebhookOptions options,
                                     const WebhookBacklog::Dependencies& deps,
                                     const WebhookSigner& signer,
                                     std::unique_ptr<io::curl::Poster> poster)
    : options_(std::move(options)),
      deps_(deps),
      signer_(signer),
      name_(base::random_id(deps.random)),
      poster_(std::move(poster)),
      subscription_(deps.store.subscribe([this](const store::Notification& notification) {
        if (!is_terminal(notification.status)) return;
        const std::lock_guard lock(mutex_);
        if (!std::exchange(has_ended_tasks_, true)) changed_.notify_one();
      })),
      thread_([this](const std::stop_token& stop) { run(stop); }) {}

void WebhookDispatcher::run(const std::stop_token& stop) {
  while (true) {
    const bool should_read = wait(stop);
    take_answers();
    if (stop.stop_requested()) break;
    if (should_read) read_webhooks();
    wants_another_round_ = false;
    for (auto held = held_.begin(); held != held_.end() && !stop.stop_requested();) {
      const auto is_held = serve(held->second);
      if (!is_held.ok())
        base::log_info("Webhook {} waits: {}", held->first, is_held.error().message);
      held = is_held.ok() && *is_held ? std::next(held) : held_.erase(held);
    }
  }
  // Another gateway can go on at once. If the store fails, the leases expire instead.
  for (const auto& [id, held] : held_) {
    const base::Status saved = held.backlog->save("");
    if (!saved.ok() && saved.error().code == base::ErrorCode::unavailable) break;
  }
}

bool WebhookDispatcher::wait(const std::stop_token& stop) {
  const auto soon = kMinReadInterval + std::chrono::milliseconds(seen_.size());
  std::unique_lock lock(mutex_);
  const auto next_read = [&] {
    const bool is_urgent = has_ended_tasks_ && !seen_.empty();
    return read_at_ + (is_urgent ? std::min(soon, options_.poll_interval) : options_.poll_interval);
  };
  const Clock::time_point until = next_read();
  changed_.wait_until(lock, stop, until, [&] {
    return wants_another_round_ || !answers_.empty() || next_read() != until;
  });
  if (Clock::now() < next_read()) return false;
  has_ended_tasks_ = false;
  return true;
}

void WebhookDispatcher::take_answers() {
  std::vector<Answered> answers;
  {
    const std::lock_guard lock(mutex_);
    answers.swap(answers_);
  }
  for (const Answered& answered : answers) {
    if (answered.had_shared_place) --shared_under_way_;
    const auto backlog = answered.backlog.lock();
    if (!backlog) continue;
    backlog->finish(answered.task, answered.answer);
    if (answered.is_quick)
      held_.at(backlog->webhook().id).quick_until = Clock::now() + quick_time();
  }
}

void WebhookDispatcher::read_webhooks() {
  const auto webhooks = deps_.store.webhooks().list({});
  read_at_ = Clock::now();
  if (!webhooks.ok()) return;
  std::map<std::string, Seen> seen_before = std::exchange(seen_, {});
  std::map<std::string, Held> held_before = std::exchange(held_, {});
  for (const store::Webhook& webhook : *webhooks) {
    const auto seen = seen_before.find(webhook.id);
    const bool is_unchanged =
        seen != seen_before.end() && seen->second.revision == webhook.revision;
    seen_[webhook.id] = is_unchanged ? seen->second : Seen{webhook.revision, read_at_};
    std::string problem = problem_of(webhook);
    if (!problem.empty() && (seen == seen_before.end() || seen->second.logged_problem != problem)) {
      base::log_warning("Webhook {} of project {} {}", webhook.id, webhook.project.value, problem);
    }
    seen_[webhook.id].logged_problem = std::move(problem);
    auto held = held_before.extract(webhook.id);
    if (held && webhook.holder == name_ &&
        held.mapped().backlog->webhook().revision == webhook.revision) {
      held.mapped().backlog->refresh(webhook);
      held_.insert(std::move(held));
    } else {
      take_if_free(webhook);
    }
  }
}

bool WebhookDispatcher::can_deliver(const store::Webhook& webhook) const {
  return signer_.has_key_of(webhook.secret) && options_.destinations.allows(webhook.url);
}

// A receiver that only refuses some tasks is left out, because it would fill the log.
std::string WebhookDispatcher::problem_of(const store::Webhook& webhook) const {
  if (!options_.destinations.allows(webhook.url))
    return "waits, because ZKP_WEBHOOK_DESTINATIONS does not allow its URL";
  if (!signer_.has_key_of(webhook.secret)) return "waits for a rotation of its secret";
  if (webhook.progress.is_disabled) return "was disabled by its receiver";
  return is_receiver_down(webhook.progress) ? "fails: " + webhook.progress.last_error : "";
}

void WebhookDispatcher::take_if_free(const store::Webhook& webhook) {
  const base::Time now = deps_.clock.now();
  const bool has_work =
      may_send(webhook.progress, now) && (has_new_tasks(webhook) || has_due_retries(webhook, now));
  const bool is_free = webhook.holder.empty() || webhook.holder == name_ ||
                       read_at_ - seen_.at(webhook.id).since >= options_.lease;
  if (!has_work || !is_free || !can_deliver(webhook)) return;
  auto backlog = std::make_shared<WebhookBacklog>(webhook, deps_);
  if (backlog->save(name_).ok())
    held_[webhook.id] = {std::move(backlog), Clock::now(), Clock::now()};
}

base::Result<bool> WebhookDispatcher::serve(Held& held) {
  WebhookBacklog& backlog = *held.backlog;
  const bool is_idle = backlog.under_way() == 0 && !backlog.wants_tasks() && !backlog.can_begin() &&
                       Clock::now() - held.busy_at >= 2 * options_.poll_interval;
  if (is_idle || !can_deliver(backlog.webhook())) {
    ZKP_CHECK(backlog.save(""));
    return false;
  }
  const bool has_news = backlog.has_unsaved_answers();
  const auto since_save = Clock::now() - held.saved_at;
  const bool should_load = backlog.wants_tasks();
  if (since_save >= options_.lease / 4 ||
      (has_news && (should_load || since_save >= options_.poll_interval))) {
    ZKP_CHECK(backlog.save(name_));
    held.saved_at = Clock::now();
  }
  if (should_load) ZKP_CHECK(backlog.load());
  const std::size_t places = options_.shared_places / (Clock::now() < held.quick_until ? 1 : 2);
  while (backlog.under_way() == 0 || shared_under_way_ < places) {
    auto message = backlog.begin();
    if (!message) break;
    send(held.backlog, *std::move(message));
  }
  if (should_load || backlog.under_way() > 0) held.busy_at = Clock::now();
  wants_another_round_ = wants_another_round_ || backlog.wants_tasks();
  return true;
}

void WebhookDispatcher::send(const std::shared_ptr<WebhookBacklog>& backlog,
                             WebhookBacklog::Message message) {
  const store::Webhook& webhook = backlog->webhook();
  const std::string id = message.task.to_string();
  // Receivers compare the timestamp with their own time of day, so it is not the network's time.
  const std::int64_t timestamp = base::to_unix_ms(base::SystemClock().now()) / 1000;
  const std::string signature = signer_.sign(
      webhook, fmt::format("{}.{}.{}", id, timestamp, message.body), deps_.clock.now());
  const bool is_shared = backlog->under_way() > 1;
  if (is_shared) ++shared_under_way_;
  const Clock::time_point slow_from = Clock::now() + quick_time();
  poster_->send(
      {.url = webhook.url,
       .headers = {"Content-Type: application/json", "User-Agent: zkp-network", "webhook-id: " + id,
                   fmt::format("webhook-timestamp: {}", timestamp),
                   "webhook-signature: " + signature},
       .body = std::move(message.body),
       .timeout = options_.timeout},
      [this, owner = std::weak_ptr(backlog), task = message.task, is_shared,
       slow_from](auto answer) {
        const std::lock_guard lock(mutex_);
        answers_.push_back({owner, task, std::move(answer), Clock::now() < slow_from, is_shared});
        changed_.notify_one();
      });
}

}  // namespace zkp::cluster::gateway
