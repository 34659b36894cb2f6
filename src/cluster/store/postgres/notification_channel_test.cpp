#include "cluster/store/postgres/notification_channel.h"

#include <condition_variable>

#include "cluster/store/postgres/test_fixture.h"

namespace zkp::cluster::store::postgres {
namespace {

using task::Status;

// Collects the notifications of a store, and waits for certain ones.
class NotificationLog {
 public:
  explicit NotificationLog(Store& store)
      : subscription_(store.subscribe([this](const Notification& notification) {
          {
            const std::lock_guard lock(mutex_);
            notifications_.push_back(notification);
          }
          changed_.notify_all();
        })) {}

  bool wait_for(const TaskId& id, Status status, std::chrono::milliseconds max) {
    std::unique_lock lock(mutex_);
    return changed_.wait_for(lock, max, [&] {
      return std::ranges::any_of(notifications_, [&](const Notification& notification) {
        return notification.id == id && notification.status == status;
      });
    });
  }
  bool wait_for(const TaskId& id, Status status) {
    return wait_for(id, status, std::chrono::seconds(20));
  }
  std::ptrdiff_t count(const TaskId& id) {
    const std::lock_guard lock(mutex_);
    return std::ranges::count(notifications_, id, &Notification::id);
  }

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<Notification> notifications_;
  std::unique_ptr<Store::Subscription> subscription_;
};

class NotificationChannelTest : public PostgresTest {
 protected:
  // Waits until notifications of the store reach the log, because its channel may still be
  // connecting.
  bool reaches(Store& store, NotificationLog& log) {
    return base::eventually([&] {
      const Submission probe = submission();
      ok(store.tasks().submit(probe, kNoLimit));
      return log.wait_for(probe.id, Status::pending, std::chrono::milliseconds(200));
    });
  }
};

bool same(const Notification& a, const Notification& b) {
  return a.kind == b.kind && a.id == b.id && a.status == b.status;
}

TEST_F(NotificationChannelTest, DecodesEncodedNotifications) {
  const TaskId id = submission().id;
  std::vector<Notification> notifications = {{Notification::Kind::submitted, id, Status::pending},
                                             {Notification::Kind::circuit_changed, {}, {}}};
  for (const Status status : {Status::pending, Status::assigned, Status::running, Status::completed,
                              Status::failed, Status::cancelled}) {
    notifications.push_back({Notification::Kind::task_changed, id, status});
  }
  EXPECT_TRUE(std::ranges::equal(decode_notifications(encode_notifications(notifications)),
                                 notifications, same));
  const std::vector<Notification> max(kMaxInPayload, notifications.front());
  EXPECT_EQ(decode_notifications(encode_notifications(max)).size(), kMaxInPayload);
}

TEST_F(NotificationChannelTest, SkipsInvalidNotifications) {
  const std::string id = submission().id.to_string();
  EXPECT_THAT(decode_notifications(""), testing::IsEmpty());
  EXPECT_THAT(decode_notifications("?"), testing::IsEmpty());
  EXPECT_THAT(decode_notifications("p" + id.substr(1)), testing::IsEmpty());
  EXPECT_EQ(decode_notifications("?" + id + "p" + id).size(), 1U)
      << "an unknown kind, from a newer program";
}

TEST_F(NotificationChannelTest, StoresReceiveNotificationsOfOthers) {
  const auto gateway = open(), leader = open();
  NotificationLog at_gateway(*gateway), at_leader(*leader);
  ASSERT_TRUE(reaches(*gateway, at_leader));
  ASSERT_TRUE(reaches(*leader, at_gateway));
  ok(leader->take_leadership({7}));
  const TaskId id = submission().id;
  const Submission wanted = submission();
  ok(gateway->tasks().submit(wanted, kNoLimit));
  EXPECT_TRUE(at_leader.wait_for(wanted.id, Status::pending));
  ok(gateway->tasks().cancel(wanted.id, now_));
  EXPECT_TRUE(at_leader.wait_for(wanted.id, Status::cancelled));
  const TaskId done = assigned_task(*leader, {7});
  ok(complete_one(*leader, {7}, done, {1}, {"{}", "[]"}, now_));
  EXPECT_TRUE(at_gateway.wait_for(done, Status::completed));
  EXPECT_EQ(at_gateway.count(id), 0);
}

TEST_F(NotificationChannelTest, AStoreReceivesItsOwnNotificationsOnce) {
  const auto store = open(), other = open();
  NotificationLog own(*store), others(*other);
  ASSERT_TRUE(reaches(*store, others));
  const Submission first = submission(), last = submission();
  ok(store->tasks().submit(first, kNoLimit));
  EXPECT_TRUE(others.wait_for(first.id, Status::pending)) << "so PostgreSQL has delivered it";
  ok(other->tasks().submit(last, kNoLimit));
  EXPECT_TRUE(own.wait_for(last.id, Status::pending));
  EXPECT_EQ(own.count(first.id), 1);
}

TEST_F(NotificationChannelTest, CombinesNotificationsIntoOnePayload) {
  const auto store = open(), other = open();
  NotificationLog others(*other);
  ASSERT_TRUE(reaches(*store, others));
  run(*outsider_, "LISTEN zkp_notifications");
  Notifier notifier;
  NotificationChannel channel(options_, notifier);
  constexpr std::size_t kNotifications = 1000;
  std::vector<Notification> notifications;
  for (std::size_t i = 0; i < kNotifications; ++i) {
    notifications.push_back({Notification::Kind::submitted, submission().id, Status::pending});
  }
  for (const Notification& notification : notifications) channel.send({notification});
  std::size_t received = 0, payloads = 0;
  EXPECT_TRUE(base::eventually([&] {
    EXPECT_TRUE(outsider_->alive());
    for (const std::string& payload : outsider_->notifications()) {
      ++payloads;
      received += decode_notifications(payload).size();
    }
    return received >= kNotifications;
  }));
  EXPECT_LE(payloads, kNotifications / 10);
  EXPECT_TRUE(others.wait_for(notifications.back().id, Status::pending));
}

TEST_F(NotificationChannelTest, ProgressArrivesWithoutOtherNotifications) {
  const auto store = open(), other = open();
  NotificationLog others(*other);
  ASSERT_TRUE(reaches(*store, others));
  Notifier notifier;
  NotificationChannel channel(options_, notifier);
  for (const Status status : {Status::assigned, Status::running}) {
    const TaskId id = submission().id;
    channel.send({{Notification::Kind::task_changed, id, status}});
    EXPECT_TRUE(others.wait_for(id, status));
  }
}

TEST_F(NotificationChannelTest, ListensOnlyForSubscribers) {
  const auto store = open(), other = open();
  const auto connections_after = [&](const char* command) {
    constexpr PgQuery kCount{
        "",
        "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND query = $1"};
    return outsider_->query(kCount, Params().text(command)).value().number(0, 0);
  };
  for (int round = 0; round < 2; ++round) {
    {
      NotificationLog others(*other);
      ASSERT_TRUE(reaches(*store, others));
      EXPECT_EQ(connections_after("LISTEN zkp_notifications"), 1);
    }
    EXPECT_TRUE(
        base::eventually([&] { return connections_after("UNLISTEN zkp_notifications") == 1; }));
  }
}

TEST_F(NotificationChannelTest, Reconnects) {
  const auto store = open(), other = open();
  NotificationLog others(*other);
  ASSERT_TRUE(reaches(*store, others));
  EXPECT_GE(cut(), 2);
  EXPECT_TRUE(base::eventually([&] {
    const Submission probe = submission();
    return store->tasks().submit(probe, kNoLimit).ok() &&
           others.wait_for(probe.id, Status::pending, std::chrono::milliseconds(200));
  }));
}

}  // namespace
}  // namespace zkp::cluster::store::postgres
