// Runs the blocking calls of libzkp on dedicated threads, because files and DNS need the four
// threads of libuv. Calls are not queued: each gets a thread, so JavaScript must limit them.
#pragma once

#include <functional>
#include <memory>
#include <node_api.h>
#include <stop_token>
#include <string>
#include <vector>
#include <zkp.h>

#include "base/os/exit.h"
#include "bindings/node/values.h"

namespace zkp::bindings::node {

// The body of a call. It runs on one of the runner's threads, and is destroyed there.
using Work = std::function<Outcome(zkp_job* job)>;

struct CallOptions {
  // A callback that gets each line that the job logs or, with `listens_to_progress`, the percentage
  // as a string. It must not throw.
  napi_value listener = nullptr;
  bool listens_to_progress = false;
  std::stop_source stop = {};
  // If set, the call runs on one low-priority thread, and pauses during other calls (idle_time.h).
  bool in_idle_time = false;
  // Each job names a timing, because JavaScript reads ZKP_TIMING itself.
  std::string timing = "uniform";
  bool reduce_inputs = false;  // JavaScript reads ZKP_REDUCE_INPUTS too.
};

// Each Node environment (the main thread or a worker thread) has one Runner, which is not
// thread-safe. When the environment or the process ends, it cancels and awaits the running calls.
class Runner {
 public:
  [[nodiscard]] static bool install(napi_env env);  // Returns whether it has created the Runner.
  static Runner& for_env(napi_env env);

  explicit Runner(napi_env env);
  ~Runner();

  // Starts a call and returns its promise. The listener is not called after the promise settles.
  // Until then, the call keeps the event loop alive, unless it runs in idle time.
  napi_value run(Work work, const CallOptions& options);

 private:
  class Thread;

  std::vector<Thread*>& pool(bool for_idle_time) { return pools_[for_idle_time ? 1 : 0]; }
  void receive(Thread& thread);
  void stop();

  napi_env env_;
  // Threads call this when they have a line or an outcome.
  napi_threadsafe_function signal_ = nullptr;
  std::vector<std::unique_ptr<Thread>> threads_;
  // The threads without a call: normal ones, and those for idle time. The last one is reused first,
  // so that the allocator's memory grows for only a few threads.
  std::vector<Thread*> pools_[2];
  // The number of calls that keep the event loop alive.
  std::size_t awaited_ = 0;
  bool stopped_ = false;
  base::BeforeExit before_exit_{[this] { stop(); }};
};

}  // namespace zkp::bindings::node
