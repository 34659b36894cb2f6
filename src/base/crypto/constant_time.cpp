#include "base/crypto/constant_time.h"

#include <openssl/crypto.h>

namespace zkp::base {

bool equal_constant_time(ByteView a, ByteView b) {
  return a.size() == b.size() && CRYPTO_memcmp(a.data(), b.data(), a.size()) == 0;
}

}  // namespace zkp::base
