#include "cli/program/machine.h"

#include "base/os/resources.h"

namespace zkp::apps {

unsigned core_count() { return base::usable_resources().cores; }

std::uint64_t usable_memory_bytes() { return base::usable_resources().memory_bytes; }

}  // namespace zkp::apps
