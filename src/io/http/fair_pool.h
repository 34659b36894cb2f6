#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

#include "io/http/message.h"

namespace zkp::io::http {

// A thread pool for the blocking calls of many owners (such as projects), in which no owner can
// keep the others waiting.
//
// A lane is a group of threads with its own queue, and an owner gets only some of its threads. The
// last quarter of them is kept for owners that have no running call. A free thread serves the owner
// with the fewest running calls. While other owners are active, an owner whose calls have exceeded
// its quota of processor time gets only one thread in each lane. It is thread-safe.
class FairPool {
 public:
  struct Lane {
    std::size_t threads = 1, max_threads_per_owner = 1;
    // If true, a call's elapsed time counts towards the quota. This suits calls of a database.
    bool charges_waiting = false;
  };
  struct Options {
    std::vector<Lane> lanes;
    double cores_per_owner = 0.5;  // An owner's quota of processor time.
    // An owner may use this much processor time beyond its quota before it is limited.
    std::chrono::milliseconds burst{100};
    // An owner counts as active for this long after its last call.
    std::chrono::milliseconds activity{10'000};
  };
  explicit FairPool(Options options);
  ~FairPool();

  // Runs `function` on a thread of the lane, then resumes the caller on the caller's executor. An
  // owner's calls in a lane begin in order. REQUIRES: `function` does not throw.
  template <class Function>
  Awaitable<std::invoke_result_t<Function>> run(std::size_t lane, std::string owner,
                                                Function function) {
    std::optional<std::invoke_result_t<Function>> result;
    co_await run_work(lane, owner, [&] { result.emplace(function()); });
    co_return *std::move(result);
  }

  // Waits for the queued calls. BlockingPool::join() says when to call it.
  void join();

 private:
  Awaitable<void> run_work(std::size_t lane, const std::string& owner, std::function<void()> work);

  class Threads;
  std::unique_ptr<Threads> threads_;
};

}  // namespace zkp::io::http
