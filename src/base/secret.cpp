#include "base/secret.h"

#include <openssl/crypto.h>

namespace zkp::base {

void wipe(void* memory, std::size_t size_bytes) { OPENSSL_cleanse(memory, size_bytes); }

}  // namespace zkp::base
