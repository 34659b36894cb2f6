#pragma once

#include <string>
#include <vector>

// Translates the command lines of snarkjs 0.7 into those that CLI11 parses. In snarkjs, commands
// have aliases and any case, and options stand anywhere, with any number of dashes.
namespace zkp::apps {

struct Translation {
  std::vector<std::string> words;
  std::vector<std::string> ignored = {};  // options without effect; their values are left out
};

// `words` are those after the program's name. They stay as they are unless they are a command of
// snarkjs.
Translation translate_snarkjs(const std::vector<std::string>& words);

}  // namespace zkp::apps
