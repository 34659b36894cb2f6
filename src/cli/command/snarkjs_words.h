#pragma once

#include <string>
#include <vector>

// Translates the command lines of snarkjs 0.7 into those that CLI11 parses. In snarkjs, commands
// have aliases and any case, and options stand anywhere, with any number of dashes.
namespace zkp::apps {

struct Translation {
  std::vector<std::string> words;
  std::vector<std::string> ignored = {};  // options without effect; their values are left out
  bool is_of_snarkjs = false;             // the words are one of its commands
};

// `words` are those after the program's name. They stay as they are unless they are a command of
// snarkjs. Under that program's name, `zkey verify` accepts the first key of a ceremony.
Translation translate_snarkjs(const std::vector<std::string>& words, bool is_named_snarkjs = false);

}  // namespace zkp::apps
