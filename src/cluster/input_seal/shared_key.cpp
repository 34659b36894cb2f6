#include "cluster/input_seal/shared_key.h"

#include <memory>

#include <fmt/format.h>
#include <openssl/evp.h>

#include "base/crypto/sha256.h"
#include "base/hex.h"
#include "base/os/secret_file.h"

namespace zkp::cluster {

SharedKey::SharedKey(base::SecretBytes key) : key_(std::move(key)) {
  ZKP_ASSERT(key_.size() == kBytes);
}

base::Result<SharedKey> SharedKey::read_file(const std::filesystem::path& file) {
  ZKP_TRY(base::SecretBytes key, base::read_secret_file(file));
  if (key.size() == kBytes) return SharedKey(std::move(key));
  return base::Error{base::ErrorCode::data_loss, fmt::format("{}: want a key of {} bytes, got {}",
                                                             file.native(), kBytes, key.size())};
}

base::Result<base::SecretBytes> SharedKey::open(const task::TaskId& task,
                                                base::ByteView sealed) const {
  constexpr std::size_t kNonceBytes = 12, kTagBytes = 16;
  const base::Error wrong{base::ErrorCode::data_loss,
                          "the inputs are encrypted with another key, or damaged"};
  if (sealed.size() <= kNonceBytes + kTagBytes) return wrong;
  const std::string owner =
      fmt::format("inputs of task {} under key {}", task.to_string(),
                  base::to_hex(hash("zkp-network input key id").reveal().first(8)));
  base::Bytes tag(sealed.end() - kTagBytes, sealed.end());
  base::SecretBytes inputs(sealed.size() - kNonceBytes - kTagBytes);

  const std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)> cipher(EVP_CIPHER_CTX_new(),
                                                                               EVP_CIPHER_CTX_free);
  int written = 0;
  const auto feed = [&](std::uint8_t* out, base::ByteView in) {
    return EVP_DecryptUpdate(cipher.get(), out, &written, in.data(), static_cast<int>(in.size()));
  };
  ZKP_ASSERT(EVP_DecryptInit_ex(cipher.get(), EVP_aes_256_gcm(), nullptr, key_.reveal().data(),
                                sealed.data()) == 1);
  ZKP_ASSERT(feed(nullptr, base::as_bytes(owner)) == 1);
  ZKP_ASSERT(feed(inputs.reveal_mutable().data(), sealed.subspan(kNonceBytes, inputs.size())) == 1);
  ZKP_ASSERT(EVP_CIPHER_CTX_ctrl(cipher.get(), EVP_CTRL_AEAD_SET_TAG, kTagBytes, tag.data()) == 1);
  if (EVP_DecryptFinal_ex(cipher.get(), nullptr, &written) != 1) return wrong;
  return inputs;
}

std::string SharedKey::fingerprint(base::ByteView request) const {
  return base::to_hex(hash("zkp-network request fingerprint", base::sha256(request)).reveal());
}

InputKeys SharedKey::input_keys() const {
  std::vector<base::SecretBytes> keys;
  keys.push_back(hash("zkp-network X25519 key"));
  return InputKeys(std::move(keys));
}

base::SecretBytes SharedKey::fingerprint_key() const { return hash("zkp-network HMAC key"); }

base::SecretBytes SharedKey::hash(std::string_view purpose, base::ByteView more) const {
  base::Sha256Stream stream;
  for (const base::ByteView part : {base::as_bytes(purpose), key_.reveal(), more}) {
    stream.update(part);
  }
  base::Sha256Digest digest = stream.finish();
  auto secret = base::SecretBytes::copy_of(digest);
  base::wipe(digest.data(), digest.size());
  return secret;
}

}  // namespace zkp::cluster
