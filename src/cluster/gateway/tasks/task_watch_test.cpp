#include "cluster/gateway/tasks/task_watch.h"

#include <boost/asio.hpp>
#include <gtest/gtest.h>

#include "base/os/system_random.h"
#include "base/test_timeout.h"
#include "cluster/store/memory/memory_store.h"
#include "cluster/store/testing/test_claims.h"

namespace zkp::cluster::gateway {
namespace {

namespace asio = boost::asio;
using task::TaskId;
using namespace std::chrono_literals;

constexpr auto kNever = 2 * base::kTestTimeout;

class TaskWatchTest : public testing::Test {
 protected:
  TaskId submit() {
    const auto now = base::from_unix_ms(1);
    store::Submission submission{
        .id = TaskId::make(now, random_), .statement = {"test/1"}, .now = now};
    EXPECT_TRUE(store_->tasks().submit(submission, 100).ok());
    return submission.id;
  }
  void cancel(const TaskId& id) {
    EXPECT_TRUE(store_->tasks().cancel(id, base::from_unix_ms(2)).ok());
  }

  // Creates a watcher for `id`, calls `meanwhile`, and returns how long the wait then takes.
  template <class Function>
  std::chrono::milliseconds waited(const TaskId& id, std::chrono::milliseconds max_wait,
                                   Function meanwhile,
                                   TaskWatch::WakeOn wake_on = TaskWatch::WakeOn::any_change) {
    asio::io_context io;
    const auto watcher = watch_.watch(id, wake_on, io.get_executor());
    meanwhile();
    const auto began = std::chrono::steady_clock::now();
    asio::co_spawn(io, watcher->wait(max_wait), asio::detached);
    io.run();
    return std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now() -
                                                                 began);
  }

  base::SystemRandom random_;
  std::unique_ptr<store::Store> store_ = store::make_memory_store();
  TaskWatch watch_{*store_};
};

TEST_F(TaskWatchTest, WakesForItsTask) {
  const TaskId id = submit();
  EXPECT_LT(waited(id, kNever, [&] { cancel(id); }), base::kTestTimeout);
}

TEST_F(TaskWatchTest, SleepsWhenAnotherTaskChanges) {
  const TaskId id = submit(), other = submit();
  EXPECT_GE(waited(id, 30ms, [&] { cancel(other); }), 30ms);
}

TEST_F(TaskWatchTest, AWatcherOfTheEndIgnoresOtherChanges) {
  constexpr task::Term kTerm{1};
  ASSERT_TRUE(store_->take_leadership(kTerm).ok());
  const auto claim = [&](const TaskId& id) {
    EXPECT_TRUE(claim_one(*store_, kTerm, id, {1}, {"worker-1"}, base::from_unix_ms(2)).value());
  };
  const TaskId followed = submit(), awaited = submit();
  EXPECT_LT(waited(followed, kNever, [&] { claim(followed); }), base::kTestTimeout);
  EXPECT_GE(waited(awaited, 30ms, [&] { claim(awaited); }, TaskWatch::WakeOn::end), 30ms);
  EXPECT_LT(waited(
                awaited, kNever, [&] { cancel(awaited); }, TaskWatch::WakeOn::end),
            base::kTestTimeout);
}

TEST_F(TaskWatchTest, CloseEndsAllWaits) {
  const TaskId id = submit();
  EXPECT_LT(waited(id, kNever, [&] { watch_.close(); }), base::kTestTimeout);
  EXPECT_LT(waited(id, kNever, [] {}), base::kTestTimeout);
  EXPECT_TRUE(watch_.closed());
}

}  // namespace
}  // namespace zkp::cluster::gateway
