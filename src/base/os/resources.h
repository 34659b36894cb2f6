#pragma once

#include <cstdint>
#include <filesystem>

namespace zkp::base {

struct Resources {
  unsigned cores = 1;
  std::uint64_t memory_bytes = 0;
  friend bool operator==(const Resources&, const Resources&) = default;
};

// Returns the cores and the memory that this process may use, given its CPU affinity and the limits
// of its container or systemd unit. The values are read only on the first call.
const Resources& usable_resources();

// Lowers `machine` to the limits of the process's control group (version 1 or 2) and its parents. A
// CPU quota is rounded up to whole cores. `root` is the folder that contains proc and sys.
Resources within_cgroups(Resources machine, const std::filesystem::path& root);

}  // namespace zkp::base
