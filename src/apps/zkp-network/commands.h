#pragma once

#include "cli/command/command.h"

namespace zkp::apps {

// Each function adds a group of commands. The one that the user selects stores itself in `chosen`.
void add_dev_command(CLI::App& app, cli::Chosen& chosen);
void add_cluster_commands(CLI::App& app, cli::Chosen& chosen);
void add_keys_commands(CLI::App& app, cli::Chosen& chosen);
void add_projects_commands(CLI::App& app, cli::Chosen& chosen);
void add_storage_commands(CLI::App& app, cli::Chosen& chosen);

// REQUIRES: add_cluster_commands() has added the groups of these commands.
void add_built_in_key_commands(CLI::App& app, cli::Chosen& chosen);

// The id of the worker of `zkp dev`, and the name of its folder.
inline constexpr const char* kDevWorkerId = "worker-1";

}  // namespace zkp::apps
