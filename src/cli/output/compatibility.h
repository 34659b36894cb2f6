#pragma once

#include <functional>
#include <string>

#include <CLI/CLI.hpp>

namespace zkp::apps {

// Declares --compatibility and ZKP_COMPATIBILITY: the release to follow where releases 1 and 2
// conflict (docs/guides/upgrade.md). Calls `as_release_1` if it is 1; `effect` is for the help.
void add_compatibility_setting(CLI::App& app, const std::string& effect,
                               std::function<void()> as_release_1);

}  // namespace zkp::apps
