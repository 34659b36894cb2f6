#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "cluster/status/metrics.h"
#include "cluster/store/usage.h"

namespace zkp::cluster::gateway {

// Pools of workers with the same memory, and the metrics by which autoscalers size them. Pools
// exist only for these metrics: the leader gives a task to any worker that can run it. Instances
// are immutable.
class Pools {
 public:
  // Parses NAME=MIB,NAME=MIB,... where MIB is one worker's memory. Any order or no pool is allowed.
  static base::Result<Pools> parse(std::string_view text);

  [[nodiscard]] bool empty() const { return pools_.empty(); }
  // Adds each pool's metrics. A task counts only for the smallest pool that can run it. Idle pools
  // are listed too, with the value 0.
  void add_metrics(std::span<const store::Backlog> backlog, status::Metrics& metrics) const;

 private:
  struct Pool {
    std::string name;
    std::uint64_t memory_bytes = 0;  // Each worker has this much memory.
  };
  static base::Result<Pool> parse_pool(std::string_view text);
  // Returns the index of the smallest pool with this much memory, or pools_.size() if none has it.
  [[nodiscard]] std::size_t index_for(std::uint64_t memory_bytes) const;

  std::vector<Pool> pools_;  // The pools are sorted by size. Names and sizes are unique.
};

}  // namespace zkp::cluster::gateway
