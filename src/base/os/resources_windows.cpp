// Implements usable_resources() on Windows, which has no control groups.
#include <algorithm>
#include <bit>

#include "base/os/for_windows.h"
#include "base/os/resources.h"

namespace zkp::base {

const Resources& usable_resources() {
  static const Resources kUsable = [] {
    // The masks are for one group of up to 64 cores. They differ if the user has chosen cores.
    DWORD_PTR allowed = 0, all = 0;
    ::GetProcessAffinityMask(::GetCurrentProcess(), &allowed, &all);
    const unsigned cores = allowed != all ? static_cast<unsigned>(std::popcount(allowed))
                                          : ::GetActiveProcessorCount(ALL_PROCESSOR_GROUPS);
    MEMORYSTATUSEX memory{.dwLength = sizeof memory};
    ::GlobalMemoryStatusEx(&memory);
    return Resources{.cores = std::max(cores, 1U), .memory_bytes = memory.ullTotalPhys};
  }();
  return kUsable;
}

}  // namespace zkp::base
