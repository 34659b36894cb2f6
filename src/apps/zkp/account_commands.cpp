// The commands `zkp usage`, `zkp circuit delete` and `zkp proof batch`, which call the HTTP API.
#include <fmt/format.h>

#include "apps/zkp/commands.h"
#include "apps/zkp/files.h"
#include "apps/zkp/network_names.h"
#include "base/hex.h"
#include "cli/client/api_client.h"
#include "cli/views/views.h"

namespace zkp::apps {
namespace {

struct UsageOptions {
  ApiOptions api;
  std::string from, to, by = "circuit";
  PageOptions page;
  AnswerFormat format;
};

void declare_usage(CLI::App& command, UsageOptions& options) {
  command.footer("Example:\n  zkp usage --from 2027-01-01 --to 2027-01-31 --by day");
  command
      .add_option("--from", options.from, "The first day, in UTC. By default, 30 days are shown")
      ->type_name("DATE");
  command.add_option("--to", options.to, "The last day. By default, today")->type_name("DATE");
  command.add_option("--by", options.by, "A line for each circuit, or for each day and circuit")
      ->check(CLI::IsMember({"circuit", "day"}))
      ->capture_default_str();
  declare_page(command, options.page);
  add_answer_format(command, options.format);
  declare_api(command, options.api);
}

base::Status show_usage(const UsageOptions& options, const Environment& environment) {
  ZKP_TRY(const ApiClient api, ApiClient::open(options.api));
  const std::string target =
      fmt::format("/api/v1/usage?from={}&to={}&by={}&{}", encode_path(options.from),
                  encode_path(options.to), options.by, page_query(options.page));
  ZKP_TRY(const Json answer, api.call({.target = target, .stop = environment.stop}));
  print_page(options.format, answer, describe_usage);
  return {};
}

struct DeletionOptions {
  ApiOptions api;
  std::string name;
  AnswerFormat format;
};

void declare_deletion(CLI::App& command, DeletionOptions& options) {
  command.add_option("name", options.name, "vote@2 for one version, vote for all versions")
      ->type_name(kCircuitType)
      ->check(refuse_empty)
      ->required();
  add_answer_format(command, options.format);
  declare_api(command, options.api);
}

base::Status delete_circuit(const DeletionOptions& options, const Environment& environment) {
  ZKP_TRY(const ApiClient api, ApiClient::open(options.api));
  ZKP_TRY(const Json answer, api.call({.method = "DELETE",
                                       .target = "/api/v1/circuits/" + encode_path(options.name),
                                       .stop = environment.stop,
                                       .needs_answer = true}));
  print_answer(options.format, answer, describe_deletion);
  return {};
}

struct BatchOptions {
  ApiOptions api;
  std::string file, idempotency_key;
  AnswerFormat format;
};

void declare_batch(CLI::App& command, BatchOptions& options) {
  command
      .add_option(
          "file", options.file,
          R"(JSON: {"tasks": [{"circuit_type": "vote", "inputs": {...}}, ...]}. - is standard input)")
      ->required();
  command.add_option(
      "--idempotency-key", options.idempotency_key,
      "With the same key and file, only the tasks that were refused are submitted again");
  add_answer_format(command, options.format);
  declare_api(command, options.api);
}

base::Status submit_batch(const BatchOptions& options, const Environment& environment) {
  const std::string key = options.idempotency_key.empty() ? base::random_id(environment.random)
                                                          : options.idempotency_key;
  if (key.find_first_of("\r\n") != std::string::npos) {
    return base::Error{base::ErrorCode::invalid_argument,
                       "idempotency key: want a text without line breaks"};
  }
  ZKP_TRY(const ApiClient api, ApiClient::open(options.api));
  ZKP_TRY(const UserFile file, UserFile::open(options.file, Kind::json));
  const std::string again =
      fmt::format("The same command with --idempotency-key {} submits no task twice", key);
  auto answer = api.call({.method = "POST",
                          .target = "/api/v1/proofs",
                          .body = std::string(file.text()),
                          .idempotency_key = key,
                          .stop = environment.stop,
                          .needs_answer = true});
  if (!answer.ok()) {
    base::Error error = std::move(answer).error();
    if (error.code == base::ErrorCode::unavailable) error.message += ". " + again;
    return error;
  }
  print_answer(options.format, *answer, describe_batch);
  const double refused = number_at(*answer, "refused").value_or(0);
  if (refused == 0) return {};
  return base::Error{base::ErrorCode::failed_precondition,
                     fmt::format("the network refused {} of {} tasks. {}", refused,
                                 list_at(*answer, "results").size(), again)};
}

}  // namespace

void add_account_commands(CLI::App& app, Chosen& chosen) {
  add_command<BatchOptions>(*app.get_subcommand("proof"), chosen, "batch",
                            "Submit up to 1,000 tasks from a file", declare_batch, submit_batch);
  add_command<DeletionOptions>(*app.get_subcommand("circuit"), chosen, "delete",
                               "Delete a version of a circuit, or all its versions",
                               declare_deletion, delete_circuit);
  add_command<UsageOptions>(app, chosen, "usage", "Show what the project has used", declare_usage,
                            show_usage);
}

}  // namespace zkp::apps
