#pragma once

#include <array>
#include <string_view>

#include "base/bytes.h"
#include "base/random.h"
#include "base/result.h"
#include "base/secret.h"

// Hybrid public key encryption (RFC 9180) of single messages and of replies to them: base mode with
// DHKEM(X25519, HKDF-SHA256), HKDF-SHA256 and ChaCha20-Poly1305. Whoever has the public key can
// encrypt; only the owner of the private key can decrypt.
namespace zkp::base {

// A private key consists of 32 random bytes (RFC 7748, section 6.1).
inline constexpr std::size_t kHpkeKeyBytes = 32;
using HpkePublicKey = std::array<std::uint8_t, kHpkeKeyBytes>;

// REQUIRES: private_key.size() == kHpkeKeyBytes.
HpkePublicKey hpke_public_key(const SecretBytes& private_key);

// Both sides need the same context. It is authenticated, but it is not in the result.
struct HpkeContext {
  std::string_view info;        // the application
  std::string_view associated;  // what the message belongs to
  std::string_view reply = {};  // the application of the replies: exporter_context of section 5.3
};

// Only the two sides of one message have this key. It encrypts any number of replies.
struct HpkeReplyKey {
  HpkePublicKey encapsulated{};  // enc of the message
  SecretBytes secret;            // exported from the message's context, 32 bytes
};

// Returns the encapsulated key (32 bytes), the ciphertext and the tag (16 bytes).
// Sets `reply_key` if it is given.
// invalid_argument: no shared secret can be made with this public key (RFC 9180, section 7.1.4).
Result<Bytes> hpke_seal(const HpkePublicKey& recipient, ByteView plain, const HpkeContext& context,
                        Random& random, HpkeReplyKey* reply_key = nullptr);

// Decrypts the result of hpke_seal(). data_loss if the key, the context or the bytes are different.
// Sets `reply_key` if it is given.
// REQUIRES: private_key.size() == kHpkeKeyBytes.
Result<SecretBytes> hpke_open(const SecretBytes& private_key, ByteView sealed,
                              const HpkeContext& context, HpkeReplyKey* reply_key = nullptr);

// Encrypts a reply as RFC 9458, section 4.4, does. Returns a random nonce (32 bytes), the ciphertext
// and the tag (16 bytes). Each reply has its own nonce, so a message can be answered twice.
Bytes hpke_seal_reply(const HpkeReplyKey& key, ByteView plain, Random& random);
// Decrypts the result of hpke_seal_reply(). data_loss if the key or the bytes are different.
Result<SecretBytes> hpke_open_reply(const HpkeReplyKey& key, ByteView sealed);

}  // namespace zkp::base
