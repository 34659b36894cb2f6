#pragma once

#include <condition_variable>
#include <memory>
#include <mutex>
#include <stop_token>
#include <thread>
#include <vector>

#include "network/store/postgres/connection.h"

namespace zkp::network::store::postgres {

// Knows which server of a connection string is the primary, and opens connections to it. When that
// changes, they all break at once, also those that wait for a frozen server.
//
// A thread for each server asks it twice a second. A former primary can go on believing that it is one.
// But each promotion begins a new timeline, so the primary is the server with the latest timeline.
// Thread-safe.
class Primary {
 public:
  // The users of one database in a process share one object.
  static std::shared_ptr<Primary> of(const PostgresOptions& options);
  explicit Primary(PostgresOptions options);

  // unavailable if no server takes writes. Other errors will not go away: see servers_of() and
  // Connection::open().
  base::Result<std::unique_ptr<Connection>> connect();

  // unavailable while commits hang, because the synchronous standby is gone. Each further write would
  // occupy a process of the server until it is back.
  base::Status check_commits();

 private:
  struct Server {
    bool was_asked = false;
    bool takes_writes = false;
    bool commits_hang = false;
    std::int64_t timeline = 0;  // while it took writes; stays while it does not answer
  };

  void watch(std::size_t index, const std::stop_token& stop);
  // Returns whether the connection is worth asking again.
  bool ask(std::size_t index, Connection* connection, bool is_new);
  // These require mutex_.
  void choose();
  void use(base::Time started_at);
  void break_connections();

  const PostgresOptions options_;
  const base::Result<PostgresServers> addresses_;
  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::vector<Server> servers_;
  std::size_t chosen_ = 0;
  // Of the chosen server. Tells servers apart that take turns at one address.
  base::Time started_at_{};
  std::stop_source in_use_;
  std::vector<std::jthread> threads_;  // last: use everything above
};

}  // namespace zkp::network::store::postgres
