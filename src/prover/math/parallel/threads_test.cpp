#include "prover/math/parallel/threads.h"

#include <latch>
#include <thread>
#include <unistd.h>
#include <vector>

#include <gtest/gtest.h>
#include <tbb/global_control.h>

#include "base/os/resources.h"
#include "prover/math/parallel/loops.h"
#include "prover/math/parallel/runtime.h"

#if !defined(_WIN32)
#include <sys/wait.h>
#endif

namespace zkp::prover::math::parallel {
namespace {

// Returns how many threads oneTBB may use, including one calling thread.
std::size_t allowed() {
  return tbb::global_control::active_value(tbb::global_control::max_allowed_parallelism);
}

#if !defined(_WIN32)
// Ends only if two threads run a loop together, in this process and in a chain of its descendants.
bool threads_meet(int descendants) {
  std::latch both(2);
  Threads(2).run([&] { start_in_order(2, [&](std::size_t) { both.arrive_and_wait(); }); });
  if (descendants == 0) return true;
  const pid_t child = ::fork();
  if (child == 0) {
    ::alarm(60);
    ::_exit(threads_meet(descendants - 1) ? 0 : 1);
  }
  int status = -1;
  return ::waitpid(child, &status, 0) == child && status == 0;
}

TEST(Threads, AChildAndAGrandchildHaveTheirOwn) {
  if (base::usable_resources().cores < 2) GTEST_SKIP() << "it needs two cores";
  if (!uses_tbb()) GTEST_SKIP() << "ThreadSanitizer allows no new threads after a fork";
  EXPECT_TRUE(threads_meet(2));
}
#endif

TEST(RunOn, DividesTheCoresAmongItsCallers) {
  limit_total_threads(4);
  EXPECT_EQ(run_on(4, allowed), 4);
  for (const std::size_t callers : {2U, 3U, 4U, 6U}) {
    std::latch all_run(static_cast<std::ptrdiff_t>(callers)),
        all_seen(static_cast<std::ptrdiff_t>(callers));
    std::vector<std::size_t> seen(callers);
    {
      std::vector<std::jthread> threads;
      for (std::size_t i = 0; i < callers; ++i) {
        threads.emplace_back([&, i] {
          run_on(4, [&] {
            all_run.arrive_and_wait();
            seen[i] = allowed();
            all_seen.arrive_and_wait();
            return 0;
          });
        });
      }
    }
    // Each further caller replaces one thread of oneTBB.
    for (const std::size_t count : seen) EXPECT_EQ(count, callers < 4 ? 5 - callers : 1);
  }
  EXPECT_EQ(run_on(4, allowed), 4);
}

}  // namespace
}  // namespace zkp::prover::math::parallel
