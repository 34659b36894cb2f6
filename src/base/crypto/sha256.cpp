#include "base/crypto/sha256.h"

#include <algorithm>

#include <openssl/evp.h>

#include "base/assert.h"
#include "base/hex.h"

namespace zkp::base {

struct Sha256Stream::State {
  EVP_MD_CTX* context = EVP_MD_CTX_new();
  ~State() { EVP_MD_CTX_free(context); }
};

Sha256Stream::Sha256Stream() : state_(std::make_unique<State>()) {
  ZKP_ASSERT(state_->context != nullptr);
  ZKP_ASSERT(EVP_DigestInit_ex(state_->context, EVP_sha256(), nullptr) == 1);
}
Sha256Stream::~Sha256Stream() = default;
Sha256Stream::Sha256Stream(Sha256Stream&&) noexcept = default;
Sha256Stream& Sha256Stream::operator=(Sha256Stream&&) noexcept = default;

void Sha256Stream::update(ByteView bytes) {
  ZKP_ASSERT(EVP_DigestUpdate(state_->context, bytes.data(), bytes.size()) == 1);
}

Sha256Digest Sha256Stream::finish() {
  Sha256Digest digest;
  ZKP_ASSERT(EVP_DigestFinal_ex(state_->context, digest.data(), nullptr) == 1);
  return digest;
}

Sha256Digest sha256(ByteView bytes) {
  Sha256Stream stream;
  stream.update(bytes);
  return stream.finish();
}

Sha256Digest repeated_sha256(ByteView bytes, std::uint32_t times) {
  // The context is reused, because creating one takes longer than hashing 32 bytes.
  const std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> context(EVP_MD_CTX_new(),
                                                                        EVP_MD_CTX_free);
  ZKP_ASSERT(context && EVP_DigestInit_ex2(context.get(), EVP_sha256(), nullptr) == 1);
  Sha256Digest digest = sha256(bytes);
  for (std::uint32_t i = 1; i < times; ++i) {
    ZKP_ASSERT(EVP_DigestInit_ex2(context.get(), nullptr, nullptr) == 1);
    ZKP_ASSERT(EVP_DigestUpdate(context.get(), digest.data(), digest.size()) == 1);
    ZKP_ASSERT(EVP_DigestFinal_ex(context.get(), digest.data(), nullptr) == 1);
  }
  return digest;
}

Result<Sha256Digest> parse_digest_name(std::string_view name) {
  const Error wrong{ErrorCode::invalid_argument, "want sha256: and 64 hexadecimal digits"};
  if (!name.starts_with("sha256:")) return wrong;
  const auto bytes = from_hex(name.substr(7));
  Sha256Digest digest;
  if (!bytes.ok() || bytes->size() != digest.size()) return wrong;
  std::ranges::copy(*bytes, digest.begin());
  return digest;
}

}  // namespace zkp::base
