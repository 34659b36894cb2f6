#include "base/os/resources.h"

#include <algorithm>
#include <fstream>
#include <sched.h>
#include <string>
#include <thread>
#include <unistd.h>

namespace zkp::base {
namespace {

// Returns a file's first two numbers. A missing number, "max" and -1 give 0, which means no limit.
std::pair<std::uint64_t, std::uint64_t> limits_in(const std::filesystem::path& file) {
  std::int64_t first = 0, second = 0;
  std::ifstream(file) >> first >> second;
  return {std::max<std::int64_t>(first, 0), std::max<std::int64_t>(second, 0)};
}

void apply_cgroup(const std::filesystem::path& group, Resources& resources) {
  for (const char* name : {"memory.max", "memory.high", "memory.limit_in_bytes"}) {
    const std::uint64_t bytes = limits_in(group / name).first;
    if (bytes > 0) resources.memory_bytes = std::min(resources.memory_bytes, bytes);
  }
  auto [quota, period] = limits_in(group / "cpu.max");
  if (quota == 0) quota = limits_in(group / "cpu.cfs_quota_us").first;
  if (quota > 0 && period == 0) period = limits_in(group / "cpu.cfs_period_us").first;
  if (quota == 0 || period == 0) return;
  resources.cores = static_cast<unsigned>(
      std::min<std::uint64_t>(resources.cores, (quota + period - 1) / period));
}

unsigned allowed_cores() {
#if defined(__linux__)
  cpu_set_t allowed;
  if (sched_getaffinity(0, sizeof allowed, &allowed) == 0)
    return static_cast<unsigned>(CPU_COUNT(&allowed));
#endif
  return std::max(1U, std::thread::hardware_concurrency());
}

Resources machine_resources() {
  return {.cores = allowed_cores(),
          .memory_bytes = static_cast<std::uint64_t>(sysconf(_SC_PHYS_PAGES)) *
                          static_cast<std::uint64_t>(sysconf(_SC_PAGE_SIZE))};
}

}  // namespace

Resources within_cgroups(Resources machine, const std::filesystem::path& root) {
  std::ifstream groups(root / "proc/self/cgroup");
  // A line looks like "4:cpu,cpuacct:/docker/ID" or "0::/zkp.service".
  std::string number, controllers, group;
  while (std::getline(groups, number, ':') && std::getline(groups, controllers, ':') &&
         std::getline(groups, group)) {
    if (!controllers.empty() && !controllers.starts_with("cpu") && controllers != "memory") {
      continue;
    }
    // In a container, the root folder can be the process's own group, whatever its name.
    std::filesystem::path folder = root / "sys/fs/cgroup" / controllers;
    apply_cgroup(folder, machine);
    for (const auto& part : std::filesystem::path(group).relative_path()) {
      apply_cgroup(folder /= part, machine);
    }
  }
  return machine;
}

const Resources& usable_resources() {
  static const Resources kUsable = within_cgroups(machine_resources(), "/");
  return kUsable;
}

}  // namespace zkp::base
