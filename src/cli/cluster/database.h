#pragma once

#include <memory>
#include <stop_token>
#include <string>

#include <CLI/CLI.hpp>

#include "network/store/artifact_store.h"
#include "network/store/store.h"

// The cluster's database.
namespace zkp::apps {

void add_database_setting(CLI::App& app, std::string& connection);

// invalid_argument if the connection could be read or changed on its way: there is a host other than
// this machine, and libpq would not check its certificate and name. `insecure` allows that.
base::Status check_database(const std::string& connection, bool insecure);

// Opens the database, and retries every second while it is unreachable. Returns other errors
// immediately, and `cancelled` after a stop request.
base::Result<std::unique_ptr<network::store::Store>> open_database(const std::string& connection,
                                                                   std::stop_token stop);

}  // namespace zkp::apps
