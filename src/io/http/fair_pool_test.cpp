#include "io/http/fair_pool.h"

#include <future>
#include <latch>
#include <semaphore>

#include <boost/asio.hpp>
#include <gtest/gtest.h>

namespace zkp::io::http {
namespace {

class FairPoolTest : public testing::Test {
 protected:
  std::future<bool> run(FairPool& pool, const char* owner, std::function<void()> work) {
    return boost::asio::co_spawn(callers_,
                                 pool.run(0, owner,
                                          [work = std::move(work)] {
                                            work();
                                            return true;
                                          }),
                                 boost::asio::use_future);
  }
  // Returns once all calls that were passed to run() are queued in the pool.
  void settle() { boost::asio::post(callers_, boost::asio::use_future).get(); }

  boost::asio::thread_pool callers_{1};
};

TEST_F(FairPoolTest, AnOwnerLeavesThreadsForOthers) {
  FairPool pool({.lanes = {{.threads = 3, .max_threads_per_owner = 2}}});
  std::latch goes_on(1);
  std::counting_semaphore<> began(0);
  std::vector<std::future<bool>> calls(10);
  for (auto& call : calls) {
    call = run(pool, "greedy", [&] {
      began.release();
      goes_on.wait();
    });
  }
  began.acquire();
  began.acquire();
  EXPECT_TRUE(run(pool, "modest", [] {}).get());
  EXPECT_FALSE(began.try_acquire());
  goes_on.count_down();
  for (auto& call : calls) call.get();
}

TEST_F(FairPoolTest, OwnersTakeTurns) {
  FairPool pool({.lanes = {{.threads = 1}}});
  std::latch began(1), goes_on(1);
  std::string order;
  std::vector<std::future<bool>> calls;
  calls.push_back(run(pool, "a", [&] {
    began.count_down();
    goes_on.wait();
  }));
  began.wait();
  for (const char* owner : {"a", "a", "a", "b", "b", "c"}) {
    calls.push_back(run(pool, owner, [&order, owner] { order += owner; }));
  }
  settle();
  goes_on.count_down();
  for (auto& call : calls) call.get();
  EXPECT_EQ(order, "abcaba");
}

TEST_F(FairPoolTest, AnExceptionReachesTheCaller) {
  FairPool pool({.lanes = {{.threads = 1}}});
  EXPECT_THROW(run(pool, "a", [] { throw std::bad_alloc(); }).get(), std::bad_alloc);
  EXPECT_TRUE(run(pool, "a", [] {}).get());
}

}  // namespace
}  // namespace zkp::io::http
