#pragma once

#include <condition_variable>
#include <memory>
#include <mutex>
#include <stop_token>
#include <thread>
#include <vector>

#include "cluster/store/postgres/connection.h"

namespace zkp::cluster::store::postgres {

// Tracks which server of a connection string is the primary, and opens connections to it. When the
// primary changes, all these connections break at once, including those that wait for a frozen
// server.
//
// A thread for each server polls it twice a second. A former primary can go on believing that it is
// the primary. But each promotion begins a new timeline, so the primary is the server with the
// latest timeline. This class is thread-safe.
class Primary {
 public:
  // Returns the one object that all users of this database in the process have in common.
  static std::shared_ptr<Primary> of(const PostgresOptions& options);
  explicit Primary(PostgresOptions options);

  // Fails with `unavailable` if no server takes writes. Other errors are permanent; see
  // servers_of() and PgConnection::open().
  base::Result<std::unique_ptr<PgConnection>> connect();

  // Fails with `unavailable` while commits hang because the synchronous standby is gone. Each
  // further write would occupy a process of the server until the standby is back.
  base::Status check_commits();

 private:
  struct Server {
    bool was_polled = false;
    bool takes_writes = false;
    bool commits_hang = false;
    // The server's timeline, or 0 if it takes no writes. The value is kept while the server does
    // not answer.
    std::int64_t timeline = 0;
  };

  void watch(std::size_t index, const std::stop_token& stop);
  // Polls a server once. Returns whether to keep the connection for the next poll.
  bool poll(std::size_t index, PgConnection* connection, bool is_new);
  // REQUIRES: mutex_ is held for choose(), note_start_time() and break_connections().
  void choose();
  void note_start_time(base::Time started_at);
  void break_connections();

  const PostgresOptions options_;
  const base::Result<PostgresServers> addresses_;
  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::vector<Server> servers_;
  std::size_t chosen_ = 0;
  // The start time of the chosen server. It distinguishes servers that take turns at one address.
  base::Time started_at_{};
  std::stop_source in_use_;  // A stop request breaks all connections to the chosen server.
  std::vector<std::jthread> threads_;  // The threads use the other members, so they come last.
};

}  // namespace zkp::cluster::store::postgres
