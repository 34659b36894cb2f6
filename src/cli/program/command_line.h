#pragma once

#include <memory>
#include <span>
#include <string>
#include <vector>

#include <CLI/CLI.hpp>

// What the words of a command line mean. CLI11 knows this only for complete and correct ones.
namespace zkp::apps {

inline constexpr int kWrongCommandLine = 2;  // an exit status

// "-1" and "-" are values.
bool is_option(const std::string& word);

// Where some words lead in the tree of commands.
struct Place {
  const CLI::App* command;              // the innermost command
  const CLI::Option* option = nullptr;  // the last word, if this option needs a value
  std::size_t arguments = 0;            // how many arguments without a name `command` has got
  std::string unknown = {};  // the first word that is neither a command nor an option here
};
Place find_place(const CLI::App& program, std::span<const std::string> words);

// "zkp proof submit"
std::string command_name(const CLI::App& command);

// These return the subcommands and the options that are not hidden.
std::vector<const CLI::App*> commands_of(const CLI::App& command);
std::vector<const CLI::Option*> options_of(const CLI::App& command);

// Lays out --help.
std::shared_ptr<CLI::Formatter> help_format();

// Prints the help, the version, or what is wrong with the command line. Returns the exit status: 0, or 2 for
// a command line that is wrong.
int end_parsing(const CLI::App& program, int argc, char** argv, const CLI::ParseError& error);

}  // namespace zkp::apps
