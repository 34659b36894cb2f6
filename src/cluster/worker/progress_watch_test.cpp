#include "cluster/worker/progress_watch.h"

#include <latch>
#include <thread>

#include <gmock/gmock.h>

namespace zkp::cluster::worker::progress_watch_test {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::UnorderedElementsAre;

const ProgressWatch::Owner kWaiter = task::AttemptRef{{}, {1}};
const ProgressWatch::Owner kComputer = task::AttemptRef{{}, {2}};

// Has a thread that waits for the file "key" without using the CPU.
class ProgressWatchTest : public testing::Test {
 protected:
  ProgressWatchTest() { is_waiting_.wait(); }
  ~ProgressWatchTest() override { may_end_.count_down(); }

  std::vector<ProgressWatch::Owner> compute_until_noticed() {
    std::vector<ProgressWatch::Owner> advanced;
    while (advanced.empty()) advanced = watch.take_advanced();
    return advanced;
  }

  ProgressWatch watch;

 private:
  std::latch is_waiting_{1}, may_end_{1};
  std::jthread waiter_{[this] {
    ProgressWatch::Work(watch, kWaiter).await("key", [this] {
      is_waiting_.count_down();
      may_end_.wait();
      return true;
    });
  }};
};

TEST_F(ProgressWatchTest, OnlyTheBytesOfItsFileAreProgressOfAWaitingThread) {
  watch.note_transfer("program", ProgressWatch::kProgressBytes);
  EXPECT_THAT(watch.take_advanced(), IsEmpty());
  watch.note_transfer("key", 1);
  EXPECT_THAT(watch.take_advanced(), ElementsAre(kWaiter));
  EXPECT_THAT(watch.take_advanced(), IsEmpty());
}

TEST_F(ProgressWatchTest, ATrickleIsNoProgress) {
  watch.note_transfer("key", ProgressWatch::kProgressBytes - 1);
  EXPECT_THAT(watch.take_advanced(), IsEmpty());
  watch.note_transfer("key", 1);
  EXPECT_THAT(watch.take_advanced(), ElementsAre(kWaiter));
}

TEST_F(ProgressWatchTest, ABusyThreadHidesNoStallOfAnother) {
  const ProgressWatch::Work work(watch, kComputer);
  EXPECT_THAT(compute_until_noticed(), ElementsAre(kComputer));
}

TEST_F(ProgressWatchTest, LoadingAFileIsProgressOfAllThatWaitForIt) {
  ProgressWatch::Work work(watch, kComputer);
  EXPECT_THAT(work.await("key", [&] { return compute_until_noticed(); }),
              UnorderedElementsAre(kWaiter, kComputer));
}

}  // namespace
}  // namespace zkp::cluster::worker::progress_watch_test
