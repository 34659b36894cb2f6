#include "cluster/gateway/lookup/cluster_view.h"

#include <array>

namespace zkp::cluster::gateway {

const char* name_of(CoordinatorRole role) {
  constexpr std::array kNames{"leader", "follower", "candidate", "unreachable"};
  return kNames.at(static_cast<std::size_t>(role));
}

const char* name_of(WorkerState state) {
  constexpr std::array kNames{"active", "suspect", "draining", "quarantined", "dead", "unknown"};
  return kNames.at(static_cast<std::size_t>(state));
}

const char* name_of(WorkerCondition condition) {
  constexpr std::array kNames{"healthy", "slow", "declining", "stalled", "unreliable"};
  return kNames.at(static_cast<std::size_t>(condition));
}

}  // namespace zkp::cluster::gateway
