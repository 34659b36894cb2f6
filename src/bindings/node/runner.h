// Runs the blocking calls of libzkp on threads of its own: libuv has only four, for files and DNS.
// Each call starts at once, so JavaScript decides how many threads there are.
#pragma once

#include <functional>
#include <memory>
#include <node_api.h>
#include <vector>
#include <zkp.h>

#include "bindings/node/exit.h"
#include "bindings/node/values.h"

namespace zkp::bindings::node {

// Runs on another thread, and is destroyed there.
using Work = std::function<Outcome(const zkp_job* job)>;

// Each environment (the main thread, or a worker) has one, which only its thread uses. When the
// environment or the process ends, the calls under way are cancelled and waited for.
class Runner {
 public:
  [[nodiscard]] static bool install(napi_env env);
  static Runner& of(napi_env env);

  explicit Runner(napi_env env);
  ~Runner();

  // Returns a promise, and keeps the event loop alive until that settles. Before, the function
  // `log`, if there is one, gets each line that the job logs. It must not throw.
  napi_value run(Work work, napi_value log);

 private:
  class Thread;

  void receive(Thread& thread);
  void stop();

  napi_env env_;
  napi_threadsafe_function signal_ = nullptr;  // a thread has a line, or its outcome
  std::vector<std::unique_ptr<Thread>> threads_;
  std::vector<Thread*> idle_;  // a stack: few threads do the work, so few have heaps that grow
  bool stopped_ = false;
  BeforeExit before_exit_{[this] { stop(); }};
};

}  // namespace zkp::bindings::node
