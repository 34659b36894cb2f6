#pragma once

#include <map>
#include <string>
#include <vector>

#include "base/result.h"

namespace zkp::network::store {

// Keywords of libpq with values, which replace those of a connection string.
using PostgresSettings = std::map<std::string, std::string>;

// To which servers a connection string leads. libpq also reads the variables PG... and its service
// file.
struct PostgresServers {
  std::vector<std::string> hosts;      // names or IP addresses; without sockets
  std::string ssl_mode;                // of libpq, such as "prefer"
  std::vector<PostgresSettings> each;  // how to reach one server; never empty
};

// Neither connects nor resolves names. invalid_argument if no connection could ever succeed. The message
// has no part of the password, even if that is not quoted correctly.
base::Result<PostgresServers> servers_of(const std::string& connection);

}  // namespace zkp::network::store
