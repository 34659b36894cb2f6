// Implements the two commands that replace the key of a built-in circuit.
#include <fmt/format.h>

#include "apps/zkp-network/commands.h"
#include "apps/zkp-network/operator_store.h"
#include "base/pause.h"
#include "cli/command/network_commands.h"
#include "cli/program/program.h"
#include "cluster/proofs/checking/circom_checker.h"
#include "cluster/store/network_clock.h"
#include "cluster/store/sqlite/sqlite_store.h"
#include "cluster/worker/first_keys.h"

namespace zkp::apps {
namespace {

constexpr std::chrono::milliseconds kPauseBetweenLooks{250};

struct ReplaceKeyOptions : StoreOptions {
  std::string circuit;
};
struct ForgetKeyOptions {
  std::string circuit, data_dir = "/var/lib/zkp/worker";
};

void declare_built_in(CLI::App& command, std::string& circuit) {
  command
      .add_option("circuit", circuit, "A built-in circuit with its sizes, such as merkle_tree/3,2")
      ->required();
}

base::Result<statement::Shape> parse_built_in(const std::string& name,
                                              const cli::Environment& environment) {
  ZKP_TRY(auto shape, statement::Shape::parse(name));
  const cluster::proofs::CircomChecker checker(
      {.kernels = environment.kernels, .random = environment.random});
  ZKP_CHECK(checker.check_shape(shape));
  return shape;
}

// `part` is a file or a folder that the owner of such a folder always has.
base::Status check_folder(const std::string& folder, const char* part, const char* owner) {
  if (std::error_code error; std::filesystem::exists(std::filesystem::path(folder) / part, error))
    return {};
  return base::Error{
      base::ErrorCode::not_found,
      fmt::format("{}: this is not the folder of {}. Name it with --data-dir", folder, owner)};
}

// A worker that still begins one of these attempts would remember the old key again.
base::Status await_old_attempts(cluster::store::TaskStore& store, const statement::Shape& shape,
                                const std::stop_token& stop) {
  ZKP_TRY(auto old, store.in_flight());
  std::erase_if(old, [&](const auto& task) { return task.statement.circuit != shape; });
  if (!old.empty())
    fmt::print(
        stderr,
        "Waiting for {} attempts with the old key to end. They end only while the network runs.\n",
        old.size());
  while (!old.empty()) {
    if (!base::pause(kPauseBetweenLooks, stop))
      return base::Error{base::ErrorCode::cancelled, "cancelled. Repeat the command"};
    ZKP_TRY(const auto now, store.find(old.back().id));
    if (!is_in_flight(now) || now.attempt != old.back().attempt) old.pop_back();
  }
  return {};
}

base::Status replace_key(const ReplaceKeyOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const auto shape, parse_built_in(options.circuit, environment));
  if (options.database.empty())
    ZKP_CHECK(check_folder(options.data_dir, cluster::store::kSqliteFile, "`zkp dev`"));
  ZKP_TRY(const auto store, open_store(options, environment));
  ZKP_TRY(const base::Time now, cluster::store::read_network_time(store->clock()));
  ZKP_CHECK(store->circuits().discard_key({shape, author(), now}));
  ZKP_CHECK(await_old_attempts(store->tasks(), shape, environment.stop));
  if (options.database.empty()) {
    ZKP_CHECK(cluster::worker::FirstKeys(std::filesystem::path(options.data_dir) / kDevWorkerId)
                  .forget(shape));
  }
  fmt::print("The next task of {} gets a new key, and earlier proofs are shown as revoked.\n",
             shape.id());
  if (options.database.empty()) return {};
  fmt::print("Now run `zkp worker forget-key {}` on each worker's machine.\n", shape.id());
  return {};
}

base::Status forget_key(const ForgetKeyOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const auto shape, parse_built_in(options.circuit, environment));
  ZKP_CHECK(check_folder(options.data_dir, "results", "a worker"));
  ZKP_TRY(const bool had_key, cluster::worker::FirstKeys(options.data_dir).forget(shape));
  fmt::print("The worker of {} {} of {}, and accepts the next one.\n", options.data_dir,
             had_key ? "has forgotten its key" : "has no key", shape.id());
  return {};
}

}  // namespace

void add_built_in_key_commands(CLI::App& app, cli::Chosen& chosen) {
  cli::add_command<ReplaceKeyOptions>(
      *app.get_subcommand(cli::kClusterCommand.name), chosen, "replace-key",
      "Have a new key made for a built-in circuit. Its earlier proofs no longer verify",
      [](CLI::App& command, ReplaceKeyOptions& options) {
        declare_built_in(command, options.circuit);
        declare_store(command, options);
      },
      replace_key);
  cli::add_command<ForgetKeyOptions>(
      *app.get_subcommand(cli::kWorkerCommand.name), chosen, "forget-key",
      "Let the worker on this machine accept a new key for a built-in circuit",
      [](CLI::App& command, ForgetKeyOptions& options) {
        declare_built_in(command, options.circuit);
        cli::add_setting(command, "data-dir", options.data_dir, "The worker's folder");
      },
      forget_key);
}

}  // namespace zkp::apps
