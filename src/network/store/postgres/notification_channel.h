#pragma once

#include <deque>
#include <memory>
#include <mutex>
#include <span>
#include <stop_token>
#include <string>
#include <thread>
#include <vector>

#include "network/store/notifier.h"
#include "network/store/postgres/primary.h"

namespace zkp::network::store::postgres {

// The payload of a NOTIFY, for decode_notifications().
// REQUIRES: at most kMaxInPayload notifications.
inline constexpr std::size_t kMaxInPayload = 200;
std::string encode_notifications(std::span<const Notification> notifications);
// Skips unknown kinds: a newer version of the program may have sent them.
std::vector<Notification> decode_notifications(std::string_view payload);

// Exchanges notifications with other processes through PostgreSQL's LISTEN and NOTIFY. It has its
// own connection and thread, and sends at most one NOTIFY every 10 ms. The transactions themselves
// do not send it, because PostgreSQL commits transactions with a NOTIFY one after the other. While
// the server is unreachable, notifications are lost.
// Each NOTIFY costs a transaction for each connection that listens. So the channel listens only
// while the notifier has listeners, and news that a task is assigned or runs waits up to 100 ms for
// other news.
class NotificationChannel {
 public:
  // Posts what other processes send to `notifier`, which must outlive the channel.
  NotificationChannel(PostgresOptions options, Notifier& notifier);
  ~NotificationChannel();
  NotificationChannel(const NotificationChannel&) = delete;
  NotificationChannel& operator=(const NotificationChannel&) = delete;

  // Queues notifications for the other processes and returns at once. If the queue is full, the
  // oldest ones are dropped. Thread-safe.
  void send(const std::vector<Notification>& notifications);
  // Call this when the notifier has got a listener. Thread-safe.
  void wake() const;

 private:
  using Clock = std::chrono::steady_clock;

  void run(const std::stop_token& stop);
  void serve(const std::stop_token& stop, Connection& connection);
  bool send_some(Connection& connection);
  void wait(int socket, Clock::time_point until);
  Clock::time_point due();

  const PostgresOptions options_;
  const std::shared_ptr<Primary> primary_ = Primary::of(options_);
  Notifier& notifier_;
  int wake_up_;  // an eventfd
  std::mutex mutex_;
  std::deque<Notification> outgoing_;
  Clock::time_point due_ = Clock::time_point::max();  // when to send outgoing_
  std::jthread thread_;                               // last: uses everything above
};

}  // namespace zkp::network::store::postgres
