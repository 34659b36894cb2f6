#include "cluster/store/webhooks.h"

#include <fmt/format.h>

namespace zkp::cluster::store {

base::Error too_many_webhooks() {
  return {base::ErrorCode::conflict,
          fmt::format("the project has {} webhooks; delete one first", kMaxWebhooksOfProject)};
}

std::string text_of_creation(const Webhook& webhook) {
  const std::string& url = webhook.url;
  return fmt::format("created webhook {} for {}", webhook.id,
                     url.substr(0, url.find('/', url.find("//") + 2)));
}

std::string text_of_webhook_change(const char* verb, const WebhookChange& change) {
  return fmt::format("{} webhook {}", verb, change.id);
}

}  // namespace zkp::cluster::store
