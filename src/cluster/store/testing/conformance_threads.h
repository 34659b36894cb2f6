#pragma once

#include <atomic>
#include <condition_variable>
#include <mutex>
#include <thread>

#include "cluster/store/testing/conformance_fixture.h"

// Tests for concurrent calls and for notifications.
namespace zkp::cluster::store {

class NotificationLog {
 public:
  void add(const Notification& notification) {
    {
      const std::lock_guard lock(mutex_);
      notifications_.push_back(notification);
    }
    changed_.notify_all();
  }
  // Returns false after 10 s.
  bool wait_for(Notification::Kind kind, const TaskId& id, Status status) {
    std::unique_lock lock(mutex_);
    return changed_.wait_for(lock, std::chrono::seconds(10), [&] {
      return std::ranges::any_of(notifications_, [&](const Notification& notification) {
        return notification.kind == kind && notification.id == id && notification.status == status;
      });
    });
  }

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<Notification> notifications_;
};

TEST_P(StoreConformance, EachTransitionSendsANotification) {
  NotificationLog log;
  const auto subscription =
      store_->subscribe([&](const Notification& notification) { log.add(notification); });
  const TaskId id = running_task();
  EXPECT_TRUE(log.wait_for(Notification::Kind::submitted, id, Status::pending));
  EXPECT_TRUE(log.wait_for(Notification::Kind::circuit_changed, TaskId(), Status::pending));
  EXPECT_TRUE(log.wait_for(Notification::Kind::task_changed, id, Status::assigned));
  EXPECT_TRUE(log.wait_for(Notification::Kind::task_changed, id, Status::running));
  release(id, 1, {.not_before = now_});
  EXPECT_TRUE(log.wait_for(Notification::Kind::task_changed, id, Status::pending));
  complete(id, 1);  // A proof from attempt 1 counts even after that attempt was released.
  EXPECT_TRUE(log.wait_for(Notification::Kind::task_changed, id, Status::completed));
  const TaskId failed = submit(), cancelled = submit();
  fail(failed, 0);
  cancel(cancelled);
  EXPECT_TRUE(log.wait_for(Notification::Kind::task_changed, failed, Status::failed));
  EXPECT_TRUE(log.wait_for(Notification::Kind::task_changed, cancelled, Status::cancelled));
}

TEST_P(StoreConformance, NotificationsAreSentAfterTheCommit) {
  std::mutex mutex;
  std::condition_variable changed;
  std::vector<TaskId> notified;
  const auto subscription = store_->subscribe([&](const Notification& notification) {
    if (notification.kind != Notification::Kind::submitted) return;
    const std::lock_guard lock(mutex);
    notified.push_back(notification.id);
    changed.notify_all();
  });
  std::jthread submitter([&] {
    for (int i = 0; i < 50; ++i) submit();
  });
  std::size_t seen = 0;
  std::unique_lock lock(mutex);
  while (seen < 50) {
    ASSERT_TRUE(
        changed.wait_for(lock, std::chrono::seconds(10), [&] { return notified.size() > seen; }));
    const TaskId id = notified[seen++];
    lock.unlock();
    EXPECT_TRUE(store_->tasks().find(id).ok());
    lock.lock();
  }
}

TEST_P(StoreConformance, EndedSubscriptionsGetNoNotifications) {
  std::atomic<bool> over = false;
  std::atomic<int> late = 0;
  auto subscription = store_->subscribe([&](const Notification&) {
    if (over) ++late;
  });
  NotificationLog other;
  const auto other_subscription =
      store_->subscribe([&](const Notification& notification) { other.add(notification); });
  std::jthread submitter([&] {
    for (int i = 0; i < 20; ++i) submit();
  });
  subscription.reset();
  over = true;
  submitter.join();
  const TaskId last = submit();
  EXPECT_TRUE(other.wait_for(Notification::Kind::submitted, last, Status::pending));
  EXPECT_EQ(late, 0);
}

TEST_P(StoreConformance, EndingASubscriptionWaitsForARunningCall) {
  std::atomic<bool> entered = false, ended = false, ended_during_call = false;
  auto subscription = store_->subscribe([&](const Notification&) {
    entered = true;
    const auto until = std::chrono::steady_clock::now() + std::chrono::milliseconds(5);
    while (!ended && std::chrono::steady_clock::now() < until) std::this_thread::yield();
    if (ended) ended_during_call = true;
  });
  NotificationLog other;  // This listener is called after the first one.
  const auto other_subscription =
      store_->subscribe([&](const Notification& notification) { other.add(notification); });
  const TaskId id = submit();
  while (!entered) std::this_thread::yield();
  subscription.reset();
  ended = true;
  EXPECT_TRUE(other.wait_for(Notification::Kind::submitted, id, Status::pending));
  EXPECT_FALSE(ended_during_call);
}

TEST_P(StoreConformance, SubscriptionsCanOutliveTheStore) {
  const auto subscription = store_->subscribe([](const Notification&) {});
  submit();
  store_.reset();
}

TEST_P(StoreConformance, ExactlyOneOfCancelAndCompleteSucceeds) {
  publish();
  int cancelled = 0, completed = 0;
  for (int round = 0; round < 40; ++round) {
    const TaskId id = submit();
    ASSERT_EQ(claim().size(), 1U);
    std::atomic<int> ready = 0;
    const auto meet = [&ready] {
      ++ready;
      while (ready < 2) std::this_thread::yield();
    };
    bool cancel_won = false, complete_won = false;
    {
      const std::jthread one([&] {
        meet();
        cancel_won = store_->tasks().cancel(id, now_).ok();
      });
      const std::jthread other([&] {
        meet();
        complete_won = complete(id, 1) == Outcome::applied;
      });
    }
    ASSERT_NE(cancel_won, complete_won);
    ASSERT_EQ(find(id).status, cancel_won ? Status::cancelled : Status::completed);
    (cancel_won ? cancelled : completed) += 1;
  }
  EXPECT_EQ(cancelled + completed, 40);
}

TEST_P(StoreConformance, ConcurrentClaimsTakeEachTaskOnce) {
  constexpr std::size_t kTasks = 200;
  publish();
  for (std::size_t i = 0; i < kTasks; ++i) submit();
  std::vector<std::vector<TaskId>> taken(4);
  {
    std::vector<std::jthread> threads;
    for (auto& mine : taken) {
      threads.emplace_back([this, &mine, worker = WorkerId{std::to_string(threads.size())}] {
        while (ok(store_->tasks().counts()).pending > 0) {
          for (const auto& task : ok(claim_first(*store_, kTerm, 7, now_, worker))) {
            mine.push_back(task.id);
          }
        }
      });
    }
  }
  std::vector<TaskId> all;
  for (const auto& mine : taken) all.insert(all.end(), mine.begin(), mine.end());
  std::ranges::sort(all);
  EXPECT_EQ(all.size(), kTasks);
  EXPECT_EQ(std::ranges::adjacent_find(all), all.end());
}

TEST_P(StoreConformance, ConcurrentSubmissionsWithOneIdempotencyKeyCreateOneTask) {
  std::vector<Submission> submissions;
  for (int i = 0; i < 8; ++i) {
    submissions.push_back(submission());
    submissions.back().idempotency_key = "key";
  }
  std::atomic<int> created = 0;
  {
    std::vector<std::jthread> threads;
    for (const Submission& mine : submissions) {
      threads.emplace_back([this, &mine, &created] {
        if (ok(store_->tasks().submit(mine, kNoLimit)).created) ++created;
      });
    }
  }
  EXPECT_EQ(created, 1);
  EXPECT_EQ(ok(store_->tasks().counts()).pending, 1U);
}

TEST_P(StoreConformance, ConcurrentSubmissionsDoNotExceedTheLimit) {
  std::vector<Submission> submissions;
  for (int i = 0; i < 32; ++i) submissions.push_back(submission());
  std::atomic<std::size_t> next = 0, accepted = 0;
  {
    std::vector<std::jthread> threads;
    for (int i = 0; i < 8; ++i) {
      threads.emplace_back([&] {
        for (std::size_t mine = next++; mine < submissions.size(); mine = next++) {
          if (store_->tasks().submit(submissions[mine], 10).ok()) ++accepted;
        }
      });
    }
  }
  EXPECT_EQ(accepted, 10U);
  EXPECT_EQ(ok(store_->tasks().counts()).pending, 10U);
}

}  // namespace zkp::cluster::store
