// Implements, with libsodium, the only function of sha256.h that ceremonies need.
#include <sodium/crypto_hash_sha256.h>

#include "base/crypto/sha256.h"

namespace zkp::base {

Sha256Digest repeated_sha256(ByteView bytes, std::uint32_t times) {
  Sha256Digest digest;
  crypto_hash_sha256(digest.data(), bytes.data(), bytes.size());
  for (std::uint32_t i = 1; i < times; ++i) {
    const Sha256Digest previous = digest;
    crypto_hash_sha256(digest.data(), previous.data(), previous.size());
  }
  return digest;
}

}  // namespace zkp::base
