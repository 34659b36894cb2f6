#include "base/secret.h"

#include <cstring>

namespace zkp::base {

void wipe(void* memory, std::size_t size_bytes) {
  if (size_bytes == 0) return;
  std::memset(memory, 0, size_bytes);
  __asm__ volatile(""
                   :
                   : "r"(memory)
                   : "memory");  // The compiler must assume that this reads them.
}

}  // namespace zkp::base
