#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include <CLI/CLI.hpp>

// Interprets the words of a command line, even an incomplete or wrong one, which CLI11 cannot do.
namespace zkp::cli {

inline constexpr int kWrongCommandLine = 2;  // The exit status for wrong usage.

// Returns whether the word is an option. "-1" and "-" are values, not options.
bool is_option(const std::string& word);

// Says where a sequence of words leads in the tree of commands.
struct Place {
  const CLI::App* command;  // The innermost command.
  // The last word, if it is an option that needs a value.
  const CLI::Option* option = nullptr;
  const CLI::Option* list = nullptr;  // An earlier option that can take further values.
  std::size_t arguments = 0;          // `command` has received this many positional arguments.
  std::string unknown = {};           // The first word that `command` does not accept.
};
Place find_place(const CLI::App& program, std::span<const std::string> words);

// Returns an error for end_parsing() if a word is JSON where no text belongs. Other errors would
// repeat that word, or a later one into which the shell has split the same inputs.
std::optional<CLI::ParseError> find_inline_json(const CLI::App& program,
                                                std::span<const std::string> words);

// Makes 030 mean thirty in all options that are declared so far. CLI11 would take it for octal.
void read_numbers_as_decimal(CLI::App& command);

// Returns the full name, such as "zkp proof submit".
std::string command_name(const CLI::App& command);

// These return the subcommands and the options that are not hidden.
std::vector<const CLI::App*> commands_of(const CLI::App& command);
std::vector<const CLI::Option*> options_of(const CLI::App& command);

// Lays out --help.
std::shared_ptr<CLI::Formatter> help_format();

// Prints the help, the version or the error. Returns the exit status, which is 2 after an error.
int end_parsing(const CLI::App& program, int argc, char** argv, const CLI::ParseError& error);

}  // namespace zkp::cli
