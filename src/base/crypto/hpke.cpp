#include "base/crypto/hpke.h"

#include <algorithm>
#include <initializer_list>
#include <limits>
#include <memory>

#include <fmt/format.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

// Implements HPKE (RFC 9180) in base mode. Section numbers refer to that RFC.
namespace zkp::base {
namespace {

constexpr std::size_t kHashBytes = 32;
constexpr std::size_t kAeadNonceBytes = 12;
constexpr std::size_t kAeadTagBytes = 16;
// The size of a reply's nonce and of the exported secret: the larger of the AEAD's key and nonce.
constexpr std::size_t kReplyNonceBytes = 32;

// The suite_id values of sections 4.1 and 5.1, with the numbers of section 7:
// DHKEM(X25519, HKDF-SHA256) is 0x0020, HKDF-SHA256 is 0x0001, and ChaCha20-Poly1305 is 0x0003.
constexpr std::string_view kKemSuite("KEM\x00\x20", 5);
constexpr std::string_view kSuite("HPKE\x00\x20\x00\x01\x00\x03", 10);
constexpr std::string_view kBaseMode("\x00", 1);

struct FreeEvp {
  void operator()(EVP_PKEY* key) const { EVP_PKEY_free(key); }
  void operator()(EVP_PKEY_CTX* context) const { EVP_PKEY_CTX_free(context); }
  void operator()(EVP_CIPHER_CTX* context) const { EVP_CIPHER_CTX_free(context); }
};
using Key = std::unique_ptr<EVP_PKEY, FreeEvp>;
using CipherContext = std::unique_ptr<EVP_CIPHER_CTX, FreeEvp>;

Key private_key_of(const SecretBytes& bytes) {
  ZKP_ASSERT(bytes.size() == kHpkeKeyBytes);
  Key key(
      EVP_PKEY_new_raw_private_key(EVP_PKEY_X25519, nullptr, bytes.reveal().data(), bytes.size()));
  ZKP_ASSERT(key != nullptr);
  return key;
}

HpkePublicKey public_key_of(const Key& key) {
  HpkePublicKey bytes{};
  std::size_t size = bytes.size();
  ZKP_ASSERT(EVP_PKEY_get_raw_public_key(key.get(), bytes.data(), &size) == 1);
  return bytes;
}

SecretBytes concatenate(std::initializer_list<ByteView> parts) {
  std::size_t size = 0;
  for (const ByteView part : parts) size += part.size();
  SecretBytes result(size);
  auto end = result.reveal_mutable().begin();
  for (const ByteView part : parts) end = std::ranges::copy(part, end).out;
  return result;
}

SecretBytes hmac_sha256(ByteView key, const SecretBytes& message) {
  SecretBytes code(kHashBytes);
  ZKP_ASSERT(HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()), message.reveal().data(),
                  message.size(), code.reveal_mutable().data(), nullptr) != nullptr);
  return code;
}

// Implements LabeledExtract and LabeledExpand of section 4 with HKDF (RFC 5869). One block is
// enough for every value that this suite expands.
struct LabelledHkdf {
  std::string_view suite;

  [[nodiscard]] SecretBytes extract(ByteView salt, std::string_view label, ByteView secret) const {
    return hmac_sha256(
        salt, concatenate({as_bytes("HPKE-v1"), as_bytes(suite), as_bytes(label), secret}));
  }
  [[nodiscard]] SecretBytes expand(const SecretBytes& key, std::string_view label, ByteView info,
                                   std::size_t size) const {
    ZKP_ASSERT(size <= kHashBytes);
    const std::array<std::uint8_t, 2> length{0, static_cast<std::uint8_t>(size)};
    const std::array<std::uint8_t, 1> block{1};
    const SecretBytes result = hmac_sha256(
        key.reveal(),
        concatenate({length, as_bytes("HPKE-v1"), as_bytes(suite), as_bytes(label), info, block}));
    return SecretBytes::copy_of(result.reveal().first(size));
  }
};

// Returns the Diffie-Hellman value of our private key and the peer's public key. OpenSSL rejects
// public keys for which this value is zero.
Result<SecretBytes> diffie_hellman(const Key& own, const HpkePublicKey& peer) {
  const Key peer_key(
      EVP_PKEY_new_raw_public_key(EVP_PKEY_X25519, nullptr, peer.data(), peer.size()));
  const std::unique_ptr<EVP_PKEY_CTX, FreeEvp> context(EVP_PKEY_CTX_new(own.get(), nullptr));
  ZKP_ASSERT(peer_key != nullptr && context != nullptr);
  ZKP_ASSERT(EVP_PKEY_derive_init(context.get()) == 1);
  SecretBytes shared(kHpkeKeyBytes);
  std::size_t size = shared.size();
  if (EVP_PKEY_derive_set_peer(context.get(), peer_key.get()) != 1 ||
      EVP_PKEY_derive(context.get(), shared.reveal_mutable().data(), &size) != 1) {
    ERR_clear_error();  // Otherwise, this thread's next OpenSSL call would find the error.
    return Error{ErrorCode::invalid_argument, "the X25519 public key is a point of small order"};
  }
  return shared;
}

struct AeadKey {
  SecretBytes key, nonce;
};

// Implements ExtractAndExpand (section 4.1) and KeySchedule (5.1) in base mode. Each message has
// its own key, so the nonce belongs to sequence number 0. Sets `reply_key` unless it is null.
AeadKey derive_message_key(const SecretBytes& agreed, const HpkePublicKey& encapsulated,
                           const HpkePublicKey& recipient, const HpkeContext& context,
                           HpkeReplyKey* reply_key) {
  constexpr LabelledHkdf kKem{kKemSuite};
  constexpr LabelledHkdf kHpke{kSuite};
  const ByteView none = as_bytes("");
  const SecretBytes keys = concatenate({encapsulated, recipient});
  const SecretBytes shared = kKem.expand(kKem.extract(none, "eae_prk", agreed.reveal()),
                                         "shared_secret", keys.reveal(), kHashBytes);
  const SecretBytes schedule =
      concatenate({as_bytes(kBaseMode), kHpke.extract(none, "psk_id_hash", none).reveal(),
                   kHpke.extract(none, "info_hash", as_bytes(context.info)).reveal()});
  const SecretBytes secret = kHpke.extract(shared.reveal(), "secret", none);
  if (reply_key != nullptr) {  // Section 5.3 calls this step Context.Export.
    const SecretBytes exporter = kHpke.expand(secret, "exp", schedule.reveal(), kHashBytes);
    *reply_key = {encapsulated,
                  kHpke.expand(exporter, "sec", as_bytes(context.reply), kReplyNonceBytes)};
  }
  return {.key = kHpke.expand(secret, "key", schedule.reveal(), kHpkeKeyBytes),
          .nonce = kHpke.expand(secret, "base_nonce", schedule.reveal(), kAeadNonceBytes)};
}

// Derives the key of one reply as in RFC 9458, section 4.4, with HKDF (RFC 5869).
AeadKey derive_reply_key(const HpkeReplyKey& key, ByteView nonce) {
  const SecretBytes salt = concatenate({key.encapsulated, nonce});
  const SecretBytes extracted = hmac_sha256(salt.reveal(), key.secret);
  const auto expand = [&](std::string_view info, std::size_t size) {
    const std::array<std::uint8_t, 1> block{1};
    const SecretBytes result =
        hmac_sha256(extracted.reveal(), concatenate({as_bytes(info), block}));
    return SecretBytes::copy_of(result.reveal().first(size));
  };
  return {.key = expand("key", kHpkeKeyBytes), .nonce = expand("nonce", kAeadNonceBytes)};
}

enum class Direction : std::uint8_t { decrypt = 0, encrypt = 1 };

CipherContext begin_cipher(Direction direction, const AeadKey& key, std::string_view associated) {
  CipherContext context(EVP_CIPHER_CTX_new());
  ZKP_ASSERT(EVP_CipherInit_ex(context.get(), EVP_chacha20_poly1305(), nullptr,
                               key.key.reveal().data(), key.nonce.reveal().data(),
                               static_cast<int>(direction)) == 1);
  int written = 0;
  if (!associated.empty()) {
    ZKP_ASSERT(EVP_CipherUpdate(context.get(), nullptr, &written, as_bytes(associated).data(),
                                static_cast<int>(associated.size())) == 1);
  }
  return context;
}

// REQUIRES: `out` has room for in.size() bytes.
void transform(EVP_CIPHER_CTX* context, ByteView in, std::uint8_t* out) {
  ZKP_ASSERT(in.size() <= std::numeric_limits<int>::max());
  int written = 0;
  if (in.empty()) return;
  ZKP_ASSERT(EVP_CipherUpdate(context, out, &written, in.data(), static_cast<int>(in.size())) == 1);
}

// Returns `head`, followed by the ciphertext and the tag.
Bytes encrypt(ByteView head, ByteView plain, const AeadKey& key, std::string_view associated) {
  Bytes sealed(head.size() + plain.size() + kAeadTagBytes);
  std::uint8_t* const text = std::ranges::copy(head, sealed.data()).out;
  std::uint8_t* const tag = text + plain.size();
  const CipherContext cipher = begin_cipher(Direction::encrypt, key, associated);
  transform(cipher.get(), plain, text);
  int written = 0;
  ZKP_ASSERT(EVP_CipherFinal_ex(cipher.get(), tag, &written) == 1 && written == 0);
  ZKP_ASSERT(EVP_CIPHER_CTX_ctrl(cipher.get(), EVP_CTRL_AEAD_GET_TAG, kAeadTagBytes, tag) == 1);
  return sealed;
}

Error decryption_failed() {
  return {ErrorCode::data_loss, "sealed bytes do not open: another key, another owner, or damage"};
}

// Decrypts a ciphertext that ends with its tag. REQUIRES: `sealed` is at least as long as a tag.
Result<SecretBytes> decrypt(ByteView sealed, const AeadKey& key, std::string_view associated) {
  const ByteView text = sealed.first(sealed.size() - kAeadTagBytes);
  std::array<std::uint8_t, kAeadTagBytes> tag{};
  std::ranges::copy(sealed.last(kAeadTagBytes), tag.begin());
  SecretBytes plain(text.size());
  const CipherContext cipher = begin_cipher(Direction::decrypt, key, associated);
  transform(cipher.get(), text, plain.reveal_mutable().data());
  ZKP_ASSERT(EVP_CIPHER_CTX_ctrl(cipher.get(), EVP_CTRL_AEAD_SET_TAG, kAeadTagBytes, tag.data()) ==
             1);
  int written = 0;
  std::uint8_t nothing = 0;
  if (EVP_CipherFinal_ex(cipher.get(), &nothing, &written) == 1) return plain;
  ERR_clear_error();
  return decryption_failed();
}

Status check_size(ByteView sealed, std::size_t head_bytes) {
  const std::size_t min_bytes = head_bytes + kAeadTagBytes;
  if (sealed.size() >= min_bytes) return {};
  return Error{ErrorCode::data_loss,
               fmt::format("sealed bytes: want at least {}, got {}", min_bytes, sealed.size())};
}

}  // namespace

HpkePublicKey hpke_public_key(const SecretBytes& private_key) {
  return public_key_of(private_key_of(private_key));
}

Result<Bytes> hpke_seal(const HpkePublicKey& recipient, ByteView plain, const HpkeContext& context,
                        Random& random, HpkeReplyKey* reply_key) {
  SecretBytes ephemeral_bytes(kHpkeKeyBytes);
  random.fill(ephemeral_bytes.reveal_mutable());
  const Key ephemeral = private_key_of(ephemeral_bytes);
  const HpkePublicKey encapsulated = public_key_of(ephemeral);
  ZKP_TRY(const SecretBytes agreed, diffie_hellman(ephemeral, recipient));
  const AeadKey key = derive_message_key(agreed, encapsulated, recipient, context, reply_key);
  return encrypt(encapsulated, plain, key, context.associated);
}

Result<SecretBytes> hpke_open(const SecretBytes& private_key, ByteView sealed,
                              const HpkeContext& context, HpkeReplyKey* reply_key) {
  HpkePublicKey encapsulated{};
  ZKP_CHECK(check_size(sealed, encapsulated.size()));
  std::ranges::copy(sealed.first(encapsulated.size()), encapsulated.begin());
  const Key own = private_key_of(private_key);
  const auto agreed = diffie_hellman(own, encapsulated);
  if (!agreed.ok()) return decryption_failed();
  const AeadKey key =
      derive_message_key(*agreed, encapsulated, public_key_of(own), context, reply_key);
  return decrypt(sealed.subspan(encapsulated.size()), key, context.associated);
}

Bytes hpke_seal_reply(const HpkeReplyKey& key, ByteView plain, Random& random) {
  std::array<std::uint8_t, kReplyNonceBytes> nonce{};
  random.fill(nonce);
  return encrypt(nonce, plain, derive_reply_key(key, nonce), {});
}

Result<SecretBytes> hpke_open_reply(const HpkeReplyKey& key, ByteView sealed) {
  ZKP_CHECK(check_size(sealed, kReplyNonceBytes));
  const ByteView nonce = sealed.first(kReplyNonceBytes);
  return decrypt(sealed.subspan(kReplyNonceBytes), derive_reply_key(key, nonce), {});
}

}  // namespace zkp::base
