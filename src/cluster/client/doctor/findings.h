#pragma once

#include <string>
#include <vector>

#include "cli/output/answer.h"

namespace zkp::cluster::client {

// Holds the result of one check of `zkp doctor`.
struct Diagnosis {
  enum class Level { ok, skipped, warning, error };

  std::string check;  // The name of the check, in one or two words.
  Level level = Level::ok;
  std::string message;      // A description of what was found.
  std::string advice = {};  // The way to fix the problem.
};
using Findings = std::vector<Diagnosis>;

// Returns {"healthy": true if no errors, "checks": [{"check", "level", "message", "advice"}]}.
cli::Json findings_json(const Findings& findings);
std::string describe_findings(const cli::Json& answer, std::size_t width);

}  // namespace zkp::cluster::client
