#include "base/crypto/blake2b.h"

#include <openssl/evp.h>

#include "base/assert.h"

namespace zkp::base {

struct Blake2bStream::State {
  State() { ZKP_ASSERT(context != nullptr); }
  ~State() { EVP_MD_CTX_free(context); }
  EVP_MD_CTX* context = EVP_MD_CTX_new();
};

Blake2bStream::Blake2bStream() : state_(std::make_unique<State>()) {
  ZKP_ASSERT(EVP_DigestInit_ex(state_->context, EVP_blake2b512(), nullptr) == 1);
}

Blake2bStream::Blake2bStream(const Blake2bStream& other) : state_(std::make_unique<State>()) {
  ZKP_ASSERT(EVP_MD_CTX_copy_ex(state_->context, other.state_->context) == 1);
}

Blake2bStream::~Blake2bStream() = default;

void Blake2bStream::update(ByteView bytes) {
  ZKP_ASSERT(EVP_DigestUpdate(state_->context, bytes.data(), bytes.size()) == 1);
}

Blake2bDigest Blake2bStream::finish() {
  Blake2bDigest digest;
  ZKP_ASSERT(EVP_DigestFinal_ex(state_->context, digest.data(), nullptr) == 1);
  return digest;
}

}  // namespace zkp::base
