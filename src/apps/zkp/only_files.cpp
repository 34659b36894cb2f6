#include "apps/zkp/only_files.h"

#include <fmt/format.h>

namespace zkp::apps {
namespace {

void add_missing_command(CLI::App& app, cli::Chosen& chosen, const char* name) {
  CLI::App* const command = app.add_subcommand(name)->group("")->prefix_command();
  command->set_help_flag();
  command->callback([name, &chosen] {
    chosen.run = [name](const cli::Environment&) {
      return base::Error{base::ErrorCode::unavailable,
                         fmt::format("`zkp {}` needs the program zkp for Linux. This build "
                                     "only works with files",
                                     name)};
    };
  });
}

}  // namespace

void add_only_commands_for_files(CLI::App& app, cli::Chosen& chosen) {
  add_commands_for_files(app, chosen);
  for (CLI::App* command : app.get_subcommands([](CLI::App*) { return true; }))
    command->group("Work with files, like snarkjs");
  for (const char* name :
       {"dev", "proof", "circuit", "usage", "webhook", "top", "doctor", "receipt", "operator",
        "cluster", "worker", "keys", "projects", "storage", "certs", "bench", "completion"}) {
    add_missing_command(app, chosen, name);
  }
  app.footer(
      "`zkp COMMAND --help` explains a command. The commands for networks need the program zkp for "
      "Linux.");
}

}  // namespace zkp::apps
