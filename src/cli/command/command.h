#pragma once

#include <functional>
#include <stop_token>
#include <string>

#include <CLI/CLI.hpp>

#include "base/random.h"
#include "base/result.h"
#include "cli/command/completion.h"
#include "prover/backend/kernels.h"

// What the programs zkp and zkp-network share: both carry out commands of `zkp`.
namespace zkp::apps {

// Passed to each command.
struct Environment {
  const prover::backend::Kernels& kernels;
  base::Random& random;
  std::stop_token stop;  // requested by SIGINT and SIGTERM
};

// The code of a command. run_command() prints an error to standard error and exits with status 1.
using Run = std::function<base::Status(const Environment&)>;

// The command that was selected on the command line.
struct Chosen {
  Run run;
  // Set by a command whose exit status depends on the kind of its error.
  std::function<int(const base::Error&)> status_of = {};
};

// Adds a command that only has subcommands.
CLI::App* add_command_group(CLI::App& parent, const std::string& name,
                            const std::string& description);

// Adds a subcommand. `declare` adds its options to an Options object, and `action`
// runs with the parsed values, unless a subcommand of this one was selected.
template <class Options, class Declare, class Action>
void add_command(CLI::App& parent, Chosen& chosen, const std::string& name,
                 const std::string& description, Declare declare, Action action) {
  CLI::App* command = parent.add_subcommand(name, description)->group("Commands");
  auto options = std::make_shared<Options>();
  declare(*command, *options);
  command->callback([options, action, command, &chosen] {
    if (!command->get_subcommands().empty()) return;
    chosen.run = [options, action](const Environment& environment) {
      return action(*options, environment);
    };
  });
}

// Gives a command and all commands below it the option --json: see cli/output/report.h.
void add_report_option(CLI::App& command);

// Adds an argument that may be missing or empty. `path` then keeps its value.
void add_file_argument(CLI::App& command, const std::string& name, std::string& path,
                       const std::string& description);

// For CLI::Option::check(). An empty part of a URL's path would lead to another operation.
std::string refuse_empty(const std::string& argument);

// Writes "warning: POINTER: DETAIL" to standard error, or an entry of snarkjs' log: see voice.h.
void warn(const base::ErrorDetail& warning, base::Reason reason = base::Reason::none);

// The main() of both programs: `declare` adds the commands, and the one that `argv` selects runs.
// Returns the exit status: 0, 1 after an error, or 2 for an invalid command line.
// `names_of` is for the completion of command lines.
int run_command(int argc, char** argv, const std::function<void(CLI::App&, Chosen&)>& declare,
                const NamesOf& names_of = {});

}  // namespace zkp::apps
