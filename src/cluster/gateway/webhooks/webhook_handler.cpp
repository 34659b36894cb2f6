#include "cluster/gateway/webhooks/webhook_handler.h"

#include <algorithm>
#include <array>

#include "base/hex.h"
#include "base/json/json_text.h"
#include "cluster/gateway/requests/body_reader.h"
#include "cluster/gateway/requests/caller.h"
#include "cluster/gateway/requests/replies.h"
#include "cluster/gateway/webhooks/backlog.h"

namespace zkp::cluster::gateway {
namespace {

using store::Webhook;

constexpr std::array kEndsOfTasks = {task::Status::completed, task::Status::failed,
                                     task::Status::cancelled};

std::set<task::Status> read_event_types(const nlohmann::json& body, BodyReader& reader) {
  const auto types = body.find("event_types");
  if (types == body.end()) return {kEndsOfTasks.begin(), kEndsOfTasks.end()};
  std::set<task::Status> statuses;
  bool is_valid = types->is_array() && !types->empty();
  for (const nlohmann::json& type : *types) {
    const auto* const found = std::ranges::find_if(
        kEndsOfTasks, [&](task::Status status) { return type == event_type_of(status); });
    is_valid = is_valid && found != kEndsOfTasks.end();
    if (is_valid) statuses.insert(*found);
  }
  if (!is_valid)
    reader.refuse("/event_types", "want a list of task.completed, task.failed or task.cancelled");
  return statuses;
}

base::Result<Webhook> parse_webhook(std::string_view text) {
  ZKP_TRY(const nlohmann::json body, base::parse_json(text));
  BodyReader reader;
  Webhook webhook;
  if (reader.is_object(body, "", {"url", "event_types", "circuit_type", "labels"})) {
    const auto member = body.find("url");
    const auto url = parse_webhook_url(
        member != body.end() && member->is_string() ? member->get<std::string>() : "");
    if (url.ok()) {
      webhook.url = url->url();
    } else {
      reader.refuse("/url", url.error().message);
    }
    webhook.filter.statuses = read_event_types(body, reader);
    webhook.filter.labels = task::label_lines(reader.labels(body));
    std::string& circuit = webhook.filter.circuit_type;
    if (body.contains("circuit_type")) circuit = reader.name(body, "circuit_type");
    if (circuit.find_first_of("@/:") != std::string::npos || !task::is_label_value(circuit))
      reader.refuse("/circuit_type", "want the name of a circuit, without version and sizes");
  }
  ZKP_CHECK(std::move(reader).status());
  return webhook;
}

}  // namespace

const char* WebhookHandler::state_of(const Webhook& webhook) const {
  if (!deps_.destinations.allows(webhook.url)) return "not_allowed";
  if (!deps_.signer.has_key_of(webhook.secret)) return "needs_new_secret";
  if (webhook.progress.is_disabled) return "disabled";
  return webhook.progress.is_failing ? "failing" : "active";
}

nlohmann::ordered_json WebhookHandler::describe(const Webhook& webhook) const {
  const store::WebhookProgress& progress = webhook.progress;
  nlohmann::ordered_json json{{"webhook_id", webhook.id}, {"url", webhook.url}};
  for (const auto status : webhook.filter.statuses)
    json["event_types"].push_back(event_type_of(status));
  if (!webhook.filter.circuit_type.empty()) json["circuit_type"] = webhook.filter.circuit_type;
  for (const std::string& label : webhook.filter.labels)
    json["labels"].update(task::labels_from_text(label));
  json["state"] = state_of(webhook);
  json["backlog"] = webhook.head - std::min(progress.position, webhook.head) + progress.retries;
  json["retrying"] = progress.retries;
  json["delivered"] = progress.delivered;
  json["expired"] = progress.expired;
  if (progress.last_delivered_at)
    json["last_delivered_at"] = base::to_rfc3339(*progress.last_delivered_at);
  if (progress.last_error_at) {
    json["last_error"] = {{"at", base::to_rfc3339(*progress.last_error_at)},
                          {"message", progress.last_error}};
  }
  if (webhook.first_retry_at && !progress.is_disabled)
    json["next_retry_at"] =
        base::to_rfc3339(std::max(*webhook.first_retry_at, progress.paused_until));
  json["created_at"] = base::to_rfc3339(webhook.created_at);
  return json;
}

http::Response WebhookHandler::reply_with_secret(int status, const Webhook& webhook) const {
  nlohmann::ordered_json body = describe(webhook);
  body["secret"] = deps_.signer.reveal(webhook.secret);
  http::Response reply = json_reply(status, body);
  reply.headers.emplace_back("Cache-Control", "no-store");
  return reply;
}

base::Result<Webhook> WebhookHandler::find(const Request& request) const {
  ZKP_TRY(auto webhooks, deps_.store.webhooks().list(project_of(request)));
  const auto found = std::ranges::find(webhooks, request.parameter("webhook_id"), &Webhook::id);
  if (found != webhooks.end()) return std::move(*found);
  return Error{ErrorCode::not_found, "there is no such webhook"};
}

store::WebhookChange WebhookHandler::change_of(const Request& request) const {
  return {project_of(request), request.parameter("webhook_id"), caller_of(request).author(),
          deps_.clock.now()};
}

WebhookHandler::Reply WebhookHandler::list(const Request& request) const {
  ZKP_TRY(const auto webhooks, deps_.store.webhooks().list(project_of(request)));
  nlohmann::ordered_json body{{"webhooks", nlohmann::ordered_json::array()}};
  for (const Webhook& webhook : webhooks) body["webhooks"].push_back(describe(webhook));
  return json_reply(200, body);
}

WebhookHandler::Reply WebhookHandler::create(const Request& request) const {
  if (!has_json_body(request)) return unsupported_media_type(request);
  ZKP_TRY(Webhook webhook, parse_webhook(request.body));
  if (!deps_.destinations.allows(webhook.url)) {
    return Error{ErrorCode::permission_denied,
                 "webhooks may not go to this URL. The operator can allow it with "
                 "--webhook-destinations (ZKP_WEBHOOK_DESTINATIONS) on each gateway"};
  }
  webhook.id = "wh_" + base::random_id(deps_.random);
  webhook.project = project_of(request);
  webhook.created_at = deps_.clock.now();
  webhook.secret = deps_.signer.make_secret(deps_.random, webhook.created_at);
  ZKP_TRY(const auto end, end_of_stream(deps_.store.results(), webhook.project));
  webhook.progress.position = end.position;
  ZKP_CHECK(deps_.store.webhooks().add(webhook, caller_of(request).author()));
  return reply_with_secret(201, webhook);
}

WebhookHandler::Reply WebhookHandler::get(const Request& request) const {
  ZKP_TRY(const Webhook webhook, find(request));
  return json_reply(200, describe(webhook));
}

WebhookHandler::Reply WebhookHandler::remove(const Request& request) const {
  ZKP_TRY(const Webhook webhook, find(request));
  ZKP_CHECK(deps_.store.webhooks().remove(change_of(request)));
  return json_reply(200, describe(webhook));
}

WebhookHandler::Reply WebhookHandler::rotate_secret(const Request& request) const {
  ZKP_TRY(Webhook webhook, find(request));
  webhook.secret = deps_.signer.make_secret(deps_.random, deps_.clock.now());
  ZKP_CHECK(deps_.store.webhooks().replace_secret(change_of(request), webhook.secret));
  return reply_with_secret(200, webhook);
}

WebhookHandler::Reply WebhookHandler::resume(const Request& request) const {
  ZKP_CHECK(find(request));
  ZKP_CHECK(deps_.store.webhooks().resume(change_of(request)));
  return get(request);
}

}  // namespace zkp::cluster::gateway
