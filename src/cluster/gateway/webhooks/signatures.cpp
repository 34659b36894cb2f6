#include "cluster/gateway/webhooks/signatures.h"

#include <ranges>

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include "base/crypto/base64.h"
#include "base/crypto/sha256.h"
#include "base/hex.h"

namespace zkp::cluster::gateway {
namespace {

// Each makes the header with the signatures 48 bytes longer.
constexpr std::ptrdiff_t kMaxPreviousSecrets = 16;

std::string signature_with(const base::Bytes& secret, std::string_view content) {
  base::Sha256Digest code{};
  ZKP_ASSERT(HMAC(EVP_sha256(), secret.data(), static_cast<int>(secret.size()),
                  base::as_bytes(content).data(), content.size(), code.data(), nullptr) != nullptr);
  return "v1," + base::to_base64(code);
}

}  // namespace

// No request begins with "webhook ", so no stored fingerprint is ever a secret.
WebhookSigner::WebhookSigner(const Fingerprints& fingerprints)
    : fingerprints_(fingerprints),
      key_check_(fingerprints.compute(base::as_bytes(std::string_view("webhook key check")))) {}

base::Bytes WebhookSigner::derive(const std::string& seed) const {
  return base::from_hex(fingerprints_.compute(base::as_bytes("webhook secret " + seed))).value();
}

store::WebhookSecret WebhookSigner::make_secret(const std::string& tag, base::Random& random,
                                                base::Time now) const {
  return {tag + base::random_id(random), key_check_, now};
}

std::string WebhookSigner::reveal(const store::WebhookSecret& secret) const {
  return "whsec_" + base::to_base64(derive(secret.seed));
}

std::string WebhookSigner::sign(const store::Webhook& webhook, std::string_view content,
                                base::Time now) const {
  std::string signatures = signature_with(derive(webhook.secret.seed), content);
  if (now >= webhook.secret.made_at + store::kPreviousSecretLifetime) return signatures;
  for (const auto seed :
       std::views::split(webhook.previous_seeds, ',') | std::views::take(kMaxPreviousSecrets))
    signatures += " " + signature_with(derive({seed.begin(), seed.end()}), content);
  return signatures;
}

}  // namespace zkp::cluster::gateway
