#pragma once

#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <CLI/CLI.hpp>

// Completes command lines. A shell calls `zkp __complete WORDS` and gets what this program has
// declared, so the shell scripts (apps/zkp/completion_command.cpp) name no command and no option.
namespace zkp::cli {

inline constexpr std::string_view kCompleteCommand = "__complete";

struct Candidate {
  std::string text;
  std::string description = {};
};

// This callback finds names that the program does not declare itself. `type` is the type name of an
// option or argument, such as CIRCUIT, and `words` is the command line before it.
using NamesOf =
    std::function<std::vector<Candidate>(const std::string& type, std::vector<std::string> words)>;

// Returns the completions of the last word. There are none if that word is the name of a file.
std::vector<Candidate> complete(const CLI::App& program, std::vector<std::string> words,
                                const NamesOf& names_of);

// Returns a line for each candidate, with its description after a tab.
std::string completion_text(const std::vector<Candidate>& candidates);

}  // namespace zkp::cli
