// The program zkp, which works with proof files and calls the HTTP API. Its other commands are in
// zkp-network.
#include "apps/zkp/commands.h"
#include "apps/zkp/network_names.h"
#include "apps/zkp/network_program.h"
#include "base/os/core_dumps.h"
#include "cli/command/network_commands.h"
#include "cli/program/program.h"

namespace {

using zkp::apps::Chosen;

void add_commands(CLI::App& app, Chosen& chosen) {
  // The commands of zkp-network are listed here for --help and for completion.
  const auto add_network_command = [&](const zkp::apps::NetworkCommand& command) {
    app.add_subcommand(command.name, command.description);
  };
  auto add_section = [&, first = std::size_t{0}](const char* title) mutable {
    const auto commands = app.get_subcommands([](CLI::App*) { return true; });
    for (; first < commands.size(); ++first) commands[first]->group(title);
  };
  add_network_command(zkp::apps::kDevCommand);
  add_proof_commands(app, chosen);
  add_circuit_commands(app, chosen);
  add_account_commands(app, chosen);
  add_top_command(app, chosen);
  add_doctor_command(app, chosen);
  add_receipt_commands(app, chosen);
  add_operator_commands(app, chosen);
  add_section("Prove on a network");

  add_network_command(zkp::apps::kClusterCommand);
  add_network_command(zkp::apps::kWorkerCommand);
  add_network_command(zkp::apps::kKeysCommand);
  add_network_command(zkp::apps::kProjectsCommand);
  add_network_command(zkp::apps::kStorageCommand);
  add_certs_commands(app, chosen);
  add_section("Run a network");

  add_commands_for_files(app, chosen);
  add_section("Work with files, like snarkjs");

  add_bench_commands(app, chosen);
  add_completion_command(app, chosen);
  add_section("This program");

  app.footer(
      "`zkp COMMAND --help` explains a command. To begin, run `zkp dev`, and then\n"
      "`zkp proof submit test --public 1 --wait`.");
}

}  // namespace

int main(int argc, char** argv) {
  if (zkp::apps::is_network_command(argc, argv)) return zkp::apps::become_network_program(argv);
  // Commands hold inputs, witnesses and a ceremony's secrets.
  zkp::base::forbid_core_dumps_by_default();
  constexpr int kKeptBytes = 32 << 20;
  zkp::apps::return_freed_memory(kKeptBytes);
  return zkp::apps::run_command(argc, argv, add_commands, zkp::apps::names_in_network);
}
