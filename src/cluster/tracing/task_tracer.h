#pragma once

#include <condition_variable>
#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <thread>

#include "cluster/store/store.h"
#include "cluster/tracing/otlp/exporter.h"

namespace zkp::cluster::tracing {

// Exports the spans of tasks that end. It reads them from the store on its own thread, so that
// neither the store nor the collector can delay its caller. It is thread-safe.
class TaskTracer {
 public:
  static constexpr std::size_t kMaxQueuedTasks = 16'384;

  // REQUIRES: `tasks` and `random` outlive the tracer.
  TaskTracer(std::shared_ptr<const otlp::Settings> settings,
             std::unique_ptr<otlp::SpanTransport> transport, store::TaskStore& tasks,
             base::Random& random, otlp::ExporterTiming timing = {});
  // Reads the remaining tasks, and then sends their spans, each for at most timing.max_flush.
  ~TaskTracer();

  void on_notification(const store::Notification& notification);

 private:
  void run(const std::stop_token& stop);
  // Waits for a task. Returns nullopt when the tracer closes and no task or no time is left.
  std::optional<task::TaskId> next_task();
  base::Status trace(const task::TaskId& id);

  const std::shared_ptr<const otlp::Settings> settings_;
  store::TaskStore& tasks_;
  const otlp::ExporterTiming timing_;
  otlp::Exporter exporter_;
  otlp::LossLog untraced_{"Tasks were not traced"};

  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<task::TaskId> ended_;
  std::optional<std::chrono::steady_clock::time_point> closes_at_;
  std::jthread thread_;  // The thread uses the other members, so it comes last.
};

// Starts a tracer if the OTEL_ variables ask for it, and returns its listener, or else an empty
// one. The tracer ends with the listener's last copy. Wrong settings are logged and stop no program.
// REQUIRES: `tasks` and `random` outlive the listener.
store::Store::Listener start_tracing(const otlp::Service& service, store::TaskStore& tasks,
                                     base::Random& random);

}  // namespace zkp::cluster::tracing
