#include "base/crypto/hpke_pem.h"

#include <limits>
#include <memory>

#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>

namespace zkp::base {
namespace {

struct FreePem {
  void operator()(BIO* file) const { BIO_free(file); }
  void operator()(EVP_PKEY* key) const { EVP_PKEY_free(key); }
};
using PemFile = std::unique_ptr<BIO, FreePem>;
using PemKey = std::unique_ptr<EVP_PKEY, FreePem>;

// Owns the decoded content between a BEGIN line and its END line.
struct PemBlock {
  PemBlock() = default;
  PemBlock(const PemBlock&) = delete;
  PemBlock& operator=(const PemBlock&) = delete;
  ~PemBlock() {
    OPENSSL_free(name);
    OPENSSL_free(header);
    OPENSSL_clear_free(data, static_cast<std::size_t>(size));
  }

  char* name = nullptr;
  char* header = nullptr;
  std::uint8_t* data = nullptr;
  long size = 0;
};

PemFile open_pem(ByteView pem) {
  ZKP_ASSERT(pem.size() <= std::numeric_limits<int>::max());
  PemFile file(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())));
  ZKP_ASSERT(file != nullptr);
  return file;
}

// This callback keeps OpenSSL from prompting for a password, so an encrypted key fails to load.
int no_password(char* /*buffer*/, int /*size*/, int /*writing*/, void* /*unused*/) { return -1; }

}  // namespace

Result<std::vector<SecretBytes>> read_hpke_private_keys(ByteView pem) {
  const Error unreadable{ErrorCode::data_loss,
                         "want PEM with X25519 private keys and nothing else, without a password"};
  std::vector<SecretBytes> keys;
  if (pem.empty()) return unreadable;
  const PemFile file = open_pem(pem);
  while (true) {
    PemBlock block;
    if (PEM_read_bio(file.get(), &block.name, &block.header, &block.data, &block.size) != 1) break;
    const std::uint8_t* at = block.data;
    const PemKey key(d2i_AutoPrivateKey(nullptr, &at, block.size));
    SecretBytes& raw = keys.emplace_back(kHpkeKeyBytes);
    std::size_t size = raw.size();
    if (key == nullptr || EVP_PKEY_get_id(key.get()) != EVP_PKEY_X25519 ||
        EVP_PKEY_get_raw_private_key(key.get(), raw.reveal_mutable().data(), &size) != 1) {
      ERR_clear_error();
      return unreadable;
    }
  }
  const bool at_end = ERR_GET_REASON(ERR_peek_last_error()) == PEM_R_NO_START_LINE;
  ERR_clear_error();
  if (!at_end || keys.empty()) return unreadable;
  return keys;
}

SecretBytes write_hpke_private_key(const SecretBytes& private_key) {
  ZKP_ASSERT(private_key.size() == kHpkeKeyBytes);
  const PemKey key(EVP_PKEY_new_raw_private_key(EVP_PKEY_X25519, nullptr,
                                                private_key.reveal().data(), private_key.size()));
  const PemFile file(BIO_new(BIO_s_secmem()));  // A secmem BIO wipes its memory.
  ZKP_ASSERT(key != nullptr && file != nullptr);
  ZKP_ASSERT(
      PEM_write_bio_PrivateKey(file.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr) == 1);
  const std::uint8_t* text = nullptr;
  const auto size = static_cast<std::size_t>(BIO_get_mem_data(file.get(), &text));
  return SecretBytes::copy_of({text, size});
}

Result<HpkePublicKey> read_hpke_public_key(ByteView pem) {
  HpkePublicKey raw{};
  std::size_t size = raw.size();
  const PemFile file = open_pem(pem);
  const PemKey key(PEM_read_bio_PUBKEY(file.get(), nullptr, no_password, nullptr));
  const bool is_read = key != nullptr && EVP_PKEY_get_id(key.get()) == EVP_PKEY_X25519 &&
                       EVP_PKEY_get_raw_public_key(key.get(), raw.data(), &size) == 1;
  ERR_clear_error();
  if (is_read) return raw;
  return Error{ErrorCode::data_loss, "want PEM with an X25519 public key"};
}

std::string write_hpke_public_key(const HpkePublicKey& public_key) {
  const PemKey key(
      EVP_PKEY_new_raw_public_key(EVP_PKEY_X25519, nullptr, public_key.data(), public_key.size()));
  const PemFile file(BIO_new(BIO_s_mem()));
  ZKP_ASSERT(key != nullptr && file != nullptr && PEM_write_bio_PUBKEY(file.get(), key.get()) == 1);
  const std::uint8_t* text = nullptr;
  const auto size = static_cast<std::size_t>(BIO_get_mem_data(file.get(), &text));
  return to_string({text, size});
}

}  // namespace zkp::base
