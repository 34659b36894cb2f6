#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "cli/output/voice.h"

// What changes if the program is started under the name `snarkjs`.
namespace zkp::apps {

// The version of snarkjs whose commands and output zkp has.
inline constexpr const char* kSnarkjsVersion = "0.7.6";
inline constexpr int kWrongSnarkjsCommandLine = 99;  // an exit status
inline constexpr int kNeedsSnarkjs = 98;             // an exit status

// Whether the program is a link or a copy of that name, or is run by the npm package's command `snarkjs`.
bool is_named_snarkjs(const char* argv0);

// For a command with these words. Standard output is left to the command if it has data to put there.
SnarkjsStreams snarkjs_streams_for(const std::vector<std::string>& words);

// The npm package's command passes files of other curves on to the real snarkjs. Returns the exit status
// that tells it to, if it has started this program and the error is of that kind.
std::optional<int> leave_to_snarkjs(const base::Error& error);

}  // namespace zkp::apps
