#include "apps/zkp-network/operator_store.h"

#include <pwd.h>
#include <unistd.h>

#include <fmt/format.h>

#include "cli/program/program.h"
#include "cluster/settings/database/database.h"
#include "cluster/store/sqlite/sqlite_store.h"

namespace zkp::apps {

void declare_store(CLI::App& command, StoreOptions& options) {
  cli::add_setting(
      command, "database", options.database,
      "PostgreSQL connection of a cluster. Put a password into PGPASSFILE or this setting's "
      "environment variable, because other users can see command lines")
      ->transform(cluster::settings::trim_connection);
  cluster::settings::add_unverified_database_switch(command, options.allows_unverified_database);
  cli::add_insecure_switch(command, options.insecure);
  cli::add_setting(command, "data-dir", options.data_dir,
                   "Without --database: the folder of `zkp dev`");
}

base::Result<std::unique_ptr<cluster::store::Store>> open_store(
    const StoreOptions& options, const cli::Environment& environment) {
  ZKP_CHECK(cli::start_logging({}, "zkp"));
  if (!options.database.empty()) {
    ZKP_CHECK(cluster::settings::check_database(
        options.database, options.allows_unverified_database || options.insecure));
    return cluster::settings::open_database(options.database, environment.stop);
  }
  auto store = cluster::store::open_sqlite_store(options.data_dir);
  if (store.ok() || store.error().code != base::ErrorCode::unavailable) return store;
  return cluster::store::open_sqlite_store_without_lock(
      options.data_dir);  // A running `zkp dev` holds the lock.
}

cluster::store::Author author() {
  const passwd* const user = getpwuid(geteuid());
  return {fmt::format("operator {}", user != nullptr ? user->pw_name : std::to_string(geteuid()))};
}

}  // namespace zkp::apps
