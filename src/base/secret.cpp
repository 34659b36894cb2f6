#include "base/secret.h"

#include <cstring>

namespace zkp::base {

void wipe(void* memory, std::size_t size_bytes) {
  if (size_bytes != 0) ::explicit_bzero(memory, size_bytes);
}

}  // namespace zkp::base
