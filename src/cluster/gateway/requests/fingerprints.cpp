#include "cluster/gateway/requests/fingerprints.h"

#include <fmt/format.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include "base/crypto/sha256.h"
#include "base/hex.h"
#include "base/os/secret_file.h"

namespace zkp::cluster::gateway {
namespace {

base::Result<Fingerprints> with_key(const std::filesystem::path& file, base::SecretBytes key) {
  if (key.size() == Fingerprints::kKeyBytes) return Fingerprints(std::move(key));
  return base::Error{base::ErrorCode::data_loss,
                     fmt::format("{}: want a key of {} bytes, got {}", file.native(),
                                 Fingerprints::kKeyBytes, key.size())};
}

}  // namespace

Fingerprints::Fingerprints(base::SecretBytes key) : key_(std::move(key)) {
  ZKP_ASSERT(key_.size() == kKeyBytes);
}

base::Result<Fingerprints> Fingerprints::read_file(const std::filesystem::path& file) {
  ZKP_TRY(base::SecretBytes key, base::read_secret_file(file));
  return with_key(file, std::move(key));
}

base::Result<Fingerprints> Fingerprints::from_file(const std::filesystem::path& file,
                                                   base::Random& random) {
  ZKP_TRY(base::SecretBytes key, base::read_or_make_secret_file(file, [&] {
            base::SecretBytes new_key(kKeyBytes);
            random.fill(new_key.reveal_mutable());
            return new_key;
          }));
  return with_key(file, std::move(key));
}

std::string Fingerprints::compute(base::ByteView request) const {
  base::Sha256Digest code{};
  ZKP_ASSERT(HMAC(EVP_sha256(), key_.reveal().data(), static_cast<int>(key_.size()), request.data(),
                  request.size(), code.data(), nullptr) != nullptr);
  return base::to_hex(code);
}

std::vector<std::string> Fingerprints::compute_for_parts(
    std::initializer_list<base::ByteView> parts) const {
  const auto with = [&](const auto& hash) {
    std::string joined;
    for (const base::ByteView part : parts) joined += hash(part);
    return parts.size() == 1 ? joined : hash(base::as_bytes(joined));
  };
  std::vector all{with([&](base::ByteView bytes) { return compute(bytes); })};
  if (format_1_) {
    all.push_back(with([&](base::ByteView bytes) { return format_1_->fingerprint(bytes); }));
  }
  return all;
}

}  // namespace zkp::cluster::gateway
