#include "cluster/gateway/tasks/task_watch.h"

#include <algorithm>
#include <unordered_set>

#include "io/http/wakeup.h"

namespace zkp::cluster::gateway {

namespace asio = boost::asio;
using task::TaskId;

struct TaskWatch::Signal : io::http::Wakeup {
  Signal(WakeOn events, const std::vector<TaskId>& ids, const asio::any_io_executor& executor)
      : Wakeup(executor), wake_on(events), unfinished(ids.begin(), ids.end()) {}
  const WakeOn wake_on;
  std::unordered_set<TaskId> unfinished;  // TaskWatch::mutex_ guards it.
};

TaskWatch::TaskWatch(store::Store& store)
    : subscription_(
          store.subscribe([this](const auto& notification) { on_notification(notification); })) {}

TaskWatch::~TaskWatch() = default;

void TaskWatch::on_notification(const store::Notification& notification) {
  if (notification.kind != store::Notification::Kind::task_changed) return;
  const std::lock_guard lock(mutex_);
  const auto [begin, end] = signals_.equal_range(notification.id);
  for (auto it = begin; it != end; ++it) {
    Signal& signal = *it->second;
    if (is_terminal(notification.status)) signal.unfinished.erase(notification.id);
    if (signal.wake_on == WakeOn::any_change || signal.unfinished.empty()) signal.raise();
  }
}

void TaskWatch::close() {
  closed_ = true;
  const std::lock_guard lock(mutex_);
  for (const auto& [id, signal] : signals_) signal->raise();
}

std::unique_ptr<TaskWatch::Watcher> TaskWatch::watch_all(std::vector<TaskId> ids, WakeOn wake_on,
                                                         const asio::any_io_executor& executor) {
  auto signal = std::make_shared<Signal>(wake_on, ids, executor);
  {
    const std::lock_guard lock(mutex_);
    for (const TaskId& id : ids) signals_.emplace(id, signal);
  }
  return std::make_unique<Watcher>(*this, std::move(ids), std::move(signal));
}

TaskWatch::Watcher::Watcher(TaskWatch& watch, std::vector<TaskId> ids,
                            std::shared_ptr<Signal> signal)
    : watch_(watch), ids_(std::move(ids)), signal_(std::move(signal)) {}

TaskWatch::Watcher::~Watcher() {
  const std::lock_guard lock(watch_.mutex_);
  for (const TaskId& id : ids_) {
    const auto [begin, end] = watch_.signals_.equal_range(id);
    watch_.signals_.erase(
        std::find_if(begin, end, [this](const auto& entry) { return entry.second == signal_; }));
  }
}

asio::awaitable<void> TaskWatch::Watcher::wait(std::chrono::milliseconds max_wait) {
  if (!watch_.closed()) co_await signal_->wait(max_wait);
}

void TaskWatch::Watcher::forget(const TaskId& id) {
  const std::lock_guard lock(watch_.mutex_);
  if (signal_->unfinished.erase(id) > 0 && signal_->unfinished.empty()) signal_->raise();
}

}  // namespace zkp::cluster::gateway
