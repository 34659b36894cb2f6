// Implements, with libsodium, the parts of sha256.h that commands need.
#include <sodium/crypto_hash_sha256.h>

#include "base/crypto/sha256.h"

namespace zkp::base {

struct Sha256Stream::State {
  crypto_hash_sha256_state hash;
};

Sha256Stream::Sha256Stream() : state_(std::make_unique<State>()) {
  crypto_hash_sha256_init(&state_->hash);
}
Sha256Stream::~Sha256Stream() = default;

void Sha256Stream::update(ByteView bytes) {
  crypto_hash_sha256_update(&state_->hash, bytes.data(), bytes.size());
}

Sha256Digest Sha256Stream::finish() {
  Sha256Digest digest;
  crypto_hash_sha256_final(&state_->hash, digest.data());
  return digest;
}

Sha256Digest sha256(ByteView bytes) { return repeated_sha256(bytes, 1); }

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
