#pragma once

#include <string>

#include "cluster/status/process_metrics.h"
#include "cluster/status/status_server.h"
#include "cluster/worker/worker.h"

// The pages of a worker's HTTP status server.
namespace zkp::cluster::worker {

// The worker is ready while it is connected to a leader. REQUIRES: the worker outlives the pages.
status::StatusPages status_pages(const Worker& worker, const status::Process& process);

std::string health_json(const WorkerState& state);
status::Metrics metrics_of(const WorkerState& state);

}  // namespace zkp::cluster::worker
