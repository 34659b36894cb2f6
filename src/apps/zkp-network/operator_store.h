#pragma once

#include <memory>
#include <string>

#include "cli/command/command.h"
#include "cli/program/machine.h"
#include "cluster/store/store.h"

// Opens the store for commands that work directly on the database, and therefore need no API key.
namespace zkp::apps {

struct StoreOptions {
  std::string database;
  bool allows_unverified_database = false, insecure = false;
  std::string data_dir = cli::default_data_dir();
};
void declare_store(CLI::App& command, StoreOptions& options);
base::Result<std::unique_ptr<cluster::store::Store>> open_store(
    const StoreOptions& options, const cli::Environment& environment);

// Returns the user of this process, whom the audit log records as the author of a change.
cluster::store::Author author();

}  // namespace zkp::apps
