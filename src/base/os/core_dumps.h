#pragma once

#include <cstdlib>
#include <string_view>

#include <sys/prctl.h>

namespace zkp::base {

// Keeps the memory of this process out of core dumps, and from debuggers of users other than root.
// RLIMIT_CORE is not enough, because it does not apply if core dumps are piped to a program.
inline void forbid_core_dumps() { prctl(PR_SET_DUMPABLE, 0); }

// Calls forbid_core_dumps() unless ZKP_CORE_DUMPS=true. REQUIRES: the process has one thread.
inline void forbid_core_dumps_by_default() {
  const char* const allowed = std::getenv("ZKP_CORE_DUMPS");
  if (allowed == nullptr || std::string_view(allowed) != "true") forbid_core_dumps();
}

}  // namespace zkp::base
