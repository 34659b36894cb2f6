#include "cluster/gateway/webhooks/backlog.h"

#include <algorithm>
#include <utility>

#include "cluster/gateway/requests/replies.h"
#include "cluster/gateway/webhooks/retry_rules.h"

namespace zkp::cluster::gateway {
namespace {

using store::ResultPage;
using store::Retry;

constexpr std::size_t kMaxUnderWayOfWebhook = 8;
// One load() reads this much of new tasks, and as much again of retries.
constexpr std::size_t kTasksPerLoad = 64;
constexpr std::uint64_t kResultBytesPerLoad = 256 << 10;

}  // namespace

std::string event_type_of(task::Status status) { return std::string("task.") + name_of(status); }

WebhookBacklog::WebhookBacklog(const store::Webhook& webhook, const Dependencies& deps)
    : deps_(deps),
      webhook_(webhook),
      cursor_{.position = webhook.progress.position},
      may_have_due_retries_(has_due_retries(webhook, deps.clock.now())) {}

void WebhookBacklog::refresh(const store::Webhook& stored) {
  store::WebhookProgress progress = std::move(webhook_.progress);
  webhook_ = stored;
  webhook_.progress = std::move(progress);
  may_have_due_retries_ = has_due_retries(stored, deps_.clock.now());
}

base::Status WebhookBacklog::save(const std::string& holder) {
  store::WebhookUpdate update = std::exchange(unsaved_, {});
  for (auto& [id, task] : open_) {
    if (std::exchange(task.is_stored, true)) continue;
    update.retries.push_back({id, 0, deps_.clock.now()});
    ++webhook_.progress.retries;
  }
  update.id = webhook_.id;
  update.revision = webhook_.revision++;
  update.holder = holder;
  update.progress = webhook_.progress;
  has_unsaved_answers_ = false;
  ZKP_TRY(const auto outcome, deps_.store.webhooks().update(update));
  if (outcome == task::Outcome::applied) return {};
  return Error{ErrorCode::conflict, "the webhook was changed, or another gateway has it"};
}

bool WebhookBacklog::has_room() const {
  return may_send(webhook_.progress, deps_.clock.now()) &&
         under_way() < (is_receiver_down(webhook_.progress) ? 1 : kMaxUnderWayOfWebhook);
}

bool WebhookBacklog::wants_tasks() const {
  return queue_.empty() && has_room() && (may_have_due_retries_ || has_new_tasks(webhook_));
}

// A receiver that is down is probed with a new task if there is one, which it cannot have refused.
base::Status WebhookBacklog::load() {
  const bool is_probe = is_receiver_down(webhook_.progress);
  const std::size_t limit = is_probe ? 1 : kTasksPerLoad;
  if (has_new_tasks(webhook_)) ZKP_CHECK(load_new_tasks(limit));
  if (may_have_due_retries_ && (!is_probe || queue_.empty())) return load_retries(limit);
  return {};
}

base::Status WebhookBacklog::load_new_tasks(std::size_t limit) {
  ZKP_TRY(ResultPage page, read_results(deps_.store, {webhook_.project, cursor_, webhook_.filter,
                                                      limit, kResultBytesPerLoad}));
  // A restore needs nothing more, because it has taken the webhook back together with the stream.
  if (page.gap == ResultPage::Gap::expired)
    webhook_.progress.expired += page.next.position - cursor_.position;
  cursor_ = page.next;
  webhook_.progress.position = cursor_.position;
  if (!page.has_more) webhook_.head = cursor_.position;
  std::vector<task::Task> tasks;
  for (ResultPage::Item& item : page.results) {
    if (open_.emplace(item.task.id, OpenTask()).second) tasks.push_back(std::move(item.task));
  }
  return enqueue(tasks);
}

base::Status WebhookBacklog::load_retries(std::size_t limit) {
  const base::Time now = deps_.clock.now();
  ZKP_TRY(std::vector<Retry> due,
          deps_.store.webhooks().due_retries(webhook_.id,
                                             {now, now + kRetryHorizon, limit + under_way()}));
  std::erase_if(due, [this](const Retry& retry) { return open_.contains(retry.task); });
  may_have_due_retries_ = !due.empty();
  if (due.empty()) return {};
  std::vector<TaskId> ids;
  ids.reserve(due.size());
  for (const Retry& retry : due) ids.push_back(retry.task);
  ZKP_TRY(const auto outlines, deps_.store.tasks().outlines(webhook_.project, ids));

  ids.clear();
  std::uint64_t size_bytes = 0;
  for (const Retry& retry : due) {
    const auto found = std::ranges::find(outlines, retry.task, &store::TaskOutline::id);
    if (found == outlines.end()) {
      ++webhook_.progress.expired;
      forget_retry(retry.task);
    } else if (size_bytes < kResultBytesPerLoad) {
      size_bytes += found->result_bytes;
      ids.push_back(retry.task);
    }
  }
  ZKP_TRY(const auto tasks, deps_.store.tasks().find_all(webhook_.project, ids));
  for (const task::Task& task : tasks)
    open_[task.id] = {std::ranges::find(due, task.id, &Retry::task)->failures, true};
  return enqueue(tasks);
}

base::Status WebhookBacklog::enqueue(const std::vector<task::Task>& tasks) {
  // Only admins can make webhooks.
  ResultWriter writer(deps_.results, {.project = webhook_.project, .role = store::Role::admin});
  for (const task::Task& task : tasks) {
    if (!task.finished_at) return Error{ErrorCode::conflict, "the database was restored"};
    ZKP_TRY(const auto data, writer.write(task));
    queue_.push_back({task.id, json_text({{"type", event_type_of(task.status)},
                                          {"timestamp", base::to_rfc3339(*task.finished_at)},
                                          {"data", data}})});
  }
  return {};
}

std::optional<WebhookBacklog::Message> WebhookBacklog::begin() {
  if (!can_begin()) return std::nullopt;
  Message message = std::move(queue_.front());
  queue_.pop_front();
  return message;
}

void WebhookBacklog::finish(const TaskId& task, const io::curl::Poster::Answer& answer) {
  const base::Time now = deps_.clock.now();
  const OpenTask ended = open_.at(task);
  open_.erase(task);
  note_answer(webhook_.progress, answer, ended.failures == 0, now);
  has_unsaved_answers_ = true;
  if (is_delivered(answer)) {
    if (ended.is_stored) forget_retry(task);
    return;
  }
  const std::uint64_t failures = ended.failures + 1;
  unsaved_.retries.push_back(
      {task, failures, now + retry_delay(failures, answer.retry_after, deps_.random.next_u64())});
  if (!ended.is_stored) ++webhook_.progress.retries;
}

void WebhookBacklog::forget_retry(const TaskId& task) {
  unsaved_.done.push_back(task);
  if (webhook_.progress.retries > 0) --webhook_.progress.retries;
  has_unsaved_answers_ = true;
}

}  // namespace zkp::cluster::gateway
