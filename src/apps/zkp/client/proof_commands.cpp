// The commands of `zkp proof`, which call the HTTP API. The larger ones have their own files.
#include <map>
#include <set>

#include <fmt/format.h>

#include "apps/zkp/client/network_names.h"
#include "apps/zkp/client/task_result.h"
#include "apps/zkp/shared/calldata.h"
#include "apps/zkp/shared/commands.h"
#include "apps/zkp/shared/files.h"
#include "apps/zkp/shared/witness_files.h"
#include "base/hex.h"
#include "cli/program/timing_setting.h"
#include "cluster/client/task_request.h"
#include "cluster/client/views/views.h"

namespace zkp::apps {
namespace {

struct TaskOptions {
  cluster::client::ApiOptions api;
  std::string task_id;
  ResultOptions result;

  [[nodiscard]] std::string target() const {
    return "/api/v1/proof/" + cluster::client::encode_path(task_id);
  }
};

base::Status show_status(const TaskOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const cluster::client::ApiClient api, cluster::client::ApiClient::open(options.api));
  ZKP_TRY(const cli::Json task, api.call({.target = options.target(), .stop = environment.stop}));
  warn_of_key(task);
  cli::print_answer(options.result.format, task, cluster::client::describe_task);
  return {};
}

base::Status wait_for_task(const TaskOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const cluster::client::ApiClient api, cluster::client::ApiClient::open(options.api));
  ZKP_CHECK(check_proof_folder(options.result.folder, {}));
  return take_result(api, options.task_id, options.result, environment);
}

base::Status print_calldata(const TaskOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const cluster::client::ApiClient api, cluster::client::ApiClient::open(options.api));
  ZKP_TRY(const cli::Json task, api.call({.target = options.target(), .stop = environment.stop}));
  ZKP_TRY(const std::string calldata, calldata_of(task));
  warn_of_key(task);
  fmt::print("{}\n", calldata);
  return {};
}

base::Status cancel_task(const TaskOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const cluster::client::ApiClient api, cluster::client::ApiClient::open(options.api));
  ZKP_TRY(const cli::Json task, api.call({.method = "DELETE",
                                          .target = options.target(),
                                          .can_repeat = true,
                                          .stop = environment.stop}));
  cli::print_answer(options.result.format, task, cluster::client::describe_task);
  return {};
}

void declare_task_id(CLI::App& command, TaskOptions& options) {
  command.add_option("task_id", options.task_id, "The task's id")
      ->type_name(kTaskType)
      ->check(cli::refuse_empty)
      ->required();
  cluster::client::declare_api(command, options.api);
}

void declare_task(CLI::App& command, TaskOptions& options) {
  declare_task_id(command, options);
  cli::add_answer_format(command, options.result.format);
}

struct BatchOptions {
  cluster::client::ApiOptions api;
  std::string file, idempotency_key;
  std::vector<std::string> labels;
  bool wait = false, reduce_inputs = false;
  statement::Timing timing = statement::Timing::uniform;
  const CLI::Option* timing_option = nullptr;
  cli::AnswerFormat format;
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
  cluster::client::declare_labels(command, options.labels,
                                  "A label for each task that has none with this key");
  options.timing_option = cli::add_timing_option(
      command, options.timing, "uniform: refuse the tasks of circuits with the timing fastest");
  add_reduce_inputs_option(command, options.reduce_inputs);
  command.add_flag("--wait", options.wait,
                   "Wait until all tasks have ended, and fail unless all are completed");
  cli::add_answer_format(command, options.format);
  cluster::client::declare_api(command, options.api);
}

// Replaces each task of the batch's answer with its state after it has ended.
base::Status wait_for_batch(const cluster::client::ApiClient& api, cli::Json& batch,
                            const std::stop_token& stop) {
  std::map<std::string, cli::Json*> remaining;
  for (cli::Json& result : batch["results"]) {
    if (result.contains("task"))
      remaining[cli::text_at(result["task"], "task_id")] = &result["task"];
  }
  while (!remaining.empty()) {
    cli::Json ids = cli::Json::array();
    for (const auto& [id, task] : remaining) ids.push_back(id);
    ZKP_TRY(const cli::Json answer, api.call({.method = "POST",
                                              .target = "/api/v1/proofs/wait?wait=10s",
                                              .body = cli::Json{{"task_ids", ids}}.dump(),
                                              .can_repeat = true,
                                              .stop = stop}));
    if (!cli::list_at(answer, "not_found").empty())
      return base::Error{base::ErrorCode::not_found, "a task of the batch no longer exists"};
    for (const cli::Json& task : cli::list_at(answer, "tasks")) {
      const auto ended = remaining.extract(cli::text_at(task, "task_id"));
      if (ended) ended.mapped()->update(task);
    }
  }
  return {};
}

// Fails with the cause of the first task that has ended without a proof.
base::Status check_all_completed(const cli::Json& batch) {
  for (const cli::Json& result : cli::list_at(batch, "results")) {
    const cli::Json& task = cli::member_at(result, "task");
    if (cli::text_at(task, "status") != "completed") return why_failed(task);
  }
  return {};
}

// Warns once for each circuit.
void warn_of_varying_times(const cli::Json& tasks) {
  std::set<std::string> circuits;
  for (const cli::Json& task : tasks) {
    if (!cli::flag_at(task, "witness_time_varies")) continue;
    if (circuits.insert(cli::text_at(task, "circuit")).second) warn_if_time_varies(task);
  }
}

base::Status submit_batch(const BatchOptions& options, const cli::Environment& environment) {
  const std::string key = options.idempotency_key.empty() ? base::random_id(environment.random)
                                                          : options.idempotency_key;
  if (key.find_first_of("\r\n") != std::string::npos) {
    return base::Error{base::ErrorCode::invalid_argument,
                       "idempotency key: want a text without line breaks"};
  }
  ZKP_TRY(const cluster::client::ApiClient api, cluster::client::ApiClient::open(options.api));
  ZKP_TRY(const cluster::client::Labels labels, cluster::client::parse_labels(options.labels));
  ZKP_TRY(const UserFile file, UserFile::open(options.file, Kind::json));
  const bool is_uniform = cli::demands_uniform(*options.timing_option);
  auto body = cluster::client::write_batch_request(file.text(),
                                                   {labels, is_uniform, options.reduce_inputs});
  if (!body.ok()) return about_file(options.file, body.error());
  const std::string again =
      fmt::format("The same command with --idempotency-key {} submits no task twice", key);
  auto answer = api.call({.method = "POST",
                          .target = "/api/v1/proofs",
                          .body = *std::move(body),
                          .idempotency_key = key,
                          .stop = environment.stop,
                          .needs_answer = true});
  if (!answer.ok()) {
    base::Error error = std::move(answer).error();
    if (error.code == base::ErrorCode::unavailable) error.message += ". " + again;
    return error.code == base::ErrorCode::invalid_argument ? about_file(options.file, error)
                                                           : error;
  }
  base::Status waited;
  if (options.wait) waited = wait_for_batch(api, *answer, environment.stop);
  cli::Json tasks = cli::Json::array();
  for (const cli::Json& result : cli::list_at(*answer, "results"))
    tasks.push_back(cli::member_at(result, "task"));
  warn_of_varying_times(tasks);
  warn_of_keys(tasks);
  cli::print_answer(options.format, *answer, cluster::client::describe_batch);
  if (!waited.ok()) return base::Error{waited.error().code, waited.error().message + ". " + again};
  const double refused = cli::number_at(*answer, "refused").value_or(0);
  if (refused == 0) return options.wait ? check_all_completed(*answer) : base::Status();
  return base::Error{base::ErrorCode::failed_precondition,
                     fmt::format("the network refused {} of {} tasks. {}", refused,
                                 cli::list_at(*answer, "results").size(), again)};
}

}  // namespace

void add_proof_commands(CLI::App& app, cli::Chosen& chosen) {
  CLI::App* group =
      cli::add_command_group(app, "proof", "Request proofs from a network, over HTTP");
  add_submit_command(*group, chosen);
  cli::add_command<TaskOptions>(*group, chosen, "status", "Show a task", declare_task, show_status);
  cli::add_command<TaskOptions>(
      *group, chosen, "wait", "Wait until a task has ended, and show it",
      [](CLI::App& command, TaskOptions& options) {
        declare_task_id(command, options);
        declare_result(command, options.result);
      },
      wait_for_task);
  cli::add_command<TaskOptions>(
      *group, chosen, "calldata",
      "Print the arguments of the Solidity verifier for the proof of a task", declare_task_id,
      print_calldata);
  cli::add_command<TaskOptions>(*group, chosen, "cancel", "Cancel a task", declare_task,
                                cancel_task);
  add_list_command(*group, chosen);
  add_results_command(*group, chosen);
  cli::add_command<BatchOptions>(*group, chosen, "batch", "Submit up to 1,000 tasks from a file",
                                 declare_batch, submit_batch);
}

}  // namespace zkp::apps
