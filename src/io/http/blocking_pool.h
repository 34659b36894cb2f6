#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <type_traits>

#include "io/http/message.h"

namespace zkp::io::http {

// A thread pool for calls that block (the store, the prover). The threads that serve connections
// must not block. The queue holds at most one call per request, and the server bounds those.
class BlockingPool {
 public:
  explicit BlockingPool(std::size_t threads);
  ~BlockingPool();

  // Runs `function` on a thread of the pool, then resumes the caller on the caller's executor.
  // REQUIRES: `function` does not throw.
  template <class Function>
  Awaitable<std::invoke_result_t<Function>> run(Function function) {
    std::optional<std::invoke_result_t<Function>> result;
    co_await run_work([&] { result.emplace(function()); });
    co_return *std::move(result);
  }

  // Waits for the calls in the queue. Call it after the server has stopped and before the server is
  // destroyed: a thread of the pool still uses the caller's executor after the caller has resumed.
  // REQUIRES: run() is not called afterwards.
  void join();

 private:
  Awaitable<void> run_work(std::function<void()> work);

  struct Threads;
  std::unique_ptr<Threads> threads_;
};

}  // namespace zkp::io::http
