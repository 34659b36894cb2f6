#include "cluster/store/notifier.h"

#include <algorithm>
#include <utility>

namespace zkp::cluster::store {
namespace {

constexpr std::size_t kMaxNotifications = 16'384;

}  // namespace

// A listener, owned by its subscription. call() holds the mutex, so end() waits for a running call.
class Notifier::Entry {
 public:
  explicit Entry(Store::Listener listener) : listener_(std::move(listener)) {}

  void call(const Notification& notification) {
    const std::lock_guard lock(mutex_);
    if (listener_) listener_(notification);
  }
  void end() {
    const std::lock_guard lock(mutex_);
    listener_ = nullptr;
  }

 private:
  std::mutex mutex_;
  Store::Listener listener_;
};

Notifier::Notifier(Delivery delivery) {
  if (delivery == Delivery::at_once) return;
  thread_ = std::jthread([this](const std::stop_token& stop) { run(stop); });
}

void Notifier::post(const std::vector<Notification>& notifications) {
  if (notifications.empty()) return;
  if (!thread_.joinable()) {
    deliver({notifications.begin(), notifications.end()}, entries_);
    return;
  }
  {
    const std::lock_guard lock(mutex_);
    notifications_.insert(notifications_.end(), notifications.begin(), notifications.end());
    while (notifications_.size() > kMaxNotifications) notifications_.pop_front();
  }
  changed_.notify_one();
}

std::unique_ptr<Store::Subscription> Notifier::subscribe(Store::Listener listener) {
  class Subscription final : public Store::Subscription {
   public:
    explicit Subscription(std::shared_ptr<Entry> entry) : entry_(std::move(entry)) {}
    ~Subscription() override { entry_->end(); }

   private:
    std::shared_ptr<Entry> entry_;
  };

  auto entry = std::make_shared<Entry>(std::move(listener));
  const std::lock_guard lock(mutex_);
  std::erase_if(entries_, [](const auto& old) { return old.expired(); });
  entries_.push_back(entry);
  return std::make_unique<Subscription>(std::move(entry));
}

bool Notifier::has_listeners() {
  const std::lock_guard lock(mutex_);
  return std::ranges::any_of(entries_, [](const auto& entry) { return !entry.expired(); });
}

void Notifier::deliver(const std::deque<Notification>& notifications, const Entries& entries) {
  for (const Notification& notification : notifications) {
    for (const auto& entry : entries) {
      if (const auto listener = entry.lock()) listener->call(notification);
    }
  }
}

void Notifier::run(const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  while (changed_.wait(lock, stop, [this] { return !notifications_.empty(); })) {
    const auto notifications = std::exchange(notifications_, {});
    const auto entries = entries_;
    lock.unlock();
    deliver(notifications, entries);
    lock.lock();
  }
}

}  // namespace zkp::cluster::store
