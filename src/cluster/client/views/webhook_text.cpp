// Formats webhooks (views.h).
#include <fmt/format.h>

#include "cluster/client/views/views.h"

namespace zkp::cluster::client {
namespace {

std::string deliveries_at(const Json& webhook, const char* name) {
  return count_text(number_at(webhook, name).value_or(0));
}

std::string last_delivery_error(const Json& webhook) {
  const Json& error = member_at(webhook, "last_error");
  if (!error.is_object()) return "";
  return fmt::format("{} UTC: {}", time_text(text_at(error, "at")), text_at(error, "message"));
}

}  // namespace

std::string describe_webhook(const Json& webhook, std::size_t width) {
  Table table;
  table.add_value("Webhook", text_at(webhook, "webhook_id"));
  table.add_value("URL", text_at(webhook, "url"));
  table.add_value("Events", joined(list_at(webhook, "event_types")));
  table.add_value("Circuit", text_at(webhook, "circuit_type"));
  table.add_value("Labels", labels_text(webhook));
  table.add_value("State", text_at(webhook, "state"));
  table.add_value("Backlog", deliveries_at(webhook, "backlog"));
  table.add_value("Last error", last_delivery_error(webhook));
  table.add_value("Secret", text_at(webhook, "secret"));
  return table.text(width);
}

std::string describe_removed_webhook(const Json& webhook, std::size_t width) {
  Table table;
  table.add_value("Removed", text_at(webhook, "webhook_id"));
  table.add_value("URL", text_at(webhook, "url"));
  table.add_value("Dropped backlog", deliveries_at(webhook, "backlog"));
  return table.text(width);
}

std::string describe_webhooks(const Json& list, std::size_t width) {
  Table table({"WEBHOOK", "URL", "EVENTS", "CIRCUIT", "LABELS", "STATE", "DELIVERED", "BACKLOG",
               "EXPIRED", "LAST ERROR"});
  constexpr std::size_t kAllEventTypes = 3;
  for (const Json& webhook : list_at(list, "webhooks")) {
    const Json& events = list_at(webhook, "event_types");
    table.add({text_at(webhook, "webhook_id"), text_at(webhook, "url"),
               events.size() == kAllEventTypes ? "all" : joined(events),
               text_at(webhook, "circuit_type"), labels_text(webhook), text_at(webhook, "state"),
               deliveries_at(webhook, "delivered"), deliveries_at(webhook, "backlog"),
               deliveries_at(webhook, "expired"), last_delivery_error(webhook)});
  }
  return table.empty() ? "There are no webhooks.\n" : table.text(width);
}

}  // namespace zkp::cluster::client
