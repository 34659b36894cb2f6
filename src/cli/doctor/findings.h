#pragma once

#include <string>
#include <vector>

#include "cli/output/answer.h"

namespace zkp::apps {

// The result of one check of `zkp doctor`.
struct Finding {
  enum class Level { ok, skipped, warning, error };

  std::string check;  // what was checked, in one or two words
  Level level = Level::ok;
  std::string message;      // what was found
  std::string advice = {};  // how to repair it
};
using Findings = std::vector<Finding>;

// {"healthy": true, "checks": [{"check", "level", "message", "advice"}]}. Healthy: without errors.
Json findings_json(const Findings& findings);
std::string describe_findings(const Json& answer, std::size_t width);

}  // namespace zkp::apps
