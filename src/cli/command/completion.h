#pragma once

#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <CLI/CLI.hpp>

// Completion of command lines. Shells call `zkp __complete WORDS`, and get what this program declares. So
// the scripts for shells (apps/zkp/completion_command.cpp) name no command and no option.
namespace zkp::apps {

inline constexpr std::string_view kCompleteCommand = "__complete";

struct Candidate {
  std::string text;
  std::string description = {};
};

// Finds names that the program does not know itself. `type` is the type name of an option or argument,
// such as CIRCUIT, and `words` is the command line before it.
using NamesOf =
    std::function<std::vector<Candidate>(const std::string& type, std::vector<std::string> words)>;

// What the last word can become. Empty if that is the name of a file.
std::vector<Candidate> complete(const CLI::App& program, std::vector<std::string> words,
                                const NamesOf& names_of);

// One candidate a line, with its description after a tab.
std::string completion_text(const std::vector<Candidate>& candidates);

}  // namespace zkp::apps
