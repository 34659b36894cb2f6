// Runs the blocking calls of libzkp on threads of its own: libuv has only four, for files and DNS.
// Each call starts at once, so JavaScript decides how many threads there are.
#pragma once

#include <functional>
#include <memory>
#include <node_api.h>
#include <stop_token>
#include <vector>
#include <zkp.h>

#include "bindings/node/exit.h"
#include "bindings/node/values.h"

namespace zkp::bindings::node {

// Runs on another thread, and is destroyed there.
using Work = std::function<Outcome(zkp_job* job)>;

struct CallOptions {
  // A function that gets each line that the job logs, or else its progress, as a text of whole
  // percents. It must not throw.
  napi_value listener = nullptr;
  bool listens_to_progress = false;
  std::stop_source stop = {};
  // On one thread of the lowest priority, which pauses outside of idle time (idle_time.h).
  bool in_idle_time = false;
};

// Each environment (the main thread, or a worker) has one, which only its thread uses. When the
// environment or the process ends, the calls under way are cancelled and waited for.
class Runner {
 public:
  [[nodiscard]] static bool install(napi_env env);
  static Runner& for_env(napi_env env);

  explicit Runner(napi_env env);
  ~Runner();

  // Returns a promise, and keeps the event loop alive until that settles, unless the call is for
  // idle time. The listener is called only before.
  napi_value run(Work work, const CallOptions& options);

 private:
  class Thread;

  std::vector<Thread*>& available_threads(bool for_idle_time) {
    return available_threads_[for_idle_time ? 1 : 0];
  }
  void receive(Thread& thread);
  void stop();

  napi_env env_;
  napi_threadsafe_function signal_ = nullptr;  // a thread has a line, or its outcome
  std::vector<std::unique_ptr<Thread>> threads_;
  std::vector<Thread*>
      available_threads_[2];       // stacks: few threads do the work, so few have heaps that grow
  std::size_t awaited_calls_ = 0;  // calls that keep the event loop alive
  bool stopped_ = false;
  BeforeExit before_exit_{[this] { stop(); }};
};

}  // namespace zkp::bindings::node
