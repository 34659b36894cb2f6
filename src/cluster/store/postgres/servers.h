#pragma once

#include <map>
#include <string>
#include <vector>

#include "base/result.h"

// Parses a libpq connection string into the servers that it names.
namespace zkp::cluster::store {

// Keywords of libpq with values, which replace the values in a connection string.
using PostgresSettings = std::map<std::string, std::string>;

// The servers to which a connection string leads. libpq also reads the variables PG... and its
// service file.
struct PostgresServers {
  // The names or IP addresses of the hosts, without Unix sockets.
  std::vector<std::string> hosts;
  // The sslmode of libpq, such as "prefer".
  std::string ssl_mode;
  // For each server, the settings that select it. The list is never empty.
  std::vector<PostgresSettings> each;
};

// Parses the string without connecting or resolving names. Fails with invalid_argument if no
// connection could ever succeed. The message contains no part of the password, even if the password
// is not quoted correctly.
base::Result<PostgresServers> servers_of(const std::string& connection);

}  // namespace zkp::cluster::store
