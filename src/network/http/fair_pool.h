#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

#include "network/http/message.h"

namespace zkp::network::http {

// Threads for the blocking calls of many owners, of whom none can keep the others waiting.
//
// Each lane has threads of its own, and an owner gets only some of them. The last quarter is for
// owners who have none. A free thread serves the owner who uses the fewest. Calls are also charged
// to their owner. While others are active, an owner who has used more than its part of the
// processors gets one thread in each lane. Thread-safe.
class FairPool {
 public:
  struct Lane {
    std::size_t threads = 1, max_of_owner = 1;
    // A call costs its whole time and not only that of its thread, because the database works for it.
    bool charges_waiting = false;
  };
  struct Options {
    std::vector<Lane> lanes;
    double cores_of_owner = 0.5;  // an owner's part of the processors
    // An owner may use this much at once, beyond its part.
    std::chrono::milliseconds burst{100};
    // An owner counts as active for so long after its last call.
    std::chrono::milliseconds activity{10'000};
  };
  explicit FairPool(Options options);
  ~FairPool();

  // Runs `function` on a thread of the lane, then resumes the caller on the caller's executor. An
  // owner's calls in a lane begin in their order. REQUIRES: it does not throw.
  template <class Function>
  Task<std::invoke_result_t<Function>> run(std::size_t lane, std::string owner, Function function) {
    std::optional<std::invoke_result_t<Function>> result;
    co_await run_work(lane, owner, [&] { result.emplace(function()); });
    co_return *std::move(result);
  }

  // See BlockingPool::join().
  void join();

 private:
  Task<void> run_work(std::size_t lane, const std::string& owner, std::function<void()> work);

  class Threads;
  std::unique_ptr<Threads> threads_;
};

// Returns the processor time that the calling thread has used.
std::chrono::nanoseconds thread_cpu_time();

}  // namespace zkp::network::http
