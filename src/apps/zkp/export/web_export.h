#pragma once

#include "apps/zkp/shared/files.h"

namespace zkp::apps {

// Implements `zkp export --for web`. `paths` are a key and perhaps its witness program, or the name of
// a project's circuit.
base::Status export_for_web(const std::vector<std::string>& paths,
                            const std::filesystem::path& folder, const std::string& base_url,
                            const cli::Environment& environment);

}  // namespace zkp::apps
