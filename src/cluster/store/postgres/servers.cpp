#include "cluster/store/postgres/servers.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <memory>
#include <sstream>
#include <string_view>

#include <fmt/format.h>
#include <libpq-fe.h>

#include "base/crypto/trusted_cas.h"

namespace zkp::cluster::store {
namespace {

template <auto function>
struct FreeWith {
  template <class T>
  void operator()(T* object) const {
    function(object);
  }
};

// libpq's lists can have empty elements: "a,,b".
std::vector<std::string> elements_of(const std::string& list) {
  std::vector<std::string> elements;
  std::istringstream rest(list + ",");
  for (std::string element; std::getline(rest, element, ',');) elements.push_back(element);
  return elements;
}

base::Error malformed(std::string_view what) {
  return {
      base::ErrorCode::invalid_argument,
      fmt::format("database: {}. Want postgresql://USER:PASSWORD@HOST/DATABASE, with %25, %40 and "
                  "%2F for %, @ and / in the password, or host=HOST password='PASSWORD' ...",
                  what)};
}

// Converts and frees the list. Empty values are left out.
PostgresSettings settings_in(PQconninfoOption* list) {
  const std::unique_ptr<PQconninfoOption, FreeWith<PQconninfoFree>> owner(list);
  PostgresSettings settings;
  for (const auto* option = list; option != nullptr && option->keyword != nullptr; ++option) {
    if (option->val != nullptr && *option->val != '\0') settings[option->keyword] = option->val;
  }
  return settings;
}

// Returns the settings that the string itself contains. libpq's errors are not passed on, because
// they would quote the string.
base::Result<PostgresSettings> written_in(const std::string& connection) {
  // A string without these characters is only the name of a database.
  if (connection.find_first_of("=:@") == std::string::npos) return PostgresSettings();
  PQconninfoOption* const parsed = PQconninfoParse(connection.c_str(), nullptr);
  if (parsed == nullptr) {
    return malformed("the connection string is malformed, or has an unknown keyword");
  }
  PostgresSettings written = settings_in(parsed);
  if (connection.starts_with("postgres")) {
    // An @ or / ends the password early, and libpq takes the rest for the host or database.
    const std::size_t end = connection.find_first_of("@/", connection.find("//") + 2);
    if (end != std::string::npos && connection.find('@', end + 1) < connection.find('?', end)) {
      return malformed("the URL has an @ after the password");
    }
  }
  return written;
}

// Returns the settings after libpq has added the environment, the service file and the defaults.
base::Result<PostgresSettings> effective_in(const std::string& connection) {
  // The second setting is invalid. So libpq checks the others, and then fails before it connects.
  const std::array<const char*, 3> keywords{"dbname", "target_session_attrs", nullptr};
  const std::array<const char*, 3> values{connection.c_str(), "none", nullptr};
  const std::unique_ptr<PGconn, FreeWith<PQfinish>> reader(
      PQconnectStartParams(keywords.data(), values.data(), 1));
  const std::string_view problem = PQerrorMessage(reader.get());
  if (!problem.contains("target_session_attrs")) {
    // The message is cut off before the value.
    return malformed(problem.substr(0, problem.find_first_of(":\"\n")));
  }
  return settings_in(PQconninfo(reader.get()));
}

// libpq knows sslrootcert=system only from version 16 on.
base::Result<PostgresSettings> for_system_cas(const PostgresSettings& written,
                                              const std::string& mode) {
  const bool is_chosen = written.contains("sslmode") || std::getenv("PGSSLMODE") != nullptr;
  if (is_chosen && mode != "verify-full") {
    return base::Error{base::ErrorCode::invalid_argument,
                       "database: sslrootcert=system needs sslmode=verify-full, got " + mode};
  }
  return PostgresSettings{{"sslmode", "verify-full"}, {"sslrootcert", base::trusted_cas().file}};
}

}  // namespace

base::Result<PostgresServers> servers_of(const std::string& connection) {
  ZKP_TRY(const PostgresSettings written, written_in(connection));
  ZKP_TRY(PostgresSettings all, effective_in(connection));
  if (all["port"].find_first_not_of("0123456789, ") != std::string::npos) {
    return malformed("the port is no number");
  }
  PostgresServers servers{.hosts = {}, .ssl_mode = all["sslmode"], .each = {}};
  PostgresSettings overrides;
  if (all["sslrootcert"] == "system") {
    ZKP_TRY(overrides, for_system_cas(written, servers.ssl_mode));
    servers.ssl_mode = overrides["sslmode"];
  }
  auto hosts = elements_of(all["host"]), addresses = elements_of(all["hostaddr"]);
  auto ports = elements_of(all["port"]);
  const auto has_gap = [](const auto& list) {
    return list.size() > 1 && std::ranges::count(list, "") > 0;
  };
  const std::size_t count = std::max(hosts.size(), addresses.size());
  // An empty setting overrides nothing, so a list with an empty host is not split; libpq chooses.
  const bool splits = count > 1 && !has_gap(hosts) && !has_gap(addresses);
  hosts.resize(count);
  addresses.resize(count);
  ports.resize(count, std::string(ports.front()));
  for (std::size_t i = 0; i < count; ++i) {
    const std::string& host = addresses[i].empty() ? hosts[i] : addresses[i];
    const bool is_socket = host.empty() || host[0] == '/' || host[0] == '@';
    if (!is_socket) servers.hosts.push_back(host);
    if (!splits) continue;
    servers.each.emplace_back(overrides).insert({{"host", hosts[i]},
                                                 {"hostaddr", addresses[i]},
                                                 {"port", ports[i].empty() ? "5432" : ports[i]},
                                                 {"target_session_attrs", "any"}});
  }
  if (!splits) servers.each.push_back(overrides);
  return servers;
}

}  // namespace zkp::cluster::store
