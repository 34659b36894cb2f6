#pragma once

#include <string>
#include <string_view>

#include "base/random.h"
#include "cluster/gateway/requests/fingerprints.h"
#include "cluster/store/webhooks.h"

// The secrets and signatures of the Standard Webhooks specification, version 1.0.0. A secret is
// derived from a random seed with the gateways' key, so the database alone does not reveal it.
namespace zkp::cluster::gateway {

class WebhookSigner {
 public:
  // REQUIRES: `fingerprints` outlives this object.
  explicit WebhookSigner(const Fingerprints& fingerprints);

  // The seed begins with `tag`, which identifies the request, and ends with random digits.
  [[nodiscard]] store::WebhookSecret make_secret(const std::string& tag, base::Random& random,
                                                 base::Time now) const;
  // Returns the text for the receiver, which begins with "whsec_".
  [[nodiscard]] std::string reveal(const store::WebhookSecret& secret) const;
  // Returns false if the secret was made with another key. Signatures would then not verify.
  [[nodiscard]] bool has_key_of(const store::WebhookSecret& secret) const {
    return secret.key_check == key_check_;
  }

  // Returns the header webhook-signature for "ID.TIMESTAMP.BODY". For a day after a change of the
  // secret, it also has signatures with the previous ones.
  [[nodiscard]] std::string sign(const store::Webhook& webhook, std::string_view content,
                                 base::Time now) const;

 private:
  [[nodiscard]] base::Bytes derive(const std::string& seed) const;

  const Fingerprints& fingerprints_;
  const std::string key_check_;
};

}  // namespace zkp::cluster::gateway
