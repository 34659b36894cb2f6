#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "cluster/gateway/lookup/cluster_view.h"
#include "cluster/store/store.h"

namespace zkp::cluster::gateway {

// The reason why a pending task has no worker yet.
struct WaitReason {
  const char* code;  // The codes are stable, and api/openapi.yaml lists them.
  std::string message;
};

// Finds such reasons from the state of the cluster, which it caches for a second. Thread-safe.
class WaitReasons {
 public:
  // REQUIRES: the arguments outlive this object.
  WaitReasons(store::Store& store, const ClusterView& cluster, const base::Clock& clock)
      : store_(store), cluster_(cluster), clock_(clock) {}

  // Returns nullopt if the task is not pending, or if the store does not answer. Blocks.
  std::optional<WaitReason> find(const task::Task& task,
                                 const std::vector<task::AttemptRecord>& history);

 private:
  struct Network {
    ClusterState cluster;
    std::map<statement::ProjectId, task::Allowance> allowances;
    base::Time read_at;
  };
  std::shared_ptr<const Network> current();

  store::Store& store_;
  const ClusterView& cluster_;
  const base::Clock& clock_;
  std::mutex mutex_;  // The mutex guards the members below.
  bool is_reading_ = false;
  std::shared_ptr<const Network> network_;
};

}  // namespace zkp::cluster::gateway
