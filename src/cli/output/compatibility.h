#pragma once

#include <functional>
#include <string>

#include <CLI/CLI.hpp>

namespace zkp::apps {

// Declares --compatibility and ZKP_COMPATIBILITY, which choose between releases 1 and 2 where they
// conflict (docs/guides/upgrade.md). Calls `as_release_1` for 1. The help shows `effect`.
void add_compatibility_setting(CLI::App& app, const std::string& effect,
                               std::function<void()> as_release_1);

}  // namespace zkp::apps
