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
inline constexpr int kWrongSnarkjsCommandLine = 99;  // The exit status for wrong usage.
inline constexpr int kNeedsSnarkjs = 98;             // The exit status that asks for snarkjs.

// Returns whether the program has that file name, or was started by the npm package's `snarkjs`.
bool is_named_snarkjs(const char* argv0);

// Chooses the command's streams. Standard output stays free if the command writes data there.
SnarkjsStreams snarkjs_streams_for(const std::vector<std::string>& words);

// Returns the exit status that makes the npm package's command run the real snarkjs, if that
// command started the program and the error is about a file of another curve.
std::optional<int> leave_to_snarkjs(const base::Error& error);

}  // namespace zkp::apps
