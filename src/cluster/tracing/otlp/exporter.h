#pragma once

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "base/random.h"
#include "cluster/tracing/otlp/transport.h"

namespace zkp::cluster::tracing::otlp {

// Counts what tracing loses, and logs the sum at most once a minute. It is thread-safe.
class LossLog {
 public:
  // `what` is the subject of the lines, such as "Spans were dropped".
  explicit LossLog(const char* what) : what_(what) {}
  // Logs the losses that no line has counted yet.
  ~LossLog();

  void add(std::size_t count, std::string_view cause);

 private:
  void write();

  const char* const what_;
  std::mutex mutex_;
  std::size_t count_ = 0;
  std::string last_cause_;
  std::optional<std::chrono::steady_clock::time_point> written_at_;
};

struct ExporterTiming {
  // The pause before a retry doubles from this value, and is multiplied by a factor in [0.5, 1).
  base::Duration first_pause = std::chrono::seconds(1);
  // The destructor sends the remaining spans for at most this time.
  base::Duration max_flush = std::chrono::seconds(2);
};

// Queues spans, and sends them in batches on its own thread. It is thread-safe.
class Exporter {
 public:
  // REQUIRES: `settings` and `random` outlive the exporter.
  Exporter(const Settings& settings, std::unique_ptr<SpanTransport> transport, base::Random& random,
           ExporterTiming timing = {});
  ~Exporter();

  // Returns at once. If the spans do not all fit into the queue, all are dropped, so that a trace
  // has no gaps. An empty queue takes any number.
  void add(std::vector<Span> spans);

 private:
  void run(const std::stop_token& stop);
  // Waits until a batch is due. Returns no spans when the exporter has closed and sent everything.
  std::vector<Span> next_batch();
  void deliver(const std::vector<Span>& batch, const std::stop_token& stop);

  const Settings& settings_;
  const std::unique_ptr<SpanTransport> transport_;
  base::Random& random_;
  const ExporterTiming timing_;
  LossLog failed_{"Requests with spans have failed"}, dropped_{"Spans were dropped"};

  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<Span> queue_;
  bool is_closing_ = false, has_finished_ = false;
  std::jthread thread_;  // The thread uses the other members, so it comes last.
};

}  // namespace zkp::cluster::tracing::otlp
