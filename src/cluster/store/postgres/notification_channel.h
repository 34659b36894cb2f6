#pragma once

#include <deque>
#include <memory>
#include <mutex>
#include <span>
#include <stop_token>
#include <string>
#include <thread>
#include <vector>

#include "cluster/store/notifier.h"
#include "cluster/store/postgres/primary.h"

namespace zkp::cluster::store::postgres {

// The maximum number of notifications in the payload of one NOTIFY.
inline constexpr std::size_t kMaxInPayload = 200;
std::string encode_notifications(std::span<const Notification> notifications);
// Parses a payload. It skips unknown kinds, which a newer version of the program may have sent.
std::vector<Notification> decode_notifications(std::string_view payload);

// Exchanges notifications with other processes through PostgreSQL's LISTEN and NOTIFY. It has its
// own connection and thread, and sends at most one NOTIFY every 10 ms. The writing transactions do
// not send it themselves, because PostgreSQL commits transactions with a NOTIFY one after the
// other. While the server is unreachable, notifications are lost.
//
// Each NOTIFY costs a transaction for each connection that listens. The channel therefore listens
// only while the notifier has listeners, and a notification that a task is assigned or running
// waits up to 100 ms to be combined with others.
class NotificationChannel {
 public:
  // Posts what other processes send to `notifier`, which must outlive the channel.
  NotificationChannel(PostgresOptions options, Notifier& notifier);
  ~NotificationChannel();
  NotificationChannel(const NotificationChannel&) = delete;
  NotificationChannel& operator=(const NotificationChannel&) = delete;

  // Queues notifications for the other processes and returns at once. If the queue is full, the
  // oldest ones are dropped. It is thread-safe.
  void send(const std::vector<Notification>& notifications);
  // Tells the channel that the notifier has a new listener. It is thread-safe.
  void wake() const;

 private:
  using Clock = std::chrono::steady_clock;

  void run(const std::stop_token& stop);
  void serve(const std::stop_token& stop, PgConnection& connection);
  bool send_some(PgConnection& connection);
  void wait(int socket, Clock::time_point until);
  Clock::time_point due();

  const PostgresOptions options_;
  const std::shared_ptr<Primary> primary_ = Primary::of(options_);
  Notifier& notifier_;
  int wake_up_;  // An eventfd.
  std::mutex mutex_;
  std::deque<Notification> outgoing_;
  // The time at which to send outgoing_.
  Clock::time_point due_ = Clock::time_point::max();
  std::jthread thread_;  // The thread uses the other members, so it comes last.
};

}  // namespace zkp::cluster::store::postgres
