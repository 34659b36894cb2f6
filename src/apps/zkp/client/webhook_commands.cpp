// The commands of `zkp webhooks`, which manage where a project's finished tasks are sent.
#include <set>

#include <fmt/format.h>

#include "apps/zkp/client/network_names.h"
#include "apps/zkp/shared/commands.h"
#include "base/crypto/sha256.h"
#include "base/hex.h"
#include "cluster/client/api_client.h"
#include "cluster/client/task_request.h"
#include "cluster/client/views/views.h"

namespace zkp::apps {
namespace {

struct WebhookArguments {
  cluster::client::ApiOptions api;
  cli::AnswerFormat format;
  std::string id, receiver, circuit;
  std::vector<std::string> event_types, labels;
};

// Sends a request whose target is relative to /api/v1/webhooks, and prints the answer.
base::Status call_webhooks(const WebhookArguments& options, const cli::Environment& environment,
                           cluster::client::ApiClient::Request request, cli::Describe* describe) {
  ZKP_TRY(const cluster::client::ApiClient api, cluster::client::ApiClient::open(options.api));
  request.target.insert(0, "/api/v1/webhooks");
  request.stop = environment.stop;
  request.needs_answer = true;
  ZKP_TRY(const cli::Json answer, api.call(request));
  cli::print_answer(options.format, answer, describe);
  if (options.format.json) return {};
  if (answer.contains("secret")) {
    fmt::print(stderr, "Give the secret to the receiver now. Lists do not show it.\n");
  } else if (!request.body.empty()) {
    fmt::print(stderr,
               "This webhook exists already. `zkp webhooks rotate` gives it a new secret.\n");
  }
  return {};
}

base::Status add_webhook(const WebhookArguments& options, const cli::Environment& environment) {
  ZKP_TRY(const cluster::client::Labels labels, cluster::client::parse_labels(options.labels));
  cli::Json body{{"url", options.receiver}};
  constexpr std::size_t kAllEventTypes = 3;
  const std::set<std::string> types(options.event_types.begin(), options.event_types.end());
  if (!types.empty() && types.size() < kAllEventTypes) body["event_types"] = types;
  if (!options.circuit.empty()) body["circuit_type"] = options.circuit;
  if (!labels.empty()) body["labels"] = labels;
  const std::string text = body.dump(-1, ' ', false, cli::Json::error_handler_t::replace);
  // The key depends only on what is asked for, so that the same command never adds a second webhook.
  const std::string key = base::to_hex(base::sha256(base::as_bytes(text)));
  return call_webhooks(options, environment,
                       {.method = "POST", .body = text, .idempotency_key = key},
                       cluster::client::describe_webhook);
}

base::Status list_webhooks(const WebhookArguments& options, const cli::Environment& environment) {
  return call_webhooks(options, environment, {}, cluster::client::describe_webhooks);
}

void declare_webhook_call(CLI::App& command, WebhookArguments& options) {
  cli::add_answer_format(command, options.format);
  cluster::client::declare_api(command, options.api);
}

void declare_new_webhook(CLI::App& command, WebhookArguments& options) {
  command.add_option("receiver", options.receiver, "A URL that the network's operator has allowed")
      ->required();
  command.add_option("--event", options.event_types, "Only this event. It can be repeated")
      ->check(CLI::IsMember({"task.completed", "task.failed", "task.cancelled"}))
      ->allow_extra_args(false);
  command.add_option("--circuit", options.circuit, "Only tasks of this circuit")
      ->type_name(kCircuitType);
  cluster::client::declare_labels(command, options.labels, "Only tasks with this label");
  declare_webhook_call(command, options);
}

void declare_webhook_id(CLI::App& command, WebhookArguments& options) {
  command.add_option("webhook_id", options.id, "The webhook's id")
      ->check(cli::refuse_empty)
      ->required();
  declare_webhook_call(command, options);
}

// Returns the action of a command that sends one request about a webhook.
auto webhook_action(const char* method, const char* suffix, cli::Describe* describe) {
  return [=](const WebhookArguments& options, const cli::Environment& environment) {
    cluster::client::ApiClient::Request request{
        .method = method, .target = "/" + cluster::client::encode_path(options.id) + suffix};
    base::SystemRandom random;
    if (request.method == "POST") request.idempotency_key = base::random_id(random);
    return call_webhooks(options, environment, std::move(request), describe);
  };
}

}  // namespace

void add_webhook_commands(CLI::App& app, cli::Chosen& chosen) {
  CLI::App& group =
      *cli::add_command_group(app, "webhooks", "Have finished tasks sent to your server");
  cli::add_command<WebhookArguments>(group, chosen, "add", "Add a webhook, and print its secret",
                                     declare_new_webhook, add_webhook);
  cli::add_command<WebhookArguments>(group, chosen, "list", "List the webhooks and their states",
                                     declare_webhook_call, list_webhooks);
  cli::add_command<WebhookArguments>(
      group, chosen, "remove", "Remove a webhook, with its backlog", declare_webhook_id,
      webhook_action("DELETE", "", cluster::client::describe_removed_webhook));
  cli::add_command<WebhookArguments>(
      group, chosen, "rotate", "Give a webhook a new secret. The old one also signs for 24 hours",
      declare_webhook_id, webhook_action("POST", "/secret", cluster::client::describe_webhook));
  cli::add_command<WebhookArguments>(
      group, chosen, "resume",
      "Enable a webhook again, also after a restore, and repeat its failed deliveries now",
      declare_webhook_id, webhook_action("POST", "/resume", cluster::client::describe_webhook));
}

}  // namespace zkp::apps
