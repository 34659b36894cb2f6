#include "services/gateway/tasks/task_watch.h"

#include <boost/asio.hpp>

namespace zkp::services::gateway {

namespace asio = boost::asio;
using network::task::TaskId;

// `timer` and `raised` are used only on the timer's executor, which is a strand.
struct TaskWatch::Signal {
  Signal(WakeOn events, const asio::any_io_executor& executor) : wake_on(events), timer(executor) {}
  const WakeOn wake_on;
  asio::steady_timer timer;
  bool raised = false;
};

TaskWatch::TaskWatch(network::store::Store& store)
    : subscription_(
          store.subscribe([this](const auto& notification) { on_notification(notification); })) {}

TaskWatch::~TaskWatch() = default;

void TaskWatch::on_notification(const network::store::Notification& notification) {
  if (notification.kind != network::store::Notification::Kind::task_changed) return;
  const std::lock_guard lock(mutex_);
  const auto [begin, end] = signals_.equal_range(notification.id);
  for (auto it = begin; it != end; ++it) {
    if (it->second->wake_on == WakeOn::any_change || is_terminal(notification.status))
      raise(it->second);
  }
}

void TaskWatch::raise(const std::shared_ptr<Signal>& signal) {
  asio::post(signal->timer.get_executor(), [signal] {
    signal->raised = true;
    signal->timer.cancel();
  });
}

void TaskWatch::close() {
  closed_ = true;
  const std::lock_guard lock(mutex_);
  for (const auto& [id, signal] : signals_) raise(signal);
}

std::unique_ptr<TaskWatch::Watcher> TaskWatch::watch(const TaskId& id, WakeOn wake_on,
                                                     const asio::any_io_executor& executor) {
  auto signal = std::make_shared<Signal>(wake_on, executor);
  {
    const std::lock_guard lock(mutex_);
    signals_.emplace(id, signal);
  }
  return std::make_unique<Watcher>(*this, id, std::move(signal));
}

TaskWatch::Watcher::Watcher(TaskWatch& watch, const TaskId& id, std::shared_ptr<Signal> signal)
    : watch_(watch), id_(id), signal_(std::move(signal)) {}

TaskWatch::Watcher::~Watcher() {
  const std::lock_guard lock(watch_.mutex_);
  const auto [begin, end] = watch_.signals_.equal_range(id_);
  for (auto it = begin; it != end; ++it) {
    if (it->second != signal_) continue;
    watch_.signals_.erase(it);
    return;
  }
}

asio::awaitable<void> TaskWatch::Watcher::wait(std::chrono::milliseconds max_wait) {
  if (!signal_->raised && !watch_.closed()) {
    signal_->timer.expires_after(max_wait);
    co_await signal_->timer.async_wait(asio::as_tuple(asio::use_awaitable));
  }
  signal_->raised = false;
}

}  // namespace zkp::services::gateway
