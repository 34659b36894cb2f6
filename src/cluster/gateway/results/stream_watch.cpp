#include "cluster/gateway/results/stream_watch.h"

#include <set>

#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>

#include "base/pause.h"

namespace zkp::cluster::gateway {
namespace {

// The pause between two reads bounds the database's work, however many tasks end.
constexpr std::chrono::milliseconds kMinPauseOfWatch{50};
constexpr std::size_t kProjectsPerMillisecond = 5;

}  // namespace

StreamWatch::StreamWatch(store::Store& store, std::chrono::milliseconds poll_interval,
                         std::chrono::milliseconds rest_per_reader)
    : store_(store.results()),
      poll_interval_(poll_interval),
      rest_per_reader_(rest_per_reader),
      subscription_(store.subscribe([this](const store::Notification& notification) {
        if (!is_terminal(notification.status)) return;
        const std::lock_guard lock(mutex_);
        if (waiters_.empty()) return;
        should_read_ = true;
        changed_.notify_one();
      })),
      thread_([this](const std::stop_token& stop) { run(stop); }) {}

boost::asio::awaitable<bool> StreamWatch::wait(const statement::ProjectId& project,
                                               std::uint64_t position,
                                               std::chrono::milliseconds max_wait) {
  const auto wakeup = std::make_shared<io::http::Wakeup>(co_await boost::asio::this_coro::executor);
  {
    const std::lock_guard lock(mutex_);
    if (closed_) co_return false;
    waiters_.push_back({project, position, wakeup});
    should_read_ = true;  // A task may have ended since the caller's read.
    changed_.notify_one();
  }
  const bool is_raised = co_await wakeup->wait(max_wait);
  co_return is_raised && !closed_;
}

void StreamWatch::close() {
  {
    const std::lock_guard lock(mutex_);
    closed_ = true;
    for (const Waiter& waiter : waiters_) {
      if (const auto wakeup = waiter.wakeup.lock()) wakeup->raise();
    }
  }
  thread_ = {};
  subscription_.reset();
}

void StreamWatch::run(const std::stop_token& stop) {
  std::size_t projects = 0;
  do {
    {
      std::unique_lock lock(mutex_);
      changed_.wait_for(lock, stop, poll_interval_, [this] { return should_read_; });
      should_read_ = false;
    }
    projects = wake_waiters();
  } while (base::pause(
      kMinPauseOfWatch + std::chrono::milliseconds(projects / kProjectsPerMillisecond), stop));
}

std::size_t StreamWatch::wake_waiters() {
  const auto now = std::chrono::steady_clock::now();
  std::erase_if(resting_until_, [&](const auto& entry) { return entry.second <= now; });
  std::vector<Waiter> asking;
  {
    const std::lock_guard lock(mutex_);
    waiters_.remove_if([](const Waiter& waiter) { return waiter.wakeup.expired(); });
    for (const Waiter& waiter : waiters_) {
      if (resting_until_.contains(waiter.project)) {
        should_read_ = true;
      } else if (!closed_) {
        asking.push_back(waiter);
      }
    }
  }
  if (asking.empty()) return 0;
  std::set<statement::ProjectId> projects;
  for (const Waiter& waiter : asking) projects.insert(waiter.project);
  const auto heads = store_.heads({projects.begin(), projects.end()});
  for (const Waiter& waiter : asking) {
    if (!heads.ok() || heads->at(waiter.project) == waiter.position) continue;
    resting_until_.try_emplace(waiter.project, now).first->second += rest_per_reader_;
    if (const auto wakeup = waiter.wakeup.lock()) wakeup->raise();
  }
  return projects.size();
}

}  // namespace zkp::cluster::gateway
