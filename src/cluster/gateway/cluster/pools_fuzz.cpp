#include <array>

#include "base/bytes.h"
#include "cluster/gateway/cluster/pools.h"

// Checks that any setting is either rejected, or gives pools that count a task exactly once.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace zkp;
  const auto pools = cluster::gateway::Pools::parse(base::as_text({data, size}));
  if (!pools.ok() || pools->empty()) return 0;
  cluster::status::Metrics metrics;
  pools->add_metrics(std::array{cluster::store::Backlog{size << 28, 1, 1}}, metrics);
  double tasks = 0;
  for (const auto& family : metrics.families()) {
    if (family.name != "zkp_pool_tasks" && family.name != "zkp_tasks_without_pool") continue;
    for (const auto& metric : family.metric) tasks += metric.gauge.value;
  }
  ZKP_ASSERT(tasks == 1);
  return 0;
}
