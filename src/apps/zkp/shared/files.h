#pragma once

#include <initializer_list>
#include <optional>
#include <string>

#include "cli/command/command.h"
#include "cli/output/progress_line.h"
#include "cli/output/report.h"
#include "cli/output/voice.h"
#include "cli/output_files/output_files.h"
#include "files/about_file.h"
#include "files/user_file.h"
#include "prover/job.h"

// Helpers for commands that read and write files.
namespace zkp::apps {

using files::about_file;
using files::Kind;
using files::UserFile;

// Returns a job that shows its progress on this line, and stops at a signal.
prover::Job watched_job(const cli::Environment& environment, cli::ProgressLine& progress);

// Replaces the last extension, as snarkjs does to name an output after its input.
std::string with_extension(const std::string& path, std::string_view extension);

// Puts `path` before the message if the result is an error.
template <class T>
base::Result<T> about_file(const std::string& path, base::Result<T> result) {
  if (result.ok()) return result;
  return files::about_file(path, std::move(result).error());
}

struct SubjectPath {
  base::Subject subject;
  const std::string& path;
};

// Puts the path of the input that an error is about before its message.
template <class T>
base::Result<T> about_inputs(std::initializer_list<SubjectPath> inputs, base::Result<T> result) {
  for (const auto& [subject, path] : inputs) {
    if (!result.ok() && result.error().subject == subject) return about_file(path, result.error());
  }
  return result;
}

// Saves the only file of `out` with write(append), and returns the result of that call.
template <class Write, class Result = std::invoke_result_t<Write, base::Append>>
Result save_with(cli::OutputFiles& out, const Write& write) {
  std::optional<Result> result;
  ZKP_CHECK(out.save_pieces([&](std::size_t, const base::Append& append) {
    return result.emplace(write(append)).ok() ? base::Status() : result->error();
  }));
  return *std::move(result);
}

// Returns a function that calls `append` until a stop is requested, and then fails with cancelled.
base::Append until_stopped(const base::Append& append, const std::stop_token& stop);

// Works like save_with(), but stops at a signal. An error about an input names its file.
template <class Write>
auto save_streamed(cli::OutputFiles& out, std::initializer_list<SubjectPath> inputs,
                   const cli::Environment& environment, const Write& write) {
  return about_inputs(inputs, save_with(out, [&](const base::Append& append) {
                        return write(until_stopped(append, environment.stop));
                      }));
}

}  // namespace zkp::apps
