#pragma once

#include <chrono>
#include <cstddef>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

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

}  // namespace zkp::cluster::tracing::otlp
