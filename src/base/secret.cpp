#include "base/secret.h"

#include <cstring>

namespace zkp::base {

void wipe(void* memory, std::size_t size_bytes) {
  if (size_bytes == 0) return;
  std::memset(memory, 0, size_bytes);
  // The compiler must assume that this reads the memory, and so cannot leave out the zeros.
  __asm__ volatile("" : : "r"(memory) : "memory");
}

}  // namespace zkp::base
