// Implements the two commands that replace the key of a built-in circuit.
#include <fmt/format.h>

#include "apps/zkp-network/commands.h"
#include "apps/zkp-network/operator_store.h"
#include "base/pause.h"
#include "cli/command/network_commands.h"
#include "cli/program/program.h"
#include "cluster/store/network_clock.h"
#include "cluster/worker/first_keys.h"

namespace zkp::apps {
namespace {

// The command waits for about half a minute for a moment at which no task uses the key.
constexpr int kMaxTriesToDiscard = 120;
constexpr std::chrono::milliseconds kPauseBetweenTries{250};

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

base::Status replace_key(const ReplaceKeyOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const auto shape, statement::Shape::parse(options.circuit));
  ZKP_TRY(const auto store, open_store(options, environment));
  for (int tries = 1;; ++tries) {
    ZKP_TRY(const base::Time now, cluster::store::read_network_time(store->clock()));
    const base::Status discarded = store->circuits().discard_key({shape, author(), now});
    if (discarded.ok()) break;
    if (discarded.error().code != base::ErrorCode::conflict || tries == kMaxTriesToDiscard ||
        !base::pause(kPauseBetweenTries, environment.stop)) {
      return discarded;
    }
  }
  if (options.database.empty()) {
    ZKP_CHECK(cluster::worker::FirstKeys(std::filesystem::path(options.data_dir) / kDevWorkerId)
                  .forget(shape));
  }
  fmt::print("The next task of {} gets a new key, under which earlier proofs do not verify.\n",
             shape.id());
  if (options.database.empty()) return {};
  fmt::print("Now run `zkp worker forget-key {}` on each worker's machine.\n", shape.id());
  return {};
}

base::Status forget_key(const ForgetKeyOptions& options, const cli::Environment& /*environment*/) {
  ZKP_TRY(const auto shape, statement::Shape::parse(options.circuit));
  if (std::error_code error; !std::filesystem::is_directory(options.data_dir, error)) {
    return base::Error{
        base::ErrorCode::not_found,
        fmt::format("{}: there is no such folder. Name the worker's folder with --data-dir",
                    options.data_dir)};
  }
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
