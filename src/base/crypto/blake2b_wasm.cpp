// Implements Blake2bStream in WebAssembly, where the JavaScript host computes the hash.
#include "base/assert.h"
#include "base/crypto/blake2b.h"
#include "base/os/host.h"

namespace zkp::base {

struct Blake2bStream::State {
  explicit State(int its_hash) : hash(its_hash) { ZKP_ASSERT(hash >= 0); }
  ~State() { host::call("endHash", {hash}); }
  int hash;
};

Blake2bStream::Blake2bStream() : state_(std::make_unique<State>(host::call("beginBlake2b"))) {}

Blake2bStream::Blake2bStream(const Blake2bStream& other)
    : state_(std::make_unique<State>(host::call("beginBlake2b", {other.state_->hash}))) {}

Blake2bStream::~Blake2bStream() = default;

void Blake2bStream::update(ByteView bytes) {
  ZKP_ASSERT(host::call("updateHash", {state_->hash, bytes}) == 0);
}

Blake2bDigest Blake2bStream::finish() {
  Blake2bDigest digest;
  ZKP_ASSERT(host::call("finishHash", {state_->hash, std::span<std::uint8_t>(digest)}) == 0);
  return digest;
}

}  // namespace zkp::base
