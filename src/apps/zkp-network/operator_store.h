#pragma once

#include <memory>
#include <string>

#include "cli/command/command.h"
#include "cli/program/data_folder.h"
#include "network/store/store.h"

// For the commands that work directly on the database. Whoever can write to it needs no API key.
namespace zkp::apps {

struct StoreOptions {
  std::string database;
  bool allows_unverified_database = false, insecure = false;
  std::string data_dir = default_data_dir();
};
void declare_store(CLI::App& command, StoreOptions& options);
base::Result<std::unique_ptr<network::store::Store>> open_store(const StoreOptions& options,
                                                                const Environment& environment);

// The user of this process, for the audit log.
network::store::Author author();

}  // namespace zkp::apps
