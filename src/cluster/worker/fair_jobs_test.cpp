#include "cluster/worker/fair_jobs.h"

#include <future>
#include <semaphore>

#include <gtest/gtest.h>

#include "cluster/worker/test_cpu_time.h"

namespace zkp::cluster::worker {
namespace {

class FairJobsTest : public testing::Test {
 protected:
  // Adds a job that takes so many seconds of the test's clock. Each project's name is one letter.
  void add(const std::string& project, int seconds, const std::function<void()>& then = {}) {
    jobs.add({project, project, "", [=, this](const std::stop_token&) {
                order += project;
                time += std::chrono::seconds(seconds);
                if (then) then();
                done.release();
              }});
  }
  std::string order_after(int count) {
    while (count-- > 0) done.acquire();
    return order;
  }

  std::string order;
  FairJobs::Clock::time_point time;
  std::counting_semaphore<> done{0};
  FairJobs jobs{{}, [this] { return time; }};
};

TEST_F(FairJobsTest, ProjectsTakeTurnsByTheirTime) {
  add("b", 60, [&] {
    for (int i = 0; i < 3; ++i) add("b", 60);
    for (int i = 0; i < 5; ++i) add("a", 25);
  });
  EXPECT_EQ(order_after(9), "baaabaabb");
}

TEST_F(FairJobsTest, AProjectSavesNoTimeWhileItHasNoJobs) {
  const auto arrive = [&] {
    for (int i = 0; i < 3; ++i) add("b", 10);
    for (int i = 0; i < 3; ++i) add("a", 10);
  };
  add("b", 1000, [&] { add("b", 10, arrive); });
  EXPECT_EQ(order_after(8), "bbababab");
}

TEST_F(FairJobsTest, ARemovedJobDoesNotRun) {
  add("a", 1, [&] {
    add("b", 1);
    add("c", 1);
    jobs.remove("b");
  });
  EXPECT_EQ(order_after(2), "ac");
}

TEST(FairJobs, ReportsTheCpuTimeOfAJobEvenIfItRunsOutOfMemory) {
  using std::chrono::milliseconds;
  std::promise<std::pair<std::string, milliseconds>> reported;
  FairJobs jobs([&](const std::string& project, const std::string& circuit, milliseconds time) {
    reported.set_value({project + " " + circuit, time});
  });
  jobs.add({"id", "shop", "shop:vote@1", [](const std::stop_token&) {
              spend_cpu_time(milliseconds(3));
              throw std::bad_alloc();
            }});
  const auto [user, time] = reported.get_future().get();
  EXPECT_EQ(user, "shop shop:vote@1");
  EXPECT_GE(time, milliseconds(3));
}

}  // namespace
}  // namespace zkp::cluster::worker
