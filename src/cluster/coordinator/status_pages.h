#pragma once

#include <string>

#include "cluster/coordinator/coordinator.h"
#include "cluster/status/process_metrics.h"
#include "cluster/status/status_server.h"
#include "cluster/store/store.h"

// The coordinator's pages /health, /ready and /metrics.
namespace zkp::cluster::coordinator {

// The coordinator is ready if the store answers, and if it is a voter that has caught up with a
// leader. REQUIRES: the coordinator and the store outlive the pages.
status::StatusPages status_pages(const Coordinator& coordinator, store::Store& store,
                                 const status::Process& process);

std::string health_json(const KnownCluster& state, const std::string& version);
status::Metrics metrics_of(const KnownCluster& state);

}  // namespace zkp::cluster::coordinator
