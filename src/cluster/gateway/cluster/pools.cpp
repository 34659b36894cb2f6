#include "cluster/gateway/cluster/pools.h"

#include <algorithm>
#include <charconv>

#include <fmt/format.h>

#include "base/text/strings.h"

namespace zkp::cluster::gateway {
namespace {

constexpr std::size_t kMaxPools = 32, kMaxPoolName = 63;
constexpr std::uint64_t kMaxPoolMib = 1 << 30;
// A worker needs this much memory to make the key of the largest built-in circuit.
constexpr std::uint64_t kSetupBytes = 512 << 20;
// A task adds at most this to its pool's demand, because more workers cannot speed up one task.
constexpr double kMaxSecondsPerTask = 60;
// The minimum demand of a pool with tasks. An autoscaler could round a lower one to no worker.
constexpr double kMinDemandSeconds = 1;

struct PoolWork {
  std::uint64_t tasks = 0;
  double seconds = 0, demand_seconds = 0;
};

// Returns whether the name is a valid Kubernetes label value. Autoscalers select pools by label.
bool is_pool_name(std::string_view name) {
  return !name.empty() && name.size() <= kMaxPoolName && name.front() != '-' &&
         name.back() != '-' &&
         name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string_view::npos;
}

base::Error wrong_pools(const std::string& message) {
  return {base::ErrorCode::invalid_argument, "pools: " + message};
}

}  // namespace

base::Result<Pools::Pool> Pools::parse_pool(std::string_view text) {
  const std::size_t equals = text.find('=');
  if (equals == std::string_view::npos) {
    return wrong_pools(fmt::format("want NAME=MIB, such as small=4096, got '{}'", text));
  }
  const std::string_view name = text.substr(0, equals), digits = text.substr(equals + 1);
  if (!is_pool_name(name)) {
    return wrong_pools(fmt::format(
        "want a name of 1 to {} lowercase letters and digits, with hyphens between them, got '{}'",
        kMaxPoolName, name));
  }
  std::uint64_t mib = 0;
  const char* const end = digits.data() + digits.size();
  if (std::from_chars(digits.data(), end, mib).ptr != end || mib == 0 || mib > kMaxPoolMib) {
    return wrong_pools(fmt::format("want 1 to {} MiB for {}, without a unit, got '{}'", kMaxPoolMib,
                                   name, digits));
  }
  return Pool{std::string(name), mib << 20};
}

base::Result<Pools> Pools::parse(std::string_view text) {
  Pools parsed;
  for (const std::string_view part : base::split(text, ',')) {
    ZKP_TRY(Pool pool, parse_pool(part));
    for (const Pool& other : parsed.pools_) {
      if (other.name == pool.name) return wrong_pools(pool.name + " is there twice");
      if (other.memory_bytes != pool.memory_bytes) continue;
      return wrong_pools(fmt::format("{} and {} have the same memory, so one would get no work",
                                     other.name, pool.name));
    }
    if (parsed.pools_.size() == kMaxPools) {
      return wrong_pools(fmt::format("want at most {}", kMaxPools));
    }
    parsed.pools_.push_back(std::move(pool));
  }
  std::ranges::sort(parsed.pools_, {}, &Pool::memory_bytes);
  return parsed;
}

// `memory_bytes` is 0 for a circuit without a key. It then counts as needing kSetupBytes, but no
// more than the largest pool has, because any worker tries to make the key.
std::size_t Pools::index_for(std::uint64_t memory_bytes) const {
  const std::uint64_t needed =
      memory_bytes > 0 ? memory_bytes : std::min(kSetupBytes, pools_.back().memory_bytes);
  const auto pool = std::ranges::lower_bound(pools_, needed, {}, &Pool::memory_bytes);
  return static_cast<std::size_t>(pool - pools_.begin());
}

void Pools::add_metrics(std::span<const store::Backlog> backlog, status::Metrics& metrics) const {
  if (empty()) return;
  std::vector<PoolWork> work(pools_.size() + 1);
  std::uint64_t largest_bytes = 0;
  for (const store::Backlog& group : backlog) {
    PoolWork& sum = work[index_for(group.memory_bytes)];
    sum.tasks += group.tasks;
    sum.seconds += group.slot_seconds;
    sum.demand_seconds +=
        std::min(group.slot_seconds, static_cast<double>(group.tasks) * kMaxSecondsPerTask);
    largest_bytes = std::max(largest_bytes, group.memory_bytes);
  }

  const auto add = [&](const char* name, const char* help, const auto& value_of) {
    metrics.add(name, help, status::Metrics::Type::Gauge);
    for (std::size_t i = 0; i < pools_.size(); ++i) {
      metrics.value(value_of(i), {{"pool", pools_[i].name}});
    }
  };
  add("zkp_pool_memory_bytes", "Memory of each worker of the pool",
      [&](std::size_t i) { return pools_[i].memory_bytes; });
  add("zkp_pool_tasks", "Unfinished tasks for which this is the smallest pool",
      [&](std::size_t i) { return work[i].tasks; });
  add("zkp_pool_work_seconds", "Time that one slot needs for the pool's tasks",
      [&](std::size_t i) { return work[i].seconds; });
  add("zkp_pool_demand_seconds",
      "For autoscalers: the pool's work, with at most a minute for each task", [&](std::size_t i) {
        return work[i].tasks == 0 ? 0 : std::max(work[i].demand_seconds, kMinDemandSeconds);
      });
  metrics.add("zkp_tasks_without_pool", "Unfinished tasks that need more memory than any pool has",
              status::Metrics::Type::Gauge);
  metrics.value(work.back().tasks);
  metrics.add("zkp_largest_task_memory_bytes", "The most memory that an unfinished task needs",
              status::Metrics::Type::Gauge);
  metrics.value(largest_bytes);
}

}  // namespace zkp::cluster::gateway
