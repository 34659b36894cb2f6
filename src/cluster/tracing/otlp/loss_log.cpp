#include "cluster/tracing/otlp/loss_log.h"

#include "base/log/log.h"

namespace zkp::cluster::tracing::otlp {

LossLog::~LossLog() {
  if (count_ > 0) write();
}

void LossLog::add(std::size_t count, std::string_view cause) {
  if (count == 0) return;
  const std::lock_guard lock(mutex_);
  count_ += count;
  last_cause_ = cause;
  const auto now = std::chrono::steady_clock::now();
  if (written_at_ && now - *written_at_ < std::chrono::minutes(1)) return;
  written_at_ = now;
  write();
}

void LossLog::write() {
  base::log_warning(base::LogFields{{"count", count_}}, "{}: {}", what_, last_cause_);
  count_ = 0;
}

}  // namespace zkp::cluster::tracing::otlp
