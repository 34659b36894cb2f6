#include "cluster/gateway/webhooks/webhook_handler.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "base/crypto/sha256.h"
#include "base/hex.h"
#include "base/json/json_text.h"
#include "cluster/gateway/requests/body_reader.h"
#include "cluster/gateway/requests/caller.h"
#include "cluster/gateway/requests/replies.h"
#include "cluster/gateway/requests/request_parameters.h"
#include "cluster/gateway/webhooks/events.h"

namespace zkp::cluster::gateway {
namespace {

using store::Webhook;

// A repetition of the request that has made a secret shows it again for this long.
constexpr std::chrono::hours kSecretRepetition{1};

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

nlohmann::ordered_json WebhookHandler::describe(const Webhook& webhook) const {
  const store::WebhookProgress& progress = webhook.progress;
  nlohmann::ordered_json json{{"webhook_id", webhook.id}, {"url", webhook.url}};
  for (const auto status : webhook.filter.statuses)
    json["event_types"].push_back(event_type_of(status));
  if (!webhook.filter.circuit_type.empty()) json["circuit_type"] = webhook.filter.circuit_type;
  for (const std::string& label : webhook.filter.labels)
    json["labels"].update(task::labels_from_text(label));
  json["state"] = name_of(deps_.health.state_of(webhook));
  json["backlog"] = backlog_of(webhook);
  json["retrying"] = progress.retries;
  json["delivered"] = progress.delivered;
  json["expired"] = progress.expired;
  if (progress.last_delivered_at)
    json["last_delivered_at"] = base::to_rfc3339(*progress.last_delivered_at);
  if (progress.last_error_at) {
    json["last_error"] = {{"at", base::to_rfc3339(*progress.last_error_at)},
                          {"message", progress.last_error}};
  }
  if (webhook.first_retry_at && deps_.health.can_deliver(webhook))
    json["next_retry_at"] =
        base::to_rfc3339(std::max(*webhook.first_retry_at, progress.paused_until));
  json["created_at"] = base::to_rfc3339(webhook.created_at);
  return json;
}

// A repeated request gets the secret only while it is the one that the first request has made.
http::Response WebhookHandler::reply_with_secret(int status, const Webhook& webhook,
                                                 const std::string& tag) const {
  nlohmann::ordered_json body = describe(webhook);
  if (webhook.secret.seed.starts_with(tag) && deps_.signer.has_key_of(webhook.secret) &&
      deps_.clock.now() - webhook.secret.made_at < kSecretRepetition) {
    body["secret"] = deps_.signer.reveal(webhook.secret);
  }
  http::Response reply = json_reply(status, body);
  reply.headers.emplace_back("Cache-Control", "no-store");
  return reply;
}

base::Result<Webhook> WebhookHandler::find(const Request& request, const std::string& id) const {
  ZKP_TRY(auto webhooks, deps_.store.webhooks().list(project_of(request)));
  const auto found = std::ranges::find(webhooks, id, &Webhook::id);
  if (found != webhooks.end()) return std::move(*found);
  return Error{ErrorCode::not_found, "there is no such webhook"};
}

base::Result<std::string> WebhookHandler::tag_of(const Request& request) const {
  ZKP_TRY(std::string key, idempotency_key(request));
  if (key.empty()) key = base::random_id(deps_.random);
  const std::string identity =
      fmt::format("{} {} {}", project_of(request).value, request.path, key);
  return base::to_hex(base::sha256(base::as_bytes(identity))).substr(0, store::kSeedTagBytes);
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
  ZKP_TRY(const std::string tag, tag_of(request));
  webhook.id = "wh_" + tag;
  webhook.project = project_of(request);
  webhook.created_at = deps_.clock.now();
  webhook.secret = deps_.signer.make_secret(tag, deps_.random, webhook.created_at);
  ZKP_TRY(const auto end, end_of_stream(deps_.store.results(), webhook.project));
  webhook.progress.position = end.position;
  ZKP_CHECK(deps_.store.webhooks().add(webhook, caller_of(request).author()));
  ZKP_TRY(const Webhook stored, find(request, webhook.id));
  if (stored.url != webhook.url || stored.filter != webhook.filter) return store::key_was_used();
  return reply_with_secret(201, stored, tag);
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
  ZKP_TRY(const std::string tag, tag_of(request));
  ZKP_TRY(const Webhook before, find(request));
  if (!before.previous_seeds.contains(tag)) {
    ZKP_CHECK(deps_.store.webhooks().replace_secret(
        change_of(request), deps_.signer.make_secret(tag, deps_.random, deps_.clock.now())));
  }
  ZKP_TRY(const Webhook webhook, find(request));
  return reply_with_secret(200, webhook, tag);
}

WebhookHandler::Reply WebhookHandler::resume(const Request& request) const {
  ZKP_CHECK(find(request));
  ZKP_CHECK(deps_.store.webhooks().resume(change_of(request)));
  return get(request);
}

base::Result<std::vector<Problem>> WebhookHandler::problems_of(
    const statement::ProjectId& project) const {
  ZKP_TRY(const auto webhooks, deps_.store.webhooks().list(project));
  std::vector<Problem> problems;
  for (const Webhook& webhook : webhooks) {
    if (auto problem = deps_.health.problem_of(webhook)) problems.push_back(*std::move(problem));
  }
  return problems;
}

base::Status WebhookHandler::add_metrics(const std::optional<statement::ProjectId>& only,
                                         status::Metrics& metrics) const {
  ZKP_TRY(const auto webhooks, deps_.store.webhooks().list(only));
  deps_.health.add_metrics(webhooks, metrics);
  return {};
}

}  // namespace zkp::cluster::gateway
