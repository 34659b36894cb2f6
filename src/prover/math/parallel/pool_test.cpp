#include "prover/math/parallel/pool.h"

#include <atomic>
#include <latch>
#include <new>
#include <set>
#include <thread>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace zkp::prover::math::parallel::pool {
namespace {

TEST(Pool, RunsEachTaskOfNestedLoopsOnce) {
  for (const std::size_t count : {0U, 1U, 2U, 3U, 63U, 64U, 65U, 1000U}) {
    constexpr std::size_t kInner = 37;
    std::vector<int> runs(count * kInner);
    run_loop(count, [&](std::size_t i) {
      run_loop(kInner, [&](std::size_t j) { ++runs[i * kInner + j]; });
    });
    EXPECT_THAT(runs, testing::Each(1)) << count;
  }
}

TEST(Pool, HasAThreadAndAValueForEachCore) {
  ThreadValues<int> values;
  std::vector<const int*> seen(size());
  std::latch all_have_begun(static_cast<std::ptrdiff_t>(size()));
  run_loop(size(), [&](std::size_t i) {
    seen[i] = &values.local();
    all_have_begun.arrive_and_wait();
  });
  EXPECT_EQ(std::set(seen.begin(), seen.end()).size(), size());
}

TEST(Pool, AWaitingThreadHelpsWithTheLoopsInsideItsOwn) {
  if (size() < 2) GTEST_SKIP() << "it needs two cores";
  std::latch outer(2), inner(2);
  std::atomic<int> inner_tasks = 0;
  run_with(2, [&] {
    run_loop(2, [&](std::size_t) {
      outer.arrive_and_wait();
      if (this_thread() == 0) return;
      run_loop(2, [&](std::size_t) {
        inner.arrive_and_wait();
        ++inner_tasks;
      });
    });
  });
  EXPECT_EQ(inner_tasks, 2);
}

TEST(Pool, KeepsToALimit) {
  std::vector<std::thread::id> threads(10'000);
  run_with(1, [&] {
    EXPECT_EQ(thread_count(), 1);
    run_loop(threads.size(), [&](std::size_t i) { threads[i] = std::this_thread::get_id(); });
  });
  EXPECT_THAT(threads, testing::Each(std::this_thread::get_id()));
  EXPECT_EQ(thread_count(), size());
}

TEST(Pool, PassesAnExceptionToTheCaller) {
  const auto fail_inside = [](std::size_t i) {
    run_loop(100, [i](std::size_t j) {
      if (i + j >= 150) throw std::bad_alloc();
    });
  };
  EXPECT_THROW(run_loop(100, fail_inside), std::bad_alloc);
  EXPECT_NO_THROW(run_loop(50, fail_inside));
}

}  // namespace
}  // namespace zkp::prover::math::parallel::pool
