#pragma once

#include <chrono>
#include <memory>
#include <optional>
#include <span>
#include <stop_token>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

#include "base/result.h"
#include "cluster/store/postgres/postgres_options.h"
#include "cluster/store/postgres/servers.h"
#include "cluster/store/postgres/values.h"

// A small interface to libpq. Errors are returned as Result, every call has a timeout, and each
// query becomes a prepared statement when it is first used. A transaction takes one round trip
// (pipeline mode).
namespace zkp::cluster::store::postgres {

// An SQL text and the unique name of its prepared statement. With an empty name, the session does
// not keep the statement.
// REQUIRES: both texts outlive all connections that use the query.
struct PgQuery {
  const char* name;
  const char* sql;
};

// The first SQL expression says whether ALTER DATABASE or ALTER ROLE makes new sessions read-only.
// The second says whether that has happened since this session began. Without this check, open
// sessions would go on writing to a server that the operator is retiring.
#define ZKP_SET_READ_ONLY                                                                         \
  "coalesce((SELECT split_part(s, '=', 2)::boolean FROM pg_db_role_setting, unnest(setconfig) s " \
  "WHERE s LIKE 'default_transaction_read_only=%' AND setrole IN (0, "                            \
  "quote_ident(session_user)::regrole) "                                                          \
  "AND setdatabase IN (0, (SELECT oid FROM pg_database WHERE datname = current_database())) "     \
  "ORDER BY setrole DESC, setdatabase DESC LIMIT 1), false)"
#define ZKP_MADE_READ_ONLY ZKP_SET_READ_ONLY " > current_setting('zkp.set_read_only')::boolean"

// A connection to a server. Only one thread at a time may use it.
class PgConnection {
 public:
  // Fails with `unavailable` if no server responds in time, and with invalid_argument behind a
  // pooler that lets clients share sessions.
  static base::Result<std::unique_ptr<PgConnection>> open(const PostgresOptions& options,
                                                          const PostgresSettings& settings = {});

  // The facts about the session at the time of open().
  struct Session {
    base::Time server_started_at{};
    bool is_read_only = false;
    // The id of the server's process for this session.
    std::int64_t process = 0;
  };
  [[nodiscard]] const Session& session() const { return session_; }
  // Makes the connection break when `stop` is requested. A running call then fails.
  void break_on(std::stop_token stop) { stop_ = std::move(stop); }

  // Returns false if the server has closed the connection or has not responded in time. It sends
  // nothing, so if the server vanished without closing the connection, only the next call notices.
  //
  // If a call fails and the connection is still alive, the server has rejected the call. If it is
  // not alive, the call may or may not have been committed.
  [[nodiscard]] bool alive();

  // Runs a statement in its own transaction.
  base::Result<Rows> query(const PgQuery& query, const Params& params = {});

  struct Step {
    const PgQuery* query;
    const Params* params;
  };
  struct Outcome {
    // The result of each step, if there is no error.
    std::vector<Rows> rows;
    std::optional<base::Error> error;
    // The step that the server rejected, or none if the commit failed or the connection broke.
    std::optional<std::size_t> failed_step;
    // Another transaction caused the error (a deadlock, for example), so a retry can succeed.
    bool may_retry = false;
  };
  using Deadline = std::chrono::steady_clock::time_point;
  // Runs all steps in one transaction. After an error, none of them has taken effect, unless the
  // connection broke during the commit.
  Outcome transact(std::span<const Step> steps, Deadline deadline);

  // Runs statements without parameters, separated by ';'. Waits up to `timeout`.
  base::Status script(const char* sql, std::chrono::milliseconds timeout);

  // Returns the socket, which becomes readable when the server sends a notification, for example.
  [[nodiscard]] int socket() const { return PQsocket(handle_.get()); }
  // Returns the payloads that other connections have sent to this connection's channels.
  std::vector<std::string> notifications();

 private:
  struct Finish {
    void operator()(PGconn* handle) const { PQfinish(handle); }
  };
  struct Sent;

  PgConnection(PGconn* handle, std::chrono::milliseconds call_timeout)
      : handle_(handle), call_timeout_(call_timeout) {}

  static base::Result<std::unique_ptr<PgConnection>> connect(const PostgresOptions& options,
                                                             const PostgresSettings& settings);
  static void on_notice(void* connection, const PGresult* notice);
  base::Result<std::int64_t> ask_for_process();
  base::Status check_pooler(PgConnection& second);
  base::Status prepare_session();
  Outcome run(std::span<const Step> steps, bool one_transaction, Deadline deadline);
  void roll_back(Deadline deadline);
  bool send(std::span<const Step> steps, bool one_transaction, std::vector<Sent>& sent);
  bool send_step(const Step& step);
  void receive(const std::vector<Sent>& sent, Deadline deadline, Outcome& outcome);
  Rows::Handle next_result(Deadline deadline);
  bool wait_until_ready(Deadline deadline);
  // Marks the connection as broken, and returns an `unavailable` error.
  base::Error give_up(std::string_view why);

  std::unique_ptr<PGconn, Finish> handle_;
  std::chrono::milliseconds call_timeout_;
  Session session_;
  std::stop_token stop_;
  bool broken_ = false;
  bool is_unreplicated_ = false;  // The standby has not confirmed the last commit.
  std::unordered_set<const char*> prepared_;
};

}  // namespace zkp::cluster::store::postgres
