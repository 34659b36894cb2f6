#pragma once

#include <condition_variable>
#include <deque>
#include <memory>
#include <mutex>
#include <stop_token>
#include <thread>
#include <vector>

#include "cluster/store/store.h"

namespace zkp::cluster::store {

// Delivers a driver's notifications to its listeners, in the order of posting. The queue is
// bounded: if listeners are too slow, the oldest notifications are dropped. It is thread-safe.
class Notifier {
 public:
  // Which thread calls the listeners: the notifier's own or, for simulations, the one that posts.
  enum class Delivery { own_thread, at_once };

  explicit Notifier(Delivery delivery = Delivery::own_thread);
  Notifier(const Notifier&) = delete;
  Notifier& operator=(const Notifier&) = delete;

  // With Delivery::own_thread, the call does not wait for the listeners.
  void post(const std::vector<Notification>& notifications);
  // The subscription may outlive the notifier.
  [[nodiscard]] std::unique_ptr<Store::Subscription> subscribe(Store::Listener listener);
  [[nodiscard]] bool has_listeners();

 private:
  class Entry;

  using Entries = std::vector<std::weak_ptr<Entry>>;

  static void deliver(const std::deque<Notification>& notifications, const Entries& entries);
  void run(const std::stop_token& stop);

  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::deque<Notification> notifications_;
  Entries entries_;
  // The thread runs only with Delivery::own_thread. It uses the other members, so it comes last.
  std::jthread thread_;
};

}  // namespace zkp::cluster::store
