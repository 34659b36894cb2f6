#pragma once

#include <array>
#include <string_view>

#include "base/bytes.h"
#include "base/random.h"
#include "base/result.h"
#include "base/secret.h"

// Implements hybrid public key encryption (RFC 9180) of single messages and of replies to them, in
// base mode with DHKEM(X25519, HKDF-SHA256), HKDF-SHA256 and ChaCha20-Poly1305. Anyone with the
// public key can encrypt, and only the owner of the private key can decrypt.
namespace zkp::base {

// A private key consists of 32 random bytes (RFC 7748, section 6.1).
inline constexpr std::size_t kHpkeKeyBytes = 32;
using HpkePublicKey = std::array<std::uint8_t, kHpkeKeyBytes>;

// REQUIRES: private_key.size() == kHpkeKeyBytes.
HpkePublicKey hpke_public_key(const SecretBytes& private_key);

// Sender and recipient must use the same context, which is not transmitted. A message authenticates
// `info` and `associated`. If only `reply` differs, the message opens, but its replies do not.
struct HpkeContext {
  std::string_view info;        // The name of the application.
  std::string_view associated;  // The AEAD's associated data, which names the message's owner.
  std::string_view reply = {};  // The exporter_context (section 5.3) for replies.
};

// Only the two sides of one message have this key. It encrypts any number of replies.
struct HpkeReplyKey {
  HpkePublicKey encapsulated{};  // The sender's ephemeral public key, `enc` in the RFC.
  SecretBytes secret;            // The 32 bytes exported from the message's context.
};

// Encrypts `plain`, and returns the encapsulated key (32 bytes), the ciphertext and the tag (16
// bytes). Sets `reply_key` unless it is null. Fails with invalid_argument if the public key yields
// no shared secret (RFC 9180, section 7.1.4).
Result<Bytes> hpke_seal(const HpkePublicKey& recipient, ByteView plain, const HpkeContext& context,
                        Random& random, HpkeReplyKey* reply_key = nullptr);

// Decrypts hpke_seal()'s result, and sets `reply_key` unless it is null. Fails with data_loss if
// the key, the bytes, `info` or `associated` differ. REQUIRES: private_key.size() == kHpkeKeyBytes.
Result<SecretBytes> hpke_open(const SecretBytes& private_key, ByteView sealed,
                              const HpkeContext& context, HpkeReplyKey* reply_key = nullptr);

// Encrypts a reply as in RFC 9458, section 4.4. Returns a random nonce (32 bytes), the ciphertext
// and the tag (16 bytes). Each reply has its own nonce, so a message can be answered twice.
Bytes hpke_seal_reply(const HpkeReplyKey& key, ByteView plain, Random& random);
// Decrypts the result of hpke_seal_reply(). Fails with data_loss if the key or the bytes differ.
Result<SecretBytes> hpke_open_reply(const HpkeReplyKey& key, ByteView sealed);

}  // namespace zkp::base
