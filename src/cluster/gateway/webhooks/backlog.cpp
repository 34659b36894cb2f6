#include "cluster/gateway/webhooks/backlog.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "cluster/gateway/webhooks/retry_rules.h"

namespace zkp::cluster::gateway {
namespace {

using store::Retry;

constexpr std::size_t kMaxUnderWayOfWebhook = 8;
// Older untried tasks wait in the store, as retries that are due.
constexpr std::size_t kMaxUntried = 256;
constexpr std::size_t kRetriesPerRead = 64;
constexpr int kMaxEarlyFailures = 16;

}  // namespace

WebhookBacklog::WebhookBacklog(const store::Webhook& webhook, const base::Clock& clock,
                               base::Random& random)
    : clock_(clock),
      random_(random),
      webhook_(webhook),
      may_have_due_retries_(has_due_retries(webhook, clock.now())) {}

void WebhookBacklog::refresh(const store::Webhook& stored) {
  store::WebhookProgress progress = std::move(webhook_.progress);
  webhook_ = stored;
  webhook_.progress = std::move(progress);
  may_have_due_retries_ = may_have_due_retries_ || has_due_retries(stored, clock_.now());
}

store::WebhookUpdate WebhookBacklog::update(const std::string& holder) {
  const base::Time now = clock_.now();
  store::WebhookUpdate update{.id = webhook_.id, .revision = webhook_.revision++, .holder = holder};
  for (const auto& [id, retry] : std::exchange(unsaved_, {})) {
    if (retry) update.retries.push_back(*retry);
    if (!retry) update.done.push_back(id);
    if (retry && retry->due_at <= now) may_have_due_retries_ = true;
  }
  for (auto& [id, task] : open_) {
    if (std::exchange(task.is_stored, true)) continue;
    update.retries.push_back({id, 0, now});
    ++webhook_.progress.retries;
  }
  update.progress = webhook_.progress;
  has_news_ = false;
  return update;
}

bool WebhookBacklog::may_send_now() const { return may_send(webhook_.progress, clock_.now()); }

bool WebhookBacklog::is_idle() const {
  const bool has_tasks = !open_.empty() || early_failures_left_ > 0;
  return under_way_.empty() && (!has_tasks || !may_send_now()) && !wanted_place();
}

std::optional<store::StreamPlace> WebhookBacklog::wanted_place() const {
  if (!may_send_now() || !has_new_tasks(webhook_)) return std::nullopt;
  return store::StreamPlace{webhook_.project, webhook_.progress.position};
}

bool WebhookBacklog::take_piece(const store::StreamPiece& piece) {
  using Gap = store::ResultPage::Gap;
  const store::StreamCursor after =
      cursor_.value_or(store::StreamCursor{webhook_.progress.position, 0, piece.epoch});
  const auto plan =
      plan_page(piece, {webhook_.project, after, webhook_.filter, SIZE_MAX, UINT64_MAX});
  if (!plan || plan->gap == Gap::restored) return false;
  if (plan->gap == Gap::expired) webhook_.progress.expired += plan->next.position - after.position;
  cursor_ = plan->next;
  webhook_.progress.position = plan->next.position;
  webhook_.head = piece.head;
  has_news_ = true;
  for (const store::StreamEntry* entry : plan->entries) {
    const TaskId& id = entry->task.id;
    if (!unsaved_.contains(id) && open_.try_emplace(id).second) untried_.push_back(id);
  }
  for (; untried_.size() > kMaxUntried; untried_.pop_front())
    close_for_retry({untried_.front(), 0, clock_.now()});
  return true;
}

// The store also returns the retries that this backlog knows better, so the limit has room for them.
std::optional<store::WebhookStore::Due> WebhookBacklog::wanted_retries() const {
  if (!due_.empty() || !may_send_now() || under_way() >= kMaxUnderWayOfWebhook) return std::nullopt;
  const base::Time now = clock_.now(), horizon = now + kRetryHorizon;
  const std::size_t limit = kRetriesPerRead + open_.size() + unsaved_.size();
  if (early_failures_left_ > 0) return {{horizon, horizon, limit}};
  if (may_have_due_retries_) return {{now, horizon, limit}};
  const bool probes = open_.empty() && !has_news_ && webhook_.first_retry_at &&
                      is_probe_due(webhook_.progress, now);
  if (probes) return {{horizon, horizon, 1}};
  return std::nullopt;
}

void WebhookBacklog::take_retries(const std::vector<Retry>& retries) {
  for (const Retry& retry : retries) {
    if (due_.size() == kRetriesPerRead) break;
    const OpenTask task{retry.failures, true, retry.failures > 0 && retry.due_at > clock_.now()};
    if (!unsaved_.contains(retry.task) && open_.try_emplace(retry.task, task).second)
      due_.push_back(retry.task);
  }
  may_have_due_retries_ = due_.size() == kRetriesPerRead;
  if (due_.empty()) early_failures_left_ = 0;
  webhook_.first_retry_at.reset();  // Only refresh() allows another probe.
}

task::TaskId WebhookBacklog::begin_from(std::deque<TaskId>& queue, bool newest) {
  const TaskId task = newest ? queue.back() : queue.front();
  if (newest) queue.pop_back();
  if (!newest) queue.pop_front();
  under_way_[task] = Clock::now();
  return task;
}

std::optional<task::TaskId> WebhookBacklog::begin() {
  if (open_.size() == under_way() || under_way() >= kMaxUnderWayOfWebhook || !may_send_now())
    return std::nullopt;
  // Few tasks all begin at once, so they can keep their order.
  if (open_.size() <= kMaxUnderWayOfWebhook && !untried_.empty())
    return begin_from(untried_, false);
  const bool newest = std::exchange(is_turn_of_newest_, !is_turn_of_newest_) && !untried_.empty();
  return begin_from(newest || due_.empty() ? untried_ : due_, newest);
}

std::size_t WebhookBacklog::begun_after(Clock::time_point time) const {
  return static_cast<std::size_t>(std::ranges::count_if(
      under_way_ | std::views::values, [&](Clock::time_point began) { return began > time; }));
}

std::optional<task::TaskId> WebhookBacklog::begin_past_hanging(Clock::time_point hanging_since) {
  if (untried_.empty() || !may_send_now() || begun_after(hanging_since) >= kMaxUnderWayOfWebhook)
    return std::nullopt;
  return begin_from(untried_, true);
}

void WebhookBacklog::put_back(const TaskId& task) {
  under_way_.erase(task);
  (open_.at(task).failures == 0 ? untried_ : due_).push_back(task);
}

void WebhookBacklog::finish(const TaskId& task, const io::curl::Poster::Answer& answer) {
  const base::Time now = clock_.now();
  const OpenTask ended = open_.at(task);
  const bool is_first_try = ended.failures == 0;
  if (is_delivered(answer) && ((ended.is_early && early_failures_left_ > 0) ||
                               would_end_outage(webhook_.progress, is_first_try, now))) {
    early_failures_left_ = kMaxEarlyFailures;
  } else if (!is_delivered(answer) && ended.is_early && early_failures_left_ > 0) {
    --early_failures_left_;
  }
  note_answer(webhook_.progress, answer, is_first_try, now);
  if (is_delivered(answer)) return close(task);
  const std::uint64_t failures = ended.failures + (ended.is_early ? 0 : 1);
  close_for_retry(
      {task, failures, now + retry_delay(failures, answer.retry_after, random_.next_u64())});
}

void WebhookBacklog::expire(const TaskId& task) {
  ++webhook_.progress.expired;
  close(task);
}

void WebhookBacklog::close_for_retry(const Retry& retry) {
  under_way_.erase(retry.task);
  if (!open_.extract(retry.task).mapped().is_stored) ++webhook_.progress.retries;
  unsaved_[retry.task] = retry;
  has_news_ = true;
}

void WebhookBacklog::close(const TaskId& task) {
  under_way_.erase(task);
  has_news_ = true;
  if (!open_.extract(task).mapped().is_stored) return;
  unsaved_[task] = std::nullopt;
  if (webhook_.progress.retries > 0) --webhook_.progress.retries;
}

}  // namespace zkp::cluster::gateway
