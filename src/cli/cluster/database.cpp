#include "cli/cluster/database.h"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>

#include <fmt/format.h>

#include "base/log/log.h"
#include "cli/program/program.h"
#include "network/store/postgres/postgres_store.h"
#include "network/store/postgres/servers.h"

namespace zkp::apps {
namespace {

constexpr std::chrono::seconds kRetryDelay{1};

}  // namespace

void add_database_setting(CLI::App& app, std::string& connection) {
  add_setting(
      app, "database", connection,
      "PostgreSQL connection, as a URI or libpq string: postgresql://zkp_user@HOST/zkp_network. "
      "Put the password into PGPASSFILE or this setting's environment variable, because other "
      "users can see command lines")
      ->required();
}

base::Status check_database(const std::string& connection, bool insecure) {
  ZKP_TRY(const auto servers, network::store::servers_of(connection));
  const auto remote = std::ranges::find_if(servers.hosts, [](const std::string& host) {
    return !is_loopback(host.find(':') == std::string::npos ? host + ":0" : "[" + host + "]:0");
  });
  if (insecure || remote == servers.hosts.end() || servers.ssl_mode == "verify-full") return {};
  return base::Error{
      base::ErrorCode::invalid_argument,
      fmt::format(
          "--database: {} is another machine. Want sslmode=verify-full and sslrootcert=FILE "
          "with the CA of its certificate (or sslrootcert=system), got sslmode={}. Use --insecure "
          "if nobody else "
          "can reach this network",
          *remote, servers.ssl_mode)};
}

base::Result<std::unique_ptr<network::store::Store>> open_database(const std::string& connection,
                                                                   std::stop_token stop) {
  std::mutex mutex;
  std::condition_variable_any changed;
  std::string last_problem;
  while (true) {
    auto store = network::store::open_postgres_store({.connection = connection});
    if (store.ok() || store.error().code != base::ErrorCode::unavailable) return store;
    if (std::exchange(last_problem, store.error().message) != store.error().message) {
      base::log_warning("PostgreSQL is unreachable or not ready, retrying every second: {}",
                        store.error().message);
    }
    std::unique_lock lock(mutex);
    changed.wait_for(lock, stop, kRetryDelay, [] { return false; });
    if (stop.stop_requested()) {
      return base::Error{base::ErrorCode::cancelled, "stopped while waiting for PostgreSQL"};
    }
  }
}

}  // namespace zkp::apps
