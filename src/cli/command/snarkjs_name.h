#pragma once

#include <string>
#include <vector>

#include "cli/output/voice.h"

// What changes if the program is started under the name `snarkjs`.
namespace zkp::apps {

// The version of snarkjs whose commands and output zkp has.
inline constexpr const char* kSnarkjsVersion = "0.7.6";
inline constexpr int kWrongSnarkjsCommandLine = 99;  // an exit status

// Whether the program is a link or a copy of that name, or is run by the npm package's command `snarkjs`.
bool is_named_snarkjs(const char* argv0);

// For a command with these words. Standard output is left to the command if it has data to put there.
SnarkjsStreams snarkjs_streams_for(const std::vector<std::string>& words);

}  // namespace zkp::apps
