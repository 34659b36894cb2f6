#include "cluster/tracing/otlp/exporter.h"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "base/log/log.h"
#include "base/pause.h"

namespace zkp::cluster::tracing::otlp {
namespace {

constexpr base::Duration kMaxBackOff = std::chrono::seconds(30);

}  // namespace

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

Exporter::Exporter(const Settings& settings, std::unique_ptr<SpanTransport> transport,
                   base::Random& random, ExporterTiming timing)
    : settings_(settings),
      transport_(std::move(transport)),
      random_(random),
      timing_(timing),
      thread_([this](const std::stop_token& stop) { run(stop); }) {}

Exporter::~Exporter() {
  std::unique_lock lock(mutex_);
  is_closing_ = true;
  changed_.notify_all();
  changed_.wait_for(lock, timing_.max_flush, [this] { return has_finished_; });
  // The destructor of thread_ interrupts a request or a pause that is still going on.
}

void Exporter::add(std::vector<Span> spans) {
  std::unique_lock lock(mutex_);
  if (queue_.empty() || queue_.size() + spans.size() <= settings_.max_queued_spans) {
    std::ranges::move(spans, std::back_inserter(queue_));
    changed_.notify_all();
    return;
  }
  lock.unlock();
  dropped_.add(spans.size(), "the queue of OTEL_BSP_MAX_QUEUE_SIZE is full");
}

void Exporter::run(const std::stop_token& stop) {
  for (auto batch = next_batch(); !batch.empty(); batch = next_batch()) deliver(batch, stop);
  const std::lock_guard lock(mutex_);
  has_finished_ = true;
  changed_.notify_all();
}

std::vector<Span> Exporter::next_batch() {
  std::unique_lock lock(mutex_);
  changed_.wait(lock, [this] { return is_closing_ || !queue_.empty(); });
  // A queue that is half full is also sent, because it might overflow before the batch is full.
  const std::size_t enough = std::min(settings_.max_batch_spans, settings_.max_queued_spans / 2);
  changed_.wait_for(lock, settings_.batch_delay,
                    [&] { return is_closing_ || queue_.size() >= enough; });
  std::vector<Span> batch;
  for (; !queue_.empty() && batch.size() < settings_.max_batch_spans; queue_.pop_front()) {
    batch.push_back(std::move(queue_.front()));
  }
  return batch;
}

void Exporter::deliver(const std::vector<Span>& batch, const std::stop_token& stop) {
  const auto deadline = std::chrono::steady_clock::now() + settings_.batch_timeout;
  base::Duration back_off = timing_.first_pause, left = settings_.batch_timeout;
  std::string cause = "the program stops";
  while (left.count() > 0 && !stop.stop_requested()) {
    const Delivery delivery =
        transport_->send(batch, std::min(left, settings_.request_timeout), stop);
    if (delivery.failure.empty()) {
      const auto rejected = std::clamp<std::int64_t>(delivery.rejected_spans, 0, std::ssize(batch));
      dropped_.add(static_cast<std::size_t>(rejected), "the collector has rejected them");
      return;
    }
    if (stop.stop_requested()) break;
    cause = fmt::format("{}: {}", settings_.endpoint.origin, delivery.failure);
    if (!delivery.is_retryable) break;
    failed_.add(1, cause);
    // The pause also applies if this batch has no time left, so that the next one respects it.
    const auto percent = static_cast<int>(50 + random_.next_u64() % 50);
    base::pause(std::max(delivery.retry_after, back_off * percent / 100), stop);
    back_off = std::min(2 * back_off, kMaxBackOff);
    left = std::chrono::floor<base::Duration>(deadline - std::chrono::steady_clock::now());
  }
  dropped_.add(batch.size(), cause);
}

}  // namespace zkp::cluster::tracing::otlp
