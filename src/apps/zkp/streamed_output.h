#pragma once

#include <functional>
#include <initializer_list>
#include <string>
#include <string_view>

#include "apps/zkp/files.h"
#include "cli/command/command.h"
#include "prover/job/job.h"

// For commands that read some files while they write another.
namespace zkp::apps {

// A job that shows its progress on this line, and stops at a signal.
prover::Job watched_job(const Environment& environment, ProgressLine& progress);

struct NamedInput {
  base::Subject subject;
  const std::string& path;
};

// Puts the path of the input that an error is about before its message.
base::Error about_inputs(std::initializer_list<NamedInput> inputs, const base::Error& error);

// Saves the only file of `out`. The next piece after a signal is refused. Errors about an input name
// its file.
base::Status save_streamed(OutputFiles& out, std::initializer_list<NamedInput> inputs,
                           const Environment& environment,
                           const std::function<base::Status(const base::Append&)>& write);

// snarkjs' name for an output: the last extension of the input is replaced.
std::string with_extension(const std::string& path, std::string_view extension);

}  // namespace zkp::apps
