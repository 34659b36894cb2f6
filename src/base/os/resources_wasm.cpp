// Implements usable_resources() in WebAssembly, where the JavaScript host counts the cores.
#include "base/os/host.h"
#include "base/os/resources.h"

namespace zkp::base {

const Resources& usable_resources() {
  static const Resources kUsable = {.cores = host::cores(), .memory_bytes = SIZE_MAX};
  return kUsable;
}

}  // namespace zkp::base
