#include "apps/zkp/only_files.h"

#include <new>
#include <stdexcept>
#include <system_error>

#include <fmt/format.h>

#include "apps/zkp/shared/commands.h"
#include "cli/program/program.h"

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

void add_only_commands_for_files(CLI::App& app, cli::Chosen& chosen) {
  add_commands_for_files(app, chosen);
  for (const char* name : {"ceremony", "dev", "proof", "circuit", "usage", "webhook", "top",
                           "doctor", "receipt", "operator", "cluster", "worker", "keys", "projects",
                           "storage", "certs", "bench", "completion"}) {
    add_missing_command(app, chosen, name);
  }
  app.footer(
      "`zkp COMMAND --help` explains a command. The commands for networks and ceremonies need the "
      "program zkp for "
      "Linux.");
}

}  // namespace

int run_commands_for_files(int argc, char** argv, const char* out_of_memory) {
  const base::Error no_memory{base::ErrorCode::resource_exhausted, out_of_memory};
  try {
    return cli::run_command(argc, argv, add_only_commands_for_files);
  } catch (const std::bad_alloc&) {
    return cli::report_error("zkp", no_memory);
  } catch (const std::length_error&) {
    return cli::report_error("zkp", no_memory);
  } catch (const std::system_error& error) {  // fmt throws this if it cannot print.
    return cli::report_error("zkp", {base::ErrorCode::unavailable, error.what()});
  }
}

}  // namespace zkp::apps
