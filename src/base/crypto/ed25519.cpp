#include "base/crypto/ed25519.h"

#include <memory>

#include <openssl/err.h>
#include <openssl/evp.h>

#include "base/assert.h"

namespace zkp::base::ed25519 {
namespace {

using OpenKey = std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)>;
using Context = std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)>;

OpenKey open(const PrivateKey& key) {
  return {EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr, key.reveal().data(), kKeyBytes),
          EVP_PKEY_free};
}

}  // namespace

Bytes public_key_of(const PrivateKey& key) {
  Bytes bytes(kKeyBytes);
  std::size_t size = bytes.size();
  ZKP_ASSERT(EVP_PKEY_get_raw_public_key(open(key).get(), bytes.data(), &size) == 1);
  return bytes;
}

Bytes sign(const PrivateKey& key, ByteView message) {
  const Context context(EVP_MD_CTX_new(), EVP_MD_CTX_free);
  Bytes signature(kSignatureBytes);
  std::size_t size = signature.size();
  ZKP_ASSERT(EVP_DigestSignInit(context.get(), nullptr, nullptr, nullptr, open(key).get()) == 1);
  ZKP_ASSERT(
      EVP_DigestSign(context.get(), signature.data(), &size, message.data(), message.size()) == 1);
  return signature;
}

bool is_signed_by(ByteView public_key, const Signed& what) {
  const OpenKey key(
      EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, nullptr, public_key.data(), public_key.size()),
      EVP_PKEY_free);
  const Context context(EVP_MD_CTX_new(), EVP_MD_CTX_free);
  const bool is_valid =
      key && EVP_DigestVerifyInit(context.get(), nullptr, nullptr, nullptr, key.get()) == 1 &&
      EVP_DigestVerify(context.get(), what.signature.data(), what.signature.size(),
                       what.message.data(), what.message.size()) == 1;
  ERR_clear_error();
  return is_valid;
}

}  // namespace zkp::base::ed25519
