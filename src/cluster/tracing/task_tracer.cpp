#include "cluster/tracing/task_tracer.h"

#include <cstdlib>

#include "base/log/log.h"
#include "base/pause.h"
#include "cluster/tracing/task_spans.h"

namespace zkp::cluster::tracing {
namespace {

// A task is given up after so many failed reads, so that it cannot hold up the others for good.
constexpr int kMaxReads = 30;

// Returns null if tracing is off.
base::Result<std::shared_ptr<TaskTracer>> open_tracer(const otlp::Service& service,
                                                      store::TaskStore& tasks,
                                                      base::Random& random) {
  std::vector<std::string> warnings;
  auto read =
      otlp::read_settings([](const char* name) { return std::getenv(name); }, service, warnings);
  for (const std::string& warning : warnings) base::log_warning("{}", warning);
  ZKP_TRY(auto found, std::move(read));
  if (!found) return std::shared_ptr<TaskTracer>();
  const auto settings = std::make_shared<const otlp::Settings>(std::move(*found));
  ZKP_TRY(auto transport, settings->protocol == otlp::Protocol::grpc
                              ? otlp::open_grpc_transport(*settings)
                              : otlp::open_http_transport(*settings));
  base::log_info("Spans are exported to {} by {}, {} TLS", settings->endpoint.origin,
                 name_of(settings->protocol), settings->endpoint.has_tls ? "with" : "without");
  return std::make_shared<TaskTracer>(settings, std::move(transport), tasks, random);
}

}  // namespace

TaskTracer::TaskTracer(std::shared_ptr<const otlp::Settings> settings,
                       std::unique_ptr<otlp::SpanTransport> transport, store::TaskStore& tasks,
                       base::Random& random, otlp::ExporterTiming timing)
    : settings_(std::move(settings)),
      tasks_(tasks),
      timing_(timing),
      exporter_(*settings_, std::move(transport), random, timing),
      thread_([this](const std::stop_token& stop) { run(stop); }) {}

TaskTracer::~TaskTracer() {
  const std::lock_guard lock(mutex_);
  closes_at_ = std::chrono::steady_clock::now() + timing_.max_flush;
  changed_.notify_one();
}

void TaskTracer::on_notification(const store::Notification& notification) {
  if (notification.kind != store::Notification::Kind::task_changed) return;
  if (!is_terminal(notification.status)) return;
  std::unique_lock lock(mutex_);
  if (ended_.size() < kMaxQueuedTasks) {
    ended_.push_back(notification.id);
    changed_.notify_one();
    return;
  }
  lock.unlock();
  untraced_.add(1, "they end faster than the store returns them");
}

void TaskTracer::run(const std::stop_token& stop) {
  while (const auto id = next_task()) {
    base::Status traced = trace(*id);
    for (int reads = 1; reads < kMaxReads && !traced.ok(); ++reads) {
      if (traced.error().code != base::ErrorCode::unavailable) break;
      if (!base::pause(timing_.first_pause, stop)) break;
      traced = trace(*id);
    }
    if (!traced.ok()) untraced_.add(1, traced.error().message);
  }
}

std::optional<task::TaskId> TaskTracer::next_task() {
  std::unique_lock lock(mutex_);
  changed_.wait(lock, [this] { return closes_at_ || !ended_.empty(); });
  if (closes_at_ && (ended_.empty() || std::chrono::steady_clock::now() >= *closes_at_)) {
    untraced_.add(ended_.size(), "the program stops");
    return std::nullopt;
  }
  const task::TaskId id = ended_.front();
  ended_.pop_front();
  return id;
}

base::Status TaskTracer::trace(const task::TaskId& id) {
  ZKP_TRY(const auto task, tasks_.find(id));
  // After a restore or a switch-over of the database, the task may be unfinished again.
  if (!is_terminal(task.status) || !is_sampled(task, settings_->sampler)) return {};
  ZKP_TRY(const auto attempts, tasks_.attempts_of(id));
  exporter_.add(spans_of(task, attempts));
  return {};
}

store::Store::Listener start_tracing(const otlp::Service& service, store::TaskStore& tasks,
                                     base::Random& random) {
  const auto tracer = open_tracer(service, tasks, random);
  if (!tracer.ok()) base::log_error("No spans are exported: {}", tracer.error().message);
  if (!tracer.ok() || *tracer == nullptr) return {};
  return std::bind_front(&TaskTracer::on_notification, *tracer);
}

}  // namespace zkp::cluster::tracing
