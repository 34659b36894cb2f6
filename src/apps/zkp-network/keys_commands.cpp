// Implements `zkp keys`, which manages API keys.
#include <fmt/format.h>

#include "apps/zkp-network/commands.h"
#include "apps/zkp-network/operator_store.h"
#include "cli/command/network_commands.h"
#include "cli/output/page.h"
#include "cluster/client/views/views.h"
#include "cluster/gateway/access/api_key_handler.h"
#include "cluster/store/network_clock.h"

namespace zkp::apps {
namespace {

struct KeysOptions : StoreOptions {
  std::string project = statement::kDefaultProject.value, role = "submit", label;
  std::uint64_t max_requests_per_second = 0;
  std::uint64_t max_pending_tasks = 1'000;  // A tenth of a gateway's default --max-pending.
  bool all_metrics = false;
  std::string id;         // The id of the key to revoke.
  cli::PageOptions page;  // The page of the audit log to show.
  cli::AnswerFormat format;
};

cli::Json key_json(const cluster::store::ApiKey& key) {
  cli::Json json = cluster::gateway::api_key_json(key);
  json["project"] = key.project.value;
  return json;
}

base::Status create_key(const KeysOptions& options, const cli::Environment& environment) {
  cluster::store::ApiKey key{.label = options.label};
  ZKP_TRY(key.project, statement::ProjectId::parse(options.project));
  ZKP_TRY(key.role, cluster::store::parse_role(options.role));
  if (!cluster::store::is_label(options.label)) {
    return base::Error{base::ErrorCode::invalid_argument,
                       fmt::format("label: want at most {} bytes without control characters",
                                   cluster::store::kMaxLabelBytes)};
  }
  key.max_requests_per_second = options.max_requests_per_second;
  key.sees_all_metrics = options.all_metrics;
  key.max_pending_tasks = options.max_pending_tasks;
  ZKP_TRY(const auto store, open_store(options, environment));
  ZKP_TRY(key.created_at, cluster::store::read_network_time(store->clock()));
  const std::string text = issue_api_key(key, environment.random);
  ZKP_CHECK(store->accounts().add_api_key(key, author()));
  cli::Json answer = key_json(key);
  answer["key"] = text;
  cli::print_answer(options.format, answer, [](const cli::Json& created, std::size_t) {
    return cli::text_at(created, "key") + "\n";
  });
  fmt::print(stderr,
             "This is the only time that the key is shown. Clients read it from ZKP_API_KEY.\n");
  return {};
}

base::Status list_keys(const KeysOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const auto store, open_store(options, environment));
  ZKP_TRY(const auto keys, store->accounts().api_keys(std::nullopt));
  cli::Json answer{{"keys", cli::Json::array()}};
  for (const cluster::store::ApiKey& key : keys) answer["keys"].push_back(key_json(key));
  cli::print_answer(options.format, answer, cluster::client::describe_keys);
  return {};
}

base::Status revoke_key(const KeysOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const auto store, open_store(options, environment));
  ZKP_TRY(const base::Time now, cluster::store::read_network_time(store->clock()));
  ZKP_CHECK(store->accounts().revoke_api_key(options.id, author(), now));
  fmt::print("API key {} is revoked. Gateways notice it within seconds.\n", options.id);
  return {};
}

base::Status show_log(const KeysOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const auto store, open_store(options, environment));
  cluster::store::AuditFilter filter{.limit = options.page.limit + 1};
  ZKP_TRY(filter.before, cluster::store::parse_audit_cursor(options.page.cursor));
  ZKP_TRY(auto entries, store->accounts().audit_log(filter));
  const bool has_more = end_page(entries, options.page.limit);
  cli::Json answer{{"entries", cli::Json::array()}};
  for (const auto& entry : entries) {
    answer["entries"].push_back({{"at", base::to_rfc3339(entry.at)},
                                 {"author", entry.author.name},
                                 {"project", entry.project.value},
                                 {"change", entry.change}});
  }
  if (has_more) answer["next_cursor"] = std::to_string(entries.back().id);
  cli::print_page(options.format, answer, cluster::client::describe_audit_log);
  return {};
}

void declare_list(CLI::App& command, KeysOptions& options) {
  cli::add_answer_format(command, options.format);
  declare_store(command, options);
}

void declare_create(CLI::App& command, KeysOptions& options) {
  command
      .add_option(
          "--role", options.role,
          "What the key allows. read: see tasks and circuits. submit: also submit and cancel "
          "tasks. register: also register circuits and change their current versions. admin: "
          "also manage the keys of the project, and see the cluster and the project's metrics")
      ->check(CLI::IsMember({"read", "submit", "register", "admin"}))
      ->capture_default_str();
  command
      .add_option("--project", options.project,
                  "Owner of the tasks and circuits. Keys of other projects cannot see them")
      ->capture_default_str();
  command.add_flag(
      "--all-metrics", options.all_metrics,
      "With any role, the key gets /metrics for the network and for all projects, with "
      "the names and the usage of their circuits. This is for your Prometheus");
  command.add_option("--label", options.label, "Who or what the key is for");
  command.add_option("--requests-per-second", options.max_requests_per_second,
                     "Limit for this key at each gateway (default: none)");
  command
      .add_option(
          "--max-pending", options.max_pending_tasks,
          "The key cannot submit while so many tasks of its project are waiting. 0: no limit")
      ->capture_default_str();
  declare_list(command, options);
}

}  // namespace

void add_keys_commands(CLI::App& app, cli::Chosen& chosen) {
  CLI::App* keys =
      cli::add_command_group(app, cli::kKeysCommand.name, cli::kKeysCommand.description);
  cli::add_command<KeysOptions>(*keys, chosen, "create", "Create a key, and print it",
                                declare_create, create_key);
  cli::add_command<KeysOptions>(*keys, chosen, "list", "List the keys of all projects",
                                declare_list, list_keys);
  cli::add_command<KeysOptions>(
      *keys, chosen, "revoke", "Revoke a key",
      [](CLI::App& command, KeysOptions& options) {
        command.add_option("id", options.id, "Its id: the part after zkp_")->required();
        declare_store(command, options);
      },
      revoke_key);
  cli::add_command<KeysOptions>(
      *keys, chosen, "log", "Show who changed keys, projects and circuits, newest first",
      [](CLI::App& command, KeysOptions& options) {
        cli::declare_page(command, options.page);
        declare_list(command, options);
      },
      show_log);
}

}  // namespace zkp::apps
