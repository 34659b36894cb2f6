// Implements, for WebAssembly, the only function of sha256.h that ceremonies need.
#include "base/assert.h"
#include "base/crypto/sha256.h"
#include "base/os/host.h"

namespace zkp::base {

Sha256Digest repeated_sha256(ByteView bytes, std::uint32_t times) {
  Sha256Digest digest;
  ZKP_ASSERT(host::call("repeatedSha256", {bytes, times, std::span<std::uint8_t>(digest)}) == 0);
  return digest;
}

}  // namespace zkp::base
