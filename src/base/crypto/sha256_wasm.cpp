// Implements, for WebAssembly, the parts of sha256.h that commands need.
#include "base/assert.h"
#include "base/crypto/sha256.h"
#include "base/os/host.h"

namespace zkp::base {

struct Sha256Stream::State {
  int hash = host::call("beginSha256");
  ~State() { host::call("endHash", {hash}); }
};

Sha256Stream::Sha256Stream() : state_(std::make_unique<State>()) { ZKP_ASSERT(state_->hash >= 0); }
Sha256Stream::~Sha256Stream() = default;

void Sha256Stream::update(ByteView bytes) {
  ZKP_ASSERT(host::call("updateHash", {state_->hash, bytes}) == 0);
}

Sha256Digest Sha256Stream::finish() {
  Sha256Digest digest;
  ZKP_ASSERT(host::call("finishHash", {state_->hash, std::span<std::uint8_t>(digest)}) == 0);
  return digest;
}

// The module ceremony/judge replaces this function with the one of its browser.
[[gnu::weak]] Sha256Digest sha256(ByteView bytes) { return repeated_sha256(bytes, 1); }

Sha256Digest repeated_sha256(ByteView bytes, std::uint32_t times) {
  Sha256Digest digest;
  ZKP_ASSERT(host::call("repeatedSha256", {bytes, times, std::span<std::uint8_t>(digest)}) == 0);
  return digest;
}

}  // namespace zkp::base
