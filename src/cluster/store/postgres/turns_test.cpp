#include "cluster/store/postgres/turns.h"

#include <atomic>
#include <thread>
#include <vector>

#include <gtest/gtest.h>

namespace zkp::cluster::store::postgres {
namespace {

TEST(Turns, AProjectHasOneAtATimeAndDelaysNoOther) {
  ProjectTurns turns;
  const ProjectTurns::Turn other_turn(turns, "other");
  std::atomic<int> running = 0;
  std::vector<std::jthread> threads(4);
  for (std::jthread& thread : threads) {
    thread = std::jthread([&] {
      for (int call = 0; call < 1000; ++call) {
        const ProjectTurns::Turn turn(turns, "busy");
        EXPECT_EQ(++running, 1);
        std::this_thread::yield();
        --running;
      }
    });
  }
}

}  // namespace
}  // namespace zkp::cluster::store::postgres
