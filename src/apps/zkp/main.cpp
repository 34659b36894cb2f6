// The program zkp, which works with proof files and calls the HTTP API. Its other commands are in
// zkp-network.
#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <unistd.h>

#include <fmt/format.h>

#include "apps/zkp/shared/commands.h"
#include "base/os/process.h"
#include "cli/command/network_commands.h"
#include "cli/program/program.h"
#if defined(ZKP_HAS_CLUSTER)
#include "apps/zkp/client/network_names.h"
#endif

namespace zkp::apps {
namespace {

// Returns whether zkp-network runs the command. The command is the first argument, or follows
// `help`. During completion, it counts only once it is typed in full.
bool is_network_command(int argc, char** argv) {
  const bool completes = argc > 1 && argv[1] == cli::kCompleteCommand;
  int at = completes ? 2 : 1;
  if (at < argc && argv[at] == cli::kHelpCommand) ++at;
  if (at >= (completes ? argc - 1 : argc)) return false;
  const std::string_view name = argv[at];
  return std::ranges::any_of(cli::kNetworkCommands, [&](const cli::NetworkCommand& command) {
    return name == command.name;
  });
}

// Replaces this process by zkp-network, which is in the same folder. If that fails, this prints an
// error and returns the exit status.
int become_network_program(char** argv) {
  std::error_code error;
  const std::filesystem::path self = std::filesystem::read_symlink("/proc/self/exe", error);
  if (error) {
    return cli::report_error(
        "zkp",
        {base::ErrorCode::unavailable,
         fmt::format("`zkp {}` needs the program zkp-network, which is in the folder of zkp. "
                     "/proc/self/exe says where that is, but cannot be read: {}",
                     argv[1], error.message())});
  }
  const std::string program = self.parent_path() / "zkp-network";
  // The arguments are the caller's own, and no shell reads them.
  execv(program.c_str(), argv);  // Flawfinder: ignore
  const char* const reason = std::strerror(errno);
  return cli::report_error(
      "zkp", {base::ErrorCode::not_found,
              fmt::format("`zkp {}` needs the program {}: {}", argv[1], program, reason)});
}

// Declaring all commands would take a twentieth of the time of a small proof.
template <void (*AddGroups)(CLI::App&, cli::Chosen&)>
void add_only(CLI::App& app, cli::Chosen& chosen) {
  AddGroups(app, chosen);
  for (CLI::App* group : app.get_subcommands([](CLI::App*) { return true; }))
    cli::add_report_option(*group);
}

void add_commands(CLI::App& app, cli::Chosen& chosen) {
  add_commands_for_files(app, chosen);
  auto add_section = [&, first = app.get_subcommands([](CLI::App*) { return true; }).size()](
                         const char* title) mutable {
    const auto commands = app.get_subcommands([](CLI::App*) { return true; });
    for (; first < commands.size(); ++first) commands[first]->group(title);
  };

#if defined(ZKP_HAS_CEREMONY)
  CLI::App* const ceremony = cli::add_command_group(
      app, "ceremony", "Hold a trusted setup, contribute to one, or verify one");
  add_organiser_commands(*ceremony, chosen);
  add_participant_commands(*ceremony, chosen);
  add_section("Make keys together");
#endif

#if defined(ZKP_HAS_CLUSTER)
  // The commands of zkp-network are listed here for --help and for completion.
  const auto add_network_command = [&](const cli::NetworkCommand& command) {
    app.add_subcommand(command.name, command.description);
  };
  add_network_command(cli::kDevCommand);
  add_proof_commands(app, chosen);
  add_circuit_commands(app, chosen);
  add_usage_command(app, chosen);
  add_webhook_commands(app, chosen);
  add_top_command(app, chosen);
  add_doctor_command(app, chosen);
  add_receipt_commands(app, chosen);
  add_operator_commands(app, chosen);
  add_section("Prove on a network");

  add_network_command(cli::kClusterCommand);
  add_network_command(cli::kWorkerCommand);
  add_network_command(cli::kKeysCommand);
  add_network_command(cli::kProjectsCommand);
  add_network_command(cli::kStorageCommand);
  add_certs_commands(app, chosen);
  add_section("Run a network");

  add_bench_commands(app, chosen);
#endif
  add_completion_command(app, chosen);
  add_section("This program");

  app.footer(
      "`zkp COMMAND --help` explains a command. To try a network, run `zkp dev`, and then\n"
      "`zkp proof submit test --public 1 --wait`.");
}

auto commands_for(int argc, char** argv) -> void (*)(CLI::App&, cli::Chosen&) {
  if (argc <= 2) return add_commands;
  const std::string_view group = argv[1], command = argv[2];
  if (group == "wtns" && command == "calculate") return add_only<add_wtns_commands>;
  const bool is_system = group == "groth16" || group == "plonk" || group == "fflonk";
  if (is_system && (command == "prove" || command == "fullprove"))
    return add_only<add_proof_system_commands>;
  return add_commands;
}

}  // namespace
}  // namespace zkp::apps

int main(int argc, char** argv) {
  if (zkp::apps::is_network_command(argc, argv)) return zkp::apps::become_network_program(argv);
  // Forbid core dumps, because commands hold inputs, witnesses and a ceremony's secrets.
  zkp::base::forbid_core_dumps_by_default();
  constexpr int kKeptBytes = 32 << 20;
  zkp::cli::return_freed_memory(kKeptBytes);
  const auto declare = zkp::apps::commands_for(argc, argv);
#if defined(ZKP_HAS_CLUSTER)
  return zkp::cli::run_command(argc, argv, declare, zkp::apps::names_in_network);
#else
  return zkp::cli::run_command(argc, argv, declare);
#endif
}
