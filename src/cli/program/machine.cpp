#include "cli/program/machine.h"

#include <cstdlib>

#include "base/os/resources.h"

namespace zkp::apps {

unsigned core_count() { return base::usable_resources().cores; }

std::uint64_t usable_memory_bytes() { return base::usable_resources().memory_bytes; }

base::Result<const prover::backend::Kernels*> choose_kernels() {
  const char* name = std::getenv("ZKP_KERNELS");
  return prover::backend::choose_kernels(prover::backend::detect_cpu(),
                                         name == nullptr ? "" : name);
}

}  // namespace zkp::apps
