#pragma once

#include <functional>
#include <initializer_list>
#include <string>
#include <string_view>

#include "apps/zkp/files.h"
#include "cli/command/command.h"
#include "prover/job/job.h"

// Support for commands that read some files while they write another.
namespace zkp::apps {

// Returns a job that shows its progress on this line, and stops at a signal.
prover::Job watched_job(const Environment& environment, ProgressLine& progress);

struct NamedInput {
  base::Subject subject;
  const std::string& path;
};

// Puts the path of the input that an error is about before its message.
base::Error about_inputs(std::initializer_list<NamedInput> inputs, const base::Error& error);

// Saves the only file of `out`, and stops at a signal. An error about an input names its file.
base::Status save_streamed(OutputFiles& out, std::initializer_list<NamedInput> inputs,
                           const Environment& environment,
                           const std::function<base::Status(const base::Append&)>& write);

// Replaces the last extension, as snarkjs does to name an output after its input.
std::string with_extension(const std::string& path, std::string_view extension);

}  // namespace zkp::apps
