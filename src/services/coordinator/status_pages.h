#pragma once

#include <string>

#include "network/store/store.h"
#include "services/coordinator/coordinator.h"
#include "services/status/process_metrics.h"
#include "services/status/status_server.h"

// The coordinator's pages /health, /ready and /metrics.
namespace zkp::services::coordinator {

// The coordinator is ready if the store answers, and if it is a voter that has caught up with a
// leader. REQUIRES: the coordinator and the store outlive the pages.
status::Pages status_pages(const Coordinator& coordinator, network::store::Store& store,
                           const status::Process& process);

std::string health_json(const ClusterState& state, const std::string& version);
status::Metrics metrics_of(const ClusterState& state);

}  // namespace zkp::services::coordinator
