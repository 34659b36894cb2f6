#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "cli/output/voice.h"

// Adapts the program's behaviour when it is started under the name `snarkjs`.
namespace zkp::apps {

// zkp imitates the commands and the output of this version of snarkjs.
inline constexpr const char* kSnarkjsVersion = "0.7.6";
inline constexpr int kWrongSnarkjsCommandLine = 99;  // This is an exit status.
inline constexpr int kNeedsSnarkjs = 98;             // This is an exit status.

// Returns whether the program has that file name, or was started by the npm package's `snarkjs`.
bool is_named_snarkjs(const char* argv0);

// Chooses the streams for this command. Standard output stays free if the command writes data
// there.
SnarkjsStreams snarkjs_streams_for(const std::vector<std::string>& words);

// The npm package's command passes files of other curves on to the real snarkjs. Returns the exit
// status that asks for this, if that command started the program and the error is of that kind.
std::optional<int> leave_to_snarkjs(const base::Error& error);

}  // namespace zkp::apps
