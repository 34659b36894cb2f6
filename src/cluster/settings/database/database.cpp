#include "cluster/settings/database/database.h"

#include <algorithm>
#include <chrono>

#include <fmt/format.h>

#include "base/log/log.h"
#include "base/pause.h"
#include "base/text/host.h"
#include "cli/program/program.h"
#include "cluster/store/postgres/postgres_store.h"
#include "cluster/store/postgres/servers.h"

namespace zkp::cluster::settings {
namespace {

constexpr std::chrono::seconds kRetryDelay{1};

}  // namespace

std::string trim_connection(std::string connection) {
  constexpr std::string_view kByteOrderMark = "\xef\xbb\xbf";
  if (connection.starts_with(kByteOrderMark)) connection.erase(0, kByteOrderMark.size());
  connection.erase(connection.find_last_not_of("\r\n") + 1);
  return connection;
}

void add_database_setting(CLI::App& app, std::string& connection) {
  cli::add_setting(
      app, "database", connection,
      "PostgreSQL connection, as a URI or libpq string: postgresql://zkp_user@HOST/zkp_network. "
      "Put the password into PGPASSFILE or this setting's environment variable, because other "
      "users can see command lines")
      ->transform(trim_connection)
      ->required();
}

void add_unverified_database_switch(CLI::App& app, bool& allows_unverified) {
  cli::add_switch(
      app, "database-allow-unverified", allows_unverified,
      "Connect to PostgreSQL on another machine without sslmode=verify-full. Whoever is on "
      "the way can then pose as the database, and make API keys");
}

base::Status check_database(const std::string& connection, bool allows_unverified) {
  ZKP_TRY(const auto servers, store::servers_of(connection));
  const auto remote = std::ranges::find_if(servers.hosts, [](const std::string& host) {
    return !base::is_loopback_host(host.contains(':') ? "[" + host + "]" : host);
  });
  if (remote == servers.hosts.end() || servers.ssl_mode == "verify-full") return {};
  if (allows_unverified) {
    base::log_warning("The name of the database's server {} is not verified: sslmode={}", *remote,
                      servers.ssl_mode);
    return {};
  }
  return base::Error{
      base::ErrorCode::invalid_argument,
      fmt::format(
          "--database: {} is another machine. Want sslmode=verify-full and sslrootcert=FILE "
          "with the CA of its certificate (or sslrootcert=system), got sslmode={}. If the "
          "certificate has another name, use host=NAME hostaddr=ADDRESS. If something else "
          "protects this connection, use --database-allow-unverified",
          *remote, servers.ssl_mode)};
}

base::Status wait_for_database(const std::stop_token& stop,
                               const std::function<base::Status()>& step) {
  std::string last_problem;
  while (true) {
    base::Status done = step();
    if (done.ok() || done.error().code != base::ErrorCode::unavailable) return done;
    if (std::exchange(last_problem, done.error().message) != done.error().message) {
      base::log_warning("PostgreSQL is unreachable or not ready, retrying every second: {}",
                        done.error().message);
    }
    if (!base::pause(kRetryDelay, stop)) {
      return base::Error{base::ErrorCode::cancelled, "stopped while waiting for PostgreSQL"};
    }
  }
}

base::Result<std::unique_ptr<store::Store>> open_database(const std::string& connection,
                                                          const std::stop_token& stop) {
  return from_database(stop,
                       [&] { return store::open_postgres_store({.connection = connection}); });
}

}  // namespace zkp::cluster::settings
