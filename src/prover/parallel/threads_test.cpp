#include "prover/parallel/threads.h"

#include <latch>
#include <thread>
#include <vector>

#include <gtest/gtest.h>
#include <tbb/global_control.h>

namespace zkp::prover::parallel {
namespace {

// Returns how many threads oneTBB may use, including one calling thread.
std::size_t allowed() {
  return tbb::global_control::active_value(tbb::global_control::max_allowed_parallelism);
}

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
}  // namespace zkp::prover::parallel
