#pragma once

#include <nlohmann/json.hpp>

#include "cluster/gateway/webhooks/health.h"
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
    const WebhookHealth& health;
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

  [[nodiscard]] base::Result<std::vector<Problem>> problems_of(
      const statement::ProjectId& project) const;
  // Adds the metrics of one project's webhooks, or of all.
  base::Status add_metrics(const std::optional<statement::ProjectId>& only,
                           status::Metrics& metrics) const;

 private:
  // Webhooks of other projects are reported as not found.
  [[nodiscard]] base::Result<store::Webhook> find(const Request& request,
                                                  const std::string& id) const;
  // Finds the webhook that the path names.
  [[nodiscard]] base::Result<store::Webhook> find(const Request& request) const {
    return find(request, request.parameter("webhook_id"));
  }
  // Returns a text that only the repetitions of this request share. Without an Idempotency-Key, there are none.
  [[nodiscard]] base::Result<std::string> tag_of(const Request& request) const;
  [[nodiscard]] store::WebhookChange change_of(const Request& request) const;
  [[nodiscard]] nlohmann::ordered_json describe(const store::Webhook& webhook) const;
  [[nodiscard]] io::http::Response reply_with_secret(int status, const store::Webhook& webhook,
                                                     const std::string& tag) const;

  const Dependencies deps_;
};

}  // namespace zkp::cluster::gateway
