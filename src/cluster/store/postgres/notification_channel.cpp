#include "cluster/store/postgres/notification_channel.h"

#include <algorithm>
#include <array>
#include <optional>
#include <poll.h>
#include <unistd.h>

#include <sys/eventfd.h>

namespace zkp::cluster::store::postgres {
namespace {

using task::Status;

// The minimum time between two NOTIFYs, and how long an is_progress() notification may wait.
constexpr std::chrono::milliseconds kInterval{10}, kProgressDelay{100};
// The pause before a reconnection doubles from the first value to the second.
constexpr std::chrono::milliseconds kFirstPause{50}, kMaxPause{1000};
constexpr std::size_t kMaxOutgoing = 16'384;
constexpr std::size_t kIdLength = 36;

// A NOTIFY does not wait for the disk, because a notification may be lost.
constexpr const char* kBeginSession = "SET synchronous_commit = off";
constexpr const char* kListen = "LISTEN zkp_notifications";
constexpr const char* kUnlisten = "UNLISTEN zkp_notifications";
constexpr PgQuery kNotify{"notify", "SELECT pg_notify('zkp_notifications', $1)"};

// A notification is a letter and, if it is about a task, the task's id.
constexpr char kSubmitted = 'S', kCircuit = 'C';
constexpr std::array<std::pair<char, Status>, 6> kStatuses = {{{'p', Status::pending},
                                                               {'a', Status::assigned},
                                                               {'r', Status::running},
                                                               {'c', Status::completed},
                                                               {'f', Status::failed},
                                                               {'x', Status::cancelled}}};
// PostgreSQL accepts payloads of less than 8000 bytes.
static_assert(kMaxInPayload * (1 + kIdLength) < 8000);

char letter_of(const Notification& notification) {
  if (notification.kind == Notification::Kind::submitted) return kSubmitted;
  const auto* const known =
      std::ranges::find(kStatuses, notification.status, &std::pair<char, Status>::second);
  return known->first;
}

// Returns whether the notification is only shown in event streams, and no program has to act on it.
bool is_progress(const Notification& notification) {
  return notification.kind == Notification::Kind::task_changed &&
         (notification.status == Status::assigned || notification.status == Status::running);
}

std::optional<Notification> task_notification(char letter, const TaskId& id) {
  if (letter == kSubmitted) return Notification{Notification::Kind::submitted, id, Status::pending};
  const auto* const known = std::ranges::find(kStatuses, letter, &std::pair<char, Status>::first);
  if (known == kStatuses.end()) return std::nullopt;
  return Notification{Notification::Kind::task_changed, id, known->second};
}

}  // namespace

std::string encode_notifications(std::span<const Notification> notifications) {
  ZKP_ASSERT(notifications.size() <= kMaxInPayload);
  std::string payload;
  for (const Notification& notification : notifications) {
    if (notification.kind == Notification::Kind::circuit_changed) {
      payload += kCircuit;
    } else {
      payload += letter_of(notification);
      payload += notification.id.to_string();
    }
  }
  return payload;
}

std::vector<Notification> decode_notifications(std::string_view payload) {
  std::vector<Notification> notifications;
  while (!payload.empty()) {
    const char letter = payload.front();
    payload.remove_prefix(1);
    if (letter == kCircuit) {
      notifications.push_back({Notification::Kind::circuit_changed, {}, {}});
      continue;
    }
    const auto id = TaskId::parse(payload.substr(0, kIdLength));
    if (!id) break;
    payload.remove_prefix(kIdLength);
    if (const auto notification = task_notification(letter, *id))
      notifications.push_back(*notification);
  }
  return notifications;
}

NotificationChannel::NotificationChannel(PostgresOptions options, Notifier& notifier)
    : options_(std::move(options)),
      notifier_(notifier),
      wake_up_(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)),
      thread_([this](const std::stop_token& stop) { run(stop); }) {}

NotificationChannel::~NotificationChannel() {
  thread_.request_stop();
  wake();
  thread_.join();
  ::close(wake_up_);
}

void NotificationChannel::send(const std::vector<Notification>& notifications) {
  if (notifications.empty()) return;
  Clock::time_point due = Clock::now();
  if (std::ranges::all_of(notifications, is_progress)) due += kProgressDelay;
  {
    const std::lock_guard lock(mutex_);
    outgoing_.insert(outgoing_.end(), notifications.begin(), notifications.end());
    while (outgoing_.size() > kMaxOutgoing) outgoing_.pop_front();
    if (due >= due_) return;
    due_ = due;
  }
  wake();
}

void NotificationChannel::wake() const {
  const std::uint64_t one = 1;
  (void)!::write(wake_up_, &one, sizeof one);
}

NotificationChannel::Clock::time_point NotificationChannel::due() {
  const std::lock_guard lock(mutex_);
  return due_;
}

void NotificationChannel::run(const std::stop_token& stop) {
  std::chrono::milliseconds pause{0};
  while (!stop.stop_requested()) {
    auto connection = primary_->connect();
    if (connection && (*connection)->script(kBeginSession, options_.call_timeout).ok()) {
      pause = {};
      serve(stop, **connection);
    }
    pause = std::clamp(2 * pause, kFirstPause, kMaxPause);
    const Clock::time_point again = Clock::now() + pause;
    while (!stop.stop_requested() && Clock::now() < again) wait(-1, again);
  }
}

// Receives and sends notifications until the channel stops or the connection breaks.
void NotificationChannel::serve(const std::stop_token& stop, PgConnection& connection) {
  Clock::time_point not_before{};
  bool listens = false;
  while (!stop.stop_requested() && connection.alive()) {
    if (listens != notifier_.has_listeners()) {
      listens = !listens;
      if (!connection.script(listens ? kListen : kUnlisten, options_.call_timeout).ok()) return;
    }
    for (const std::string& payload : connection.notifications()) {
      notifier_.post(decode_notifications(payload));
    }
    const Clock::time_point send_at = std::max(due(), not_before), now = Clock::now();
    if (now >= send_at) {
      if (!send_some(connection)) return;
      not_before = now + kInterval;
      continue;  // The query may have read notifications into the connection's buffer.
    }
    wait(connection.socket(), std::min(send_at, now + kMaxPause));
  }
}

bool NotificationChannel::send_some(PgConnection& connection) {
  std::vector<Notification> some;
  {
    const std::lock_guard lock(mutex_);
    const auto end =
        outgoing_.begin() + static_cast<std::ptrdiff_t>(std::min(outgoing_.size(), kMaxInPayload));
    some.assign(outgoing_.begin(), end);
    outgoing_.erase(outgoing_.begin(), end);
    if (outgoing_.empty()) due_ = Clock::time_point::max();
  }
  return connection.query(kNotify, Params().text(encode_notifications(some))).ok();
}

// Waits until the socket is readable, wake() was called, or the time has come.
void NotificationChannel::wait(int socket, Clock::time_point until) {
  std::array<pollfd, 2> sources{};
  sources[0] = {.fd = wake_up_, .events = POLLIN, .revents = 0};
  sources[1] = {.fd = socket, .events = POLLIN, .revents = 0};  // poll() ignores a negative one.
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(until - Clock::now());
  (void)::poll(sources.data(), sources.size(), std::max(0, static_cast<int>(left.count())));
  std::uint64_t count = 0;
  (void)!::read(wake_up_, &count, sizeof count);
}

}  // namespace zkp::cluster::store::postgres
