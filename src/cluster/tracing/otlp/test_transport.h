#pragma once

#include <deque>
#include <iostream>
#include <mutex>
#include <sstream>
#include <vector>

#include "base/log/log.h"
#include "base/pause.h"
#include "base/test_timeout.h"
#include "cluster/tracing/otlp/transport.h"

namespace zkp::cluster::tracing::otlp {

// A collector for tests. It gives the scripted answers, and after them accepts every request.
class ScriptedCollector {
 public:
  using Batches = std::vector<std::vector<Span>>;

  void answer(const Delivery& delivery) {
    const std::lock_guard lock(mutex_);
    answers_.push_back(delivery);
  }
  // From now on, a request ends only when it is stopped.
  void hang() { answer({.failure = kHangs}); }
  Batches batches() {
    const std::lock_guard lock(mutex_);
    return batches_;
  }
  [[nodiscard]] bool gets(std::size_t requests) {
    return base::eventually([&] { return batches().size() >= requests; });
  }
  // REQUIRES: the collector outlives the transport.
  std::unique_ptr<SpanTransport> transport() { return std::make_unique<Link>(*this); }

 private:
  static constexpr const char* kHangs = "hangs";

  struct Link final : SpanTransport {
    explicit Link(ScriptedCollector& owner) : collector(owner) {}
    Delivery send(std::span<const Span> spans, base::Duration /*timeout*/,
                  const std::stop_token& stop) override {
      Delivery delivery = collector.take(spans);
      if (delivery.failure == kHangs) base::pause(std::chrono::days(1), stop);
      return delivery;
    }
    ScriptedCollector& collector;
  };

  Delivery take(std::span<const Span> spans) {
    const std::lock_guard lock(mutex_);
    batches_.emplace_back(spans.begin(), spans.end());
    if (answers_.empty()) return {};
    Delivery delivery = answers_.front();
    answers_.pop_front();
    return delivery;
  }

  std::mutex mutex_;
  std::deque<Delivery> answers_;
  Batches batches_;
};

// Keeps what is logged while it exists. REQUIRES: only one thread logs or reads at a time.
class KeptLog {
 public:
  KeptLog() { base::log_to_stream(stream_); }
  ~KeptLog() { base::log_to_stream(std::cerr); }
  [[nodiscard]] std::string text() const { return stream_.str(); }

 private:
  std::ostringstream stream_;
};

}  // namespace zkp::cluster::tracing::otlp
