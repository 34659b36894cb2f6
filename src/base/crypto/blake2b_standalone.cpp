// Implements Blake2bStream with libsodium, for the builds that have no OpenSSL.
#include <sodium/crypto_generichash_blake2b.h>

#include "base/assert.h"
#include "base/crypto/blake2b.h"
#include "base/secret.h"

namespace zkp::base {

struct Blake2bStream::State {
  crypto_generichash_blake2b_state hash;
};

Blake2bStream::Blake2bStream() : state_(std::make_unique<State>()) {
  ZKP_ASSERT(crypto_generichash_blake2b_init(&state_->hash, nullptr, 0, Blake2bDigest().size()) ==
             0);
}

Blake2bStream::Blake2bStream(const Blake2bStream& other)
    : state_(std::make_unique<State>(*other.state_)) {}

Blake2bStream::~Blake2bStream() { wipe(state_.get(), sizeof(State)); }

void Blake2bStream::update(ByteView bytes) {
  ZKP_ASSERT(crypto_generichash_blake2b_update(&state_->hash, bytes.data(), bytes.size()) == 0);
}

Blake2bDigest Blake2bStream::finish() {
  Blake2bDigest digest;
  ZKP_ASSERT(crypto_generichash_blake2b_final(&state_->hash, digest.data(), digest.size()) == 0);
  return digest;
}

}  // namespace zkp::base
