#pragma once

#include <nlohmann/json.hpp>

#include "network/http/message.h"
#include "network/store/store.h"
#include "services/gateway/webhooks/destinations.h"
#include "services/gateway/webhooks/signatures.h"

namespace zkp::services::gateway {

// Lets administrators manage the webhooks of their own project. Calls block. Thread-safe.
class WebhookHandler {
 public:
  // REQUIRES: all of these objects outlive the handler.
  struct Dependencies {
    network::store::Store& store;
    const WebhookDestinations& destinations;
    const WebhookSigner& signer;
    const base::Clock& clock;
    base::Random& random;
  };
  explicit WebhookHandler(const Dependencies& deps) : deps_(deps) {}

  using Request = network::http::Request;
  using Reply = base::Result<network::http::Response>;
  Reply list(const Request& request) const;
  Reply create(const Request& request) const;
  Reply get(const Request& request) const;
  Reply remove(const Request& request) const;
  Reply rotate_secret(const Request& request) const;
  Reply resume(const Request& request) const;

 private:
  // Finds the webhook that the path names. Those of other projects are reported as not found.
  [[nodiscard]] base::Result<network::store::Webhook> find(const Request& request) const;
  [[nodiscard]] network::store::WebhookChange change_of(const Request& request) const;
  [[nodiscard]] const char* state_of(const network::store::Webhook& webhook) const;
  [[nodiscard]] nlohmann::ordered_json describe(const network::store::Webhook& webhook) const;
  [[nodiscard]] network::http::Response reply_with_secret(
      int status, const network::store::Webhook& webhook) const;

  const Dependencies deps_;
};

}  // namespace zkp::services::gateway
