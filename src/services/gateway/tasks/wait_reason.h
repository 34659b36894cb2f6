#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "network/store/store.h"
#include "services/gateway/lookup/cluster_view.h"

namespace zkp::services::gateway {

// The reason why a pending task has no worker yet.
struct WaitReason {
  const char* code;  // The codes are stable, and api/openapi.yaml lists them.
  std::string message;
};

// Finds such reasons from the state of the cluster, which it caches for a second. Thread-safe.
class WaitReasons {
 public:
  // REQUIRES: the arguments outlive this object.
  WaitReasons(network::store::Store& store, const ClusterView& cluster, const base::Clock& clock)
      : store_(store), cluster_(cluster), clock_(clock) {}

  // Returns nullopt if the task is not pending, or if the store does not answer. Blocks.
  std::optional<WaitReason> find(const network::task::Task& task,
                                 const std::vector<network::task::AttemptRecord>& history);

 private:
  struct Network {
    ClusterState cluster;
    std::map<statement::ProjectId, network::task::Allowance> allowances;
    base::Time read_at;
  };
  std::shared_ptr<const Network> current();

  network::store::Store& store_;
  const ClusterView& cluster_;
  const base::Clock& clock_;
  std::mutex mutex_;  // The mutex guards the members below.
  bool is_reading_ = false;
  std::shared_ptr<const Network> network_;
};

}  // namespace zkp::services::gateway
