#include "cli/command/snarkjs_name.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "base/os/file_calls.h"
#include "cli/program/program.h"

namespace zkp::cli {
namespace {

// The npm package's command sets this variable, to "fallback" if the real snarkjs is installed too.
const char* npm_command_setting() { return std::getenv("ZKP_SNARKJS_COMMAND"); }

bool leads_to_standard_output(const std::string& path) {
  const auto file = base::status_of(path), output = base::status_of(base::kStandardOutput);
  return file && output && file->is_same_file(*output);
}

bool puts_data_on_standard_output(const std::string& word) {
  return word == "-" || word == "/dev/stdout" || word.ends_with("/fd/1") ||
         word == "soliditycalldata" || leads_to_standard_output(word);
}

}  // namespace

bool is_named_snarkjs(const char* argv0) {
  const std::filesystem::path name =
      std::filesystem::path(argv0 == nullptr ? "" : argv0).filename();
  return npm_command_setting() != nullptr || name == "snarkjs" || name == "snarkjs.exe";
}

SnarkjsStreams snarkjs_streams_for(const std::vector<std::string>& words) {
  const bool is_taken = std::ranges::any_of(words, puts_data_on_standard_output);
  const bool is_calldata = std::ranges::count(words, "soliditycalldata") > 0;
  return {.warnings = is_taken ? stderr : stdout,
          .error = is_taken && !is_calldata ? stderr : stdout};
}

std::optional<int> leave_to_snarkjs(std::string_view group, const base::Error& error) {
  const char* const setting = npm_command_setting();
  if (setting == nullptr || error.reason != base::Reason::unsupported_curve) return std::nullopt;
  if (group != "wtns" && group != "r1cs") return std::nullopt;
  if (std::string_view(setting) != "fallback") report_error("zkp", error);
  return kNeedsSnarkjs;
}

}  // namespace zkp::cli
