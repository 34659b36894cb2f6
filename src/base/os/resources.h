#pragma once

#include <cstdint>
#include <filesystem>

namespace zkp::base {

struct Resources {
  unsigned cores = 1;
  std::uint64_t memory_bytes = 0;
  friend bool operator==(const Resources&, const Resources&) = default;
};

// What this process may use: the machine's, within its CPU affinity and the limits of its container or
// systemd unit. As of the first call.
const Resources& usable_resources();

// Lowers `machine` to the limits of the process's control group and its parents, of version 1 or 2. A
// part of a core counts as one. `root` contains proc and sys.
Resources within_cgroups(Resources machine, const std::filesystem::path& root);

}  // namespace zkp::base
