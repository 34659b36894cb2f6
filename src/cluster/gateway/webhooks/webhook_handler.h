#pragma once

#include <nlohmann/json.hpp>

#include "cluster/gateway/webhooks/destinations.h"
#include "cluster/gateway/webhooks/signatures.h"
#include "cluster/store/store.h"
#include "io/http/message.h"

namespace zkp::cluster::gateway {

// Lets administrators manage the webhooks of their own project. Calls block. Thread-safe.
class WebhookHandler {
 public:
  // REQUIRES: all of these objects outlive the handler.
  struct Dependencies {
    store::Store& store;
    const WebhookDestinations& destinations;
    const WebhookSigner& signer;
    const base::Clock& clock;
    base::Random& random;
  };
  explicit WebhookHandler(const Dependencies& deps) : deps_(deps) {}

  using Request = io::http::Request;
  using Reply = base::Result<io::http::Response>;
  Reply list(const Request& request) const;
  Reply create(const Request& request) const;
  Reply get(const Request& request) const;
  Reply remove(const Request& request) const;
  Reply rotate_secret(const Request& request) const;
  Reply resume(const Request& request) const;

 private:
  // Finds the webhook that the path names. Those of other projects are reported as not found.
  [[nodiscard]] base::Result<store::Webhook> find(const Request& request) const;
  [[nodiscard]] store::WebhookChange change_of(const Request& request) const;
  [[nodiscard]] const char* state_of(const store::Webhook& webhook) const;
  [[nodiscard]] nlohmann::ordered_json describe(const store::Webhook& webhook) const;
  [[nodiscard]] io::http::Response reply_with_secret(int status,
                                                     const store::Webhook& webhook) const;

  const Dependencies deps_;
};

}  // namespace zkp::cluster::gateway
