#include "cluster/gateway/webhooks/dispatcher.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include <fmt/format.h>

#include "base/hex.h"
#include "base/log/log.h"
#include "cluster/gateway/webhooks/events.h"
#include "cluster/gateway/webhooks/retry_rules.h"

namespace zkp::cluster::gateway {
namespace {

// While tasks end, the webhooks are read this often, and a millisecond later for each one.
constexpr std::chrono::milliseconds kMinReadInterval{100};
// A round reads about this many entries of streams, divided among the places from which it reads.
constexpr std::size_t kEntriesPerRound = 1024, kMinEntriesPerPlace = 8;
// An event counts towards the memory only once it is built, and it can have megabytes.
constexpr std::size_t kEventsPerRead = 8;
// With this many changed retries, a webhook does not wait for the next regular commit.
constexpr std::size_t kMaxUnsavedRetries = 512;

}  // namespace

WebhookDispatcher::WebhookDispatcher(WebhookOptions options, const Dependencies& deps,
                                     std::unique_ptr<io::curl::Poster> poster)
    : options_(std::move(options)),
      deps_(deps),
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
    save();
    read_streams();
    read_retries();
    deliver();
  }
  // Another gateway can go on at once. If the store fails, the leases expire instead.
  std::vector<store::WebhookUpdate> updates;
  for (const auto& [id, held] : held_) updates.push_back(held.backlog->update(""));
  if (!updates.empty()) (void)deps_.store.webhooks().update(updates);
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
  for (const auto& [delivery, answer, is_quick] : answers) {
    if (delivery.has_shared_place) --shared_under_way_;
    const auto backlog = delivery.backlog.lock();
    if (!backlog) continue;
    backlog->finish(delivery.task, answer);
    if (is_quick) held_.at(backlog->webhook().id).quick_until = Clock::now() + quick_time();
  }
}

void WebhookDispatcher::read_webhooks() {
  const auto webhooks = deps_.store.webhooks().list({});
  read_at_ = Clock::now();
  short_of_memory_.clear();
  if (!webhooks.ok()) return;
  std::map<std::string, Seen> seen_before = std::exchange(seen_, {});
  std::map<std::string, Held> held_before = std::exchange(held_, {});
  for (const store::Webhook& webhook : *webhooks) {
    const auto known = seen_before.find(webhook.id);
    Seen& seen = seen_[webhook.id] =
        known == seen_before.end() ? Seen{webhook.revision, read_at_} : known->second;
    if (std::exchange(seen.revision, webhook.revision) != webhook.revision) seen.since = read_at_;
    log_problem(webhook, seen);
    auto held = held_before.extract(webhook.id);
    if (held && webhook.holder == name_ &&
        held.mapped().backlog->webhook().revision == webhook.revision) {
      held.mapped().backlog->refresh(webhook);
      held_.insert(std::move(held));
    } else if (should_take(webhook)) {
      held_[webhook.id] = {std::make_shared<WebhookBacklog>(webhook, deps_.clock, deps_.random),
                           read_at_};
    }
  }
}

// A problem is logged once, however often its receiver changes between success and failure.
void WebhookDispatcher::log_problem(const store::Webhook& webhook, Seen& seen) const {
  const std::optional<Problem> problem = deps_.health.problem_of(webhook);
  if (!problem) {
    if (webhook.progress.retries == 0) seen.logged_state.reset();
    return;
  }
  const WebhookState state = std::max(deps_.health.state_of(webhook), WebhookState::failing);
  if (std::exchange(seen.logged_state, state) != state)
    base::log_warning("Project {}: {}", webhook.project.value, problem->message);
}

bool WebhookDispatcher::should_take(const store::Webhook& webhook) const {
  const base::Time now = deps_.clock.now();
  const bool has_work = has_new_tasks(webhook) || has_due_retries(webhook, now) ||
                        is_probe_due(webhook.progress, now);
  const bool is_free = webhook.holder.empty() || webhook.holder == name_ ||
                       read_at_ - seen_.at(webhook.id).since >= options_.lease;
  return has_work && is_free && may_send(webhook.progress, now) &&
         deps_.health.can_deliver(webhook);
}

// Takes, renews and releases leases, and stores the progress.
void WebhookDispatcher::save() {
  const Clock::time_point now = Clock::now();
  const bool is_regular = now - saved_at_ >= options_.poll_interval;
  if (is_regular) saved_at_ = now;
  std::vector<store::WebhookUpdate> updates;
  for (auto& [id, held] : held_) {
    WebhookBacklog& backlog = *held.backlog;
    if (!backlog.is_idle()) held.busy_at = now;
    const bool is_done = held.saved_at && backlog.under_way() == 0 &&
                         (!deps_.health.can_deliver(backlog.webhook()) ||
                          now - held.busy_at >= 2 * options_.poll_interval);
    const bool is_urgent = !held.saved_at || backlog.unsaved_retries() >= kMaxUnsavedRetries;
    if (!is_urgent && !(is_regular && (is_done || backlog.has_news() ||
                                       now - *held.saved_at >= options_.lease / 4))) {
      continue;
    }
    updates.push_back(backlog.update(is_done ? "" : name_));
    held.saved_at = now;
  }
  if (updates.empty()) return;
  const auto applied = deps_.store.webhooks().update(updates);
  if (!applied.ok()) base::log_info("Webhooks wait: {}", applied.error().message);
  for (const store::WebhookUpdate& update : updates) {
    if (update.holder.empty() || !applied.ok() || !applied->contains(update.id))
      held_.erase(update.id);
  }
}

// The webhooks of a project are mostly at the same place, and then share one piece.
void WebhookDispatcher::read_streams() {
  std::map<store::StreamPlace, std::vector<std::string>> readers;
  for (const auto& [id, held] : held_) {
    if (const auto place = held.backlog->wanted_place()) readers[*place].push_back(id);
  }
  if (readers.empty()) return;
  const auto places = readers | std::views::keys;
  const auto pieces =
      deps_.store.results().read({places.begin(), places.end()},
                                 std::max(kEntriesPerRound / readers.size(), kMinEntriesPerPlace));
  if (!pieces.ok()) return base::log_info("Webhooks wait: {}", pieces.error().message);
  auto piece = pieces->begin();
  for (const auto& [place, ids] : readers) {
    for (const std::string& id : ids) {
      WebhookBacklog& backlog = *held_.at(id).backlog;
      if (!backlog.take_piece(*piece)) {
        held_.erase(id);
      } else if (backlog.wanted_place()) {
        wants_another_round_ = true;
      }
    }
    ++piece;
  }
}

void WebhookDispatcher::read_retries() {
  for (const auto& [id, held] : held_) {
    const auto wanted = held.backlog->wanted_retries();
    if (!wanted) continue;
    const auto retries = deps_.store.webhooks().due_retries(id, *wanted);
    if (!retries.ok()) return base::log_info("Webhooks wait: {}", retries.error().message);
    held.backlog->take_retries(*retries);
  }
}

void WebhookDispatcher::begin_deliveries(Held& held, std::vector<Delivery>& deliveries) {
  WebhookBacklog& backlog = *held.backlog;
  const auto add = [&](const std::optional<task::TaskId>& task) {
    if (!task) return false;
    deliveries.push_back({held.backlog, *task, backlog.under_way() > 1});
    if (deliveries.back().has_shared_place) ++shared_under_way_;
    held.busy_at = Clock::now();
    return true;
  };
  const std::size_t all = options_.shared_places;
  const std::size_t places = Clock::now() < held.quick_until ? all : all / 2;
  while ((backlog.under_way() == 0 || shared_under_way_ < places) && add(backlog.begin())) {
  }
  const Clock::time_point hanging_since = Clock::now() - quick_time();
  while (shared_under_way_ < all / 2 && add(backlog.begin_past_hanging(hanging_since))) {
  }
  if (shared_under_way_ < all * 3 / 4 && backlog.begun_after(hanging_since) == 0)
    add(backlog.begin_past_hanging(hanging_since));
}

// The webhooks of a project share the reading of their events.
void WebhookDispatcher::deliver() {
  std::map<statement::ProjectId, std::vector<Delivery>> of_projects;
  for (auto& [id, held] : held_) {
    const store::Webhook& webhook = held.backlog->webhook();
    if (!held.backlog->is_idle() && !short_of_memory_.contains(webhook.project) &&
        deps_.health.can_deliver(webhook))
      begin_deliveries(held, of_projects[webhook.project]);
  }
  for (auto& [project, deliveries] : of_projects) {
    std::ranges::sort(deliveries, {}, &Delivery::task);
    for (auto next = deliveries.begin(); next != deliveries.end();) {
      std::vector<task::TaskId> ids;
      const auto first = next;
      for (; next != deliveries.end() && ids.size() < kEventsPerRead; ++next) {
        if (ids.empty() || ids.back() != next->task) ids.push_back(next->task);
      }
      const auto events = read_events(deps_.store.tasks(), deps_.results, project, ids);
      if (!events.ok())
        base::log_info("The webhooks of project {} wait: {}", project.value,
                       events.error().message);
      for (const Delivery& delivery : std::ranges::subrange(first, next)) {
        if (!send(delivery, events) && delivery.has_shared_place) --shared_under_way_;
      }
    }
  }
}

bool WebhookDispatcher::send(const Delivery& delivery,
                             const base::Result<std::map<task::TaskId, std::string>>& events) {
  const auto backlog = delivery.backlog.lock();
  if (!backlog) return false;
  const store::Webhook& webhook = backlog->webhook();
  if (!events.ok()) {
    backlog->put_back(delivery.task);
    if (events.error().code == base::ErrorCode::conflict) held_.erase(webhook.id);
    return false;
  }
  const auto event = events->find(delivery.task);
  if (event == events->end()) {
    backlog->expire(delivery.task);
    wants_another_round_ = true;
    return false;
  }
  const std::string& body = event->second;
  const auto memory = std::make_shared<io::http::Budget::Reservation>(deps_.memory);
  memory->set_owner(webhook.project.value);
  if (!memory->grow(body.size())) {
    short_of_memory_.insert(webhook.project);
    backlog->put_back(delivery.task);
    return false;
  }
  const std::string id = delivery.task.to_string();
  // Receivers compare the timestamp with their own time of day, so it is not the network's time.
  const std::int64_t timestamp = base::to_unix_ms(base::SystemClock().now()) / 1000;
  const std::string signature =
      deps_.signer.sign(webhook, fmt::format("{}.{}.{}", id, timestamp, body), deps_.clock.now());
  poster_->send({.url = webhook.url,
                 .headers = {"Content-Type: application/json", "User-Agent: zkp-network",
                             "webhook-id: " + id, fmt::format("webhook-timestamp: {}", timestamp),
                             "webhook-signature: " + signature},
                 .body = body,
                 .timeout = options_.timeout},
                [this, delivery, memory, slow_from = Clock::now() + quick_time()](auto answer) {
                  const std::lock_guard lock(mutex_);
                  answers_.push_back({delivery, std::move(answer), Clock::now() < slow_from});
                  changed_.notify_one();
                });
  return true;
}

}  // namespace zkp::cluster::gateway
