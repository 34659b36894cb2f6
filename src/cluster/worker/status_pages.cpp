#include "cluster/worker/status_pages.h"

#include <nlohmann/json.hpp>

namespace zkp::cluster::worker {
namespace {

using base::Error;
using base::ErrorCode;
using nlohmann::ordered_json;

base::Result<std::string> ready_json(const WorkerState& state) {
  if (!state.welcomed) return Error{ErrorCode::unavailable, "no leader has welcomed this worker"};
  if (state.is_stalled) {
    return Error{ErrorCode::unavailable, "a task, a setup or the disk makes no progress"};
  }
  return ordered_json{{"status", "ready"}, {"term", state.term}}.dump();
}

}  // namespace

std::string health_json(const WorkerState& state) {
  return ordered_json{{"status", "healthy"},
                      {"worker_id", state.id.value},
                      {"version", state.version},
                      {"kernels", state.kernels},
                      {"leader", {{"welcomed", state.welcomed}, {"term", state.term}}},
                      {"draining", state.draining},
                      {"capacity", {{"total", state.slots}, {"used", state.slots_used}}},
                      {"unacknowledged_results", state.unacknowledged},
                      {"keys_in_memory", state.keys_in_memory},
                      {"prepared_keys", state.prepared_keys}}
      .dump();
}

status::Metrics metrics_of(const WorkerState& state) {
  using Type = status::Metrics::Type;
  status::Metrics metrics;
  metrics.add("zkp_worker_welcomed", "1 if the worker is connected to a leader", Type::Gauge);
  metrics.value(state.welcomed ? 1 : 0);
  metrics.add("zkp_worker_draining", "1 if the worker is draining", Type::Gauge);
  metrics.value(state.draining ? 1 : 0);
  metrics.add("zkp_worker_slots", "Slots, each for one proof at a time", Type::Gauge);
  metrics.value(state.slots, {{"state", "total"}});
  metrics.value(state.slots_used, {{"state", "used"}});
  metrics.add("zkp_worker_unacknowledged_results", "Results that no leader has acknowledged",
              Type::Gauge);
  metrics.value(state.unacknowledged);
  metrics.add("zkp_worker_keys_in_memory", "Proving keys in memory", Type::Gauge);
  metrics.value(state.keys_in_memory);
  metrics.add("zkp_worker_prepared_keys", "Keys in memory that have a cache, or are getting one",
              Type::Gauge);
  metrics.value(state.prepared_keys, {{"state", "ready"}});
  metrics.value(state.keys_being_prepared, {{"state", "preparing"}});
  metrics.add("zkp_worker_discarded_caches_total",
              "Caches of prepared keys that were damaged, foreign, too large or wrong",
              Type::Counter);
  metrics.value(state.discarded_caches);
  metrics.add("zkp_worker_loads_total", "Circuit files that were loaded into memory",
              Type::Counter);
  metrics.value(state.key_loads, {{"file", "key"}});
  metrics.value(state.program_loads, {{"file", "program"}});
  metrics.add("zkp_worker_attempts_total", "Attempts that have ended", Type::Counter);
  metrics.value(state.succeeded, {{"outcome", "succeeded"}});
  metrics.value(state.failed, {{"outcome", "failed"}});
  metrics.value(state.cancelled, {{"outcome", "cancelled"}});
  metrics.add(state.measured);
  return metrics;
}

status::StatusPages status_pages(const Worker& worker, const status::Process& process) {
  return {.health = [&worker] { return health_json(worker.state()); },
          .ready = [&worker] { return ready_json(worker.state()); },
          .metrics =
              [&worker, process] {
                status::Metrics metrics = metrics_of(worker.state());
                metrics.add(process_metrics(process).families());
                return metrics.text();
              }};
}

}  // namespace zkp::cluster::worker
