#pragma once

#include <chrono>
#include <string>

namespace zkp::cluster::store {

// How to reach a PostgreSQL database, and how long to wait for it.
struct PostgresOptions {
  // A connection string of libpq: "host=db user=zkp_user dbname=zkp_network" or "postgresql://...".
  // If it lists several hosts, the primary is used (primary.h). It can contain a password, so
  // it must not appear in logs or errors.
  std::string connection;
  // The timeout for each address of each host. libpq rounds it up to whole seconds, at least 2.
  std::chrono::milliseconds connect_timeout{2000};
  // The maximum time for the server to process a call. Before that, the call can wait as long again
  // for a connection or for earlier calls. After a timeout, it returns `unavailable`.
  std::chrono::milliseconds call_timeout{4000};
  // One database owns an S3 bucket. Another, such as a restored copy, takes it over if its claim
  // (ownership.h) stays unanswered for this long. An owner looks for claims at least every 10 s.
  std::chrono::milliseconds claim_time{25'000};

  friend auto operator<=>(const PostgresOptions&, const PostgresOptions&) = default;
};

}  // namespace zkp::cluster::store
