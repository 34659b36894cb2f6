#pragma once

#include <array>

#include "base/bytes.h"
#include "base/secret.h"

// Signs with Ed25519 (RFC 8032), with keys as raw bytes.
namespace zkp::base::ed25519 {

inline constexpr std::size_t kKeyBytes = 32, kSignatureBytes = 64;

// Any random bytes are a private key.
using PrivateKey = Secret<std::array<std::uint8_t, kKeyBytes>>;

Bytes public_key_of(const PrivateKey& key);
Bytes sign(const PrivateKey& key, ByteView message);

struct Signed {
  ByteView message, signature;
};
// Returns false for a key or a signature of the wrong size.
bool is_signed_by(ByteView public_key, const Signed& what);

}  // namespace zkp::base::ed25519
