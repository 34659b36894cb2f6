#include "cluster/store/postgres/connection.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <poll.h>

#include <fmt/format.h>

#include "cluster/protocol_version/protocol_version.h"

namespace zkp::cluster::store::postgres {
namespace {

using base::Error;
using base::ErrorCode;
using std::chrono::steady_clock;

constexpr PgQuery kPrepareSession{
    "prepare_session",
    // With synchronous_commit = on, a commit returns when it is on the disks of the server and of
    // its synchronous standby, whatever the server's settings are. remote_apply is stricter, and is
    // kept. JIT is off, because compiling these short statements takes longer than running them.
    "SELECT set_config('statement_timeout', $1, false), set_config('lock_timeout', $2, false), "
    "set_config('idle_in_transaction_session_timeout', $1, false), set_config('jit', 'off', "
    "false), "
    "set_config('synchronous_commit', CASE current_setting('synchronous_commit') WHEN "
    "'remote_apply' THEN 'remote_apply' ELSE 'on' END, false), "
    "set_config('zkp.set_read_only', " ZKP_SET_READ_ONLY
    "::text, false), "
    "pg_postmaster_start_time(), current_setting('transaction_read_only')::boolean, "
    // Functions read the session's protocol from the setting, and other sessions from the lock.
    "set_config('zkp.protocol', $3, false), pg_advisory_lock_shared(7200, $3::integer)::text"};
constexpr PgQuery kProcess{"", "SELECT pg_backend_pid()"};
constexpr const char* kBegin = "BEGIN ISOLATION LEVEL READ COMMITTED";

// This SQLSTATE says that a newer term has taken over (api/sql/postgres/functions.sql).
constexpr std::string_view kFenced = "ZK001";
constexpr std::string_view kDiskFull = "53100", kReadOnly = "25006";

constexpr std::chrono::milliseconds kStopCheckInterval{100};
constexpr int kPoolerProbes = 8;  // The number of queries that check_pooler() makes.

Error sessions_are_shared() {
  return {
      ErrorCode::invalid_argument,
      "database: a connection pooler shares its sessions (transaction pooling), but notifications "
      "and prepared statements need their own. Use pool_mode = session, or connect to PostgreSQL "
      "directly"};
}

// Maps the beginning of an SQLSTATE to a code. The first match counts.
constexpr std::array<std::pair<std::string_view, ErrorCode>, 14> kCodes = {{
    {"08", ErrorCode::unavailable},          // The connection has failed.
    {"22021", ErrorCode::invalid_argument},  // A text is not UTF-8.
    {"22P05", ErrorCode::invalid_argument},
    {"23505", ErrorCode::conflict},     // A unique constraint is violated.
    {"25006", ErrorCode::unavailable},  // The server is a standby.
    {"25P03", ErrorCode::unavailable},  // A transaction was idle for too long.
    {"40", ErrorCode::unavailable},     // The server has rolled back, as after a deadlock.
    {"42501", ErrorCode::permission_denied},
    {"53", ErrorCode::unavailable},  // The server is out of connections, memory or disk space.
    {"54", ErrorCode::too_large},
    {"55P03", ErrorCode::unavailable},  // The wait for a lock has timed out.
    {"57", ErrorCode::unavailable},     // The statement was cancelled, or the server stops.
    {"58", ErrorCode::unavailable},     // The server's operating system has failed.
    {"XX", ErrorCode::data_loss},
}};

const char* field(const PGresult* result, int name) {
  const char* text = PQresultErrorField(result, name);
  return text == nullptr ? "" : text;
}

// Returns the text for clients, who must not learn addresses and paths.
const char* text_for_clients(ErrorCode code, std::string_view state = "") {
  if (state == kDiskFull) return "the database's disk is full";
  return code == ErrorCode::unavailable ? "the database does not answer" : "";
}

// Uses only the primary message, because the detail can contain values.
Error error_of(const PGresult* result) {
  const std::string_view state = field(result, PG_DIAG_SQLSTATE);
  const char* message = field(result, PG_DIAG_MESSAGE_PRIMARY);
  if (state == kFenced) return {ErrorCode::failed_precondition, message};
  if (state == "42P05" || state == "26000") {
    return sessions_are_shared();  // The prepared statement already exists, or is missing.
  }
  const auto* const known =
      std::ranges::find_if(kCodes, [&](const auto& code) { return state.starts_with(code.first); });
  const ErrorCode code = known == kCodes.end() ? ErrorCode::internal : known->second;
  return base::Error{code, fmt::format("database: {} ({})", message, state),
                     code == ErrorCode::unavailable || state == kDiskFull
                         ? base::Reason::database_failed
                         : base::Reason::none}
      .with_text_for_clients(text_for_clients(code, state));
}

bool ends_the_session(const PGresult* result) {
  const std::string_view severity = field(result, PG_DIAG_SEVERITY_NONLOCALIZED);
  return severity == "FATAL" || severity == "PANIC";
}

std::string milliseconds(std::chrono::milliseconds time) {
  return fmt::format("{}ms", time.count());
}

bool send_text(PGconn* handle, const char* sql) {
  return PQsendQueryParams(handle, sql, 0, nullptr, nullptr, nullptr, nullptr, 1) == 1;
}

// The server reports a change of its configuration with the next result.
bool reports_read_only(const PGconn* handle) {
  const char* const value = PQparameterStatus(handle, "default_transaction_read_only");
  return value != nullptr && std::string_view(value) == "on";
}

}  // namespace

// A command that was sent in a pipeline. The server returns one result for each, in order.
struct PgConnection::Sent {
  // A boundary is a BEGIN, COMMIT or ROLLBACK.
  enum class What { boundary, preparation, step } what;
  std::size_t step;
  const char* query_name;
};

base::Result<std::unique_ptr<PgConnection>> PgConnection::open(const PostgresOptions& options,
                                                               const PostgresSettings& settings) {
  ZKP_TRY(auto connection, connect(options, settings));
  ZKP_TRY(connection->session_.process, connection->ask_for_process());
  // A pooler reports an invented process id when the connection opens.
  if (connection->session_.process != PQbackendPID(connection->handle_.get())) {
    ZKP_TRY(const auto second, connect(options, settings));
    ZKP_CHECK(connection->check_pooler(*second));
  }
  ZKP_CHECK(connection->prepare_session());
  return connection;
}

base::Result<std::unique_ptr<PgConnection>> PgConnection::connect(
    const PostgresOptions& options, const PostgresSettings& settings) {
  const auto seconds = std::chrono::ceil<std::chrono::seconds>(options.connect_timeout);
  const std::string timeout = std::to_string(seconds.count());
  // The connection string (dbname) overrides the settings before it, but not those after it.
  std::vector<const char*> keywords, values;
  const auto set = [&](const char* keyword, const char* value) {
    keywords.push_back(keyword);
    values.push_back(value);
  };
  set("fallback_application_name", "zkp");
  set("target_session_attrs", "read-write");
  set("keepalives_idle", "10");
  set("keepalives_interval", "3");
  set("keepalives_count", "3");
  set("dbname", options.connection.c_str());
  set("connect_timeout", timeout.c_str());
  set("client_encoding", "UTF8");
  for (const auto& [keyword, value] : settings) set(keyword.c_str(), value.c_str());
  set(nullptr, nullptr);
  PGconn* handle = PQconnectdbParams(keywords.data(), values.data(), 1);
  if (handle == nullptr) return Error{ErrorCode::resource_exhausted, "database: out of memory"};
  std::unique_ptr<PgConnection> connection(new PgConnection(handle, options.call_timeout));
  if (PQstatus(handle) != CONNECTION_OK) return connection->give_up("cannot connect");
  PQsetNoticeReceiver(handle, on_notice, connection.get());
  if (PQsetnonblocking(handle, 1) != 0 || PQenterPipelineMode(handle) != 1) {
    return connection->give_up("cannot set up a connection");
  }
  return connection;
}

// If somebody cancels the wait for the standby, the commit succeeds with only a warning.
void PgConnection::on_notice(void* connection, const PGresult* notice) {
  if (std::string_view(field(notice, PG_DIAG_SOURCE_FUNCTION)) == "SyncRepWaitForLSN") {
    static_cast<PgConnection*>(connection)->is_unreplicated_ = true;
  }
}

base::Result<std::int64_t> PgConnection::ask_for_process() {
  ZKP_TRY(const Rows rows, query(kProcess));
  return rows.number(0, 0);
}

// Detects transaction pooling: the second connection then gets this connection's server process, or
// this connection gets another process.
base::Status PgConnection::check_pooler(PgConnection& second) {
  for (int i = 0; i < kPoolerProbes; ++i) {
    PgConnection& asked = i % 3 == 0 ? second : *this;
    ZKP_TRY(const std::int64_t process, asked.ask_for_process());
    if ((process == session_.process) != (&asked == this)) return sessions_are_shared();
  }
  return {};
}

base::Status PgConnection::prepare_session() {
  const std::string protocol = std::to_string(protocol_version());
  Params params;
  params.text(milliseconds(call_timeout_ - call_timeout_ / 8))
      .text(milliseconds(call_timeout_ / 2))
      .text(protocol);
  ZKP_TRY(const Rows rows, query(kPrepareSession, params));
  session_.server_started_at = rows.time(0, 6);
  session_.is_read_only = rows.flag(0, 7);
  return {};
}

bool PgConnection::alive() {
  if (broken_ || stop_.stop_requested() || PQstatus(handle_.get()) != CONNECTION_OK) return false;
  // A server that shuts down sends a message before it closes the connection, so read to the end.
  pollfd ready{.fd = socket(), .events = POLLIN, .revents = 0};
  while (!broken_ && ::poll(&ready, 1, 0) == 1) broken_ = PQconsumeInput(handle_.get()) != 1;
  return !broken_;
}

base::Result<Rows> PgConnection::query(const PgQuery& query, const Params& params) {
  const std::array steps = {Step{&query, &params}};
  const bool was_read_only = reports_read_only(handle_.get());
  Outcome outcome = run(steps, false, steady_clock::now() + call_timeout_);
  if (outcome.error) return *std::move(outcome.error);
  if (reports_read_only(handle_.get()) && !was_read_only) {
    return give_up("the server has become read-only");
  }
  return std::move(outcome.rows.front());
}

PgConnection::Outcome PgConnection::transact(std::span<const Step> steps, Deadline deadline) {
  Outcome outcome = run(steps, true, deadline);
  if (!broken_ && PQtransactionStatus(handle_.get()) == PQTRANS_INERROR) roll_back(deadline);
  return outcome;
}

PgConnection::Outcome PgConnection::run(std::span<const Step> steps, bool one_transaction,
                                        Deadline deadline) {
  Outcome outcome;
  std::vector<Sent> sent;
  if (send(steps, one_transaction, sent)) {
    receive(sent, deadline, outcome);
  } else {
    outcome.error = give_up("cannot send");
  }
  if (is_unreplicated_) outcome.error = give_up("the standby has not confirmed the commit");
  return outcome;
}

// Marks the connection as broken if the rollback fails.
void PgConnection::roll_back(Deadline deadline) {
  Outcome outcome;
  if (send_text(handle_.get(), "ROLLBACK") && PQpipelineSync(handle_.get()) == 1) {
    receive({{Sent::What::boundary, 0, nullptr}}, deadline, outcome);
  }
  if (PQtransactionStatus(handle_.get()) != PQTRANS_IDLE) broken_ = true;
}

bool PgConnection::send(std::span<const Step> steps, bool one_transaction,
                        std::vector<Sent>& sent) {
  PGconn* const handle = handle_.get();
  std::unordered_set<const char*> preparing;
  if (one_transaction) {
    if (!send_text(handle, kBegin)) return false;
    sent.push_back({Sent::What::boundary, 0, nullptr});
  }
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const PgQuery& query = *steps[i].query;
    if (!prepared_.contains(query.name) && preparing.insert(query.name).second) {
      if (PQsendPrepare(handle, query.name, query.sql, 0, nullptr) != 1) return false;
      sent.push_back({Sent::What::preparation, i, query.name});
    }
    if (!send_step(steps[i])) return false;
    sent.push_back({Sent::What::step, i, query.name});
  }
  if (one_transaction) {
    if (!send_text(handle, "COMMIT")) return false;
    sent.push_back({Sent::What::boundary, 0, nullptr});
  }
  return PQpipelineSync(handle) == 1;
}

bool PgConnection::send_step(const Step& step) {
  std::vector<const char*> values;
  std::vector<int> lengths, formats;
  for (const Params::Value& value : step.params->values_) {
    values.push_back(value.is_null ? nullptr : value.bytes.c_str());
    lengths.push_back(static_cast<int>(value.bytes.size()));
    formats.push_back(value.binary ? 1 : 0);
  }
  return PQsendQueryPrepared(handle_.get(), step.query->name, static_cast<int>(values.size()),
                             values.data(), lengths.data(), formats.data(), 1) == 1;
}

// Receives all results, up to the synchronisation point at the end of the pipeline. After an error,
// the server skips the remaining commands, including the commit.
void PgConnection::receive(const std::vector<Sent>& sent, Deadline deadline, Outcome& outcome) {
  for (const Sent& expected : sent) {
    Rows::Handle result = next_result(deadline);
    if (result == nullptr || next_result(deadline) != nullptr || broken_) {
      outcome.error = give_up("no response");
      outcome.failed_step.reset();
      return;
    }
    const ExecStatusType status = PQresultStatus(result.get());
    if (status == PGRES_PIPELINE_ABORTED) continue;
    if (status != PGRES_COMMAND_OK && status != PGRES_TUPLES_OK) {
      const std::string_view state = field(result.get(), PG_DIAG_SQLSTATE);
      outcome.error = error_of(result.get());
      outcome.may_retry = state.starts_with("40");
      if (expected.what != Sent::What::boundary) outcome.failed_step = expected.step;
      if (ends_the_session(result.get()) || state.empty() || state == kReadOnly) {
        outcome.error = give_up(outcome.error->message);
        outcome.failed_step.reset();
        return;
      }
      continue;
    }
    if (expected.what == Sent::What::preparation && *expected.query_name != '\0') {
      prepared_.insert(expected.query_name);
    }
    if (expected.what == Sent::What::step) outcome.rows.emplace_back(std::move(result));
  }
  const Rows::Handle end = next_result(deadline);
  if (end == nullptr || PQresultStatus(end.get()) != PGRES_PIPELINE_SYNC) {
    outcome.error = give_up("no response");
    outcome.failed_step.reset();
  }
}

// Returns null at the end of a command's results, or if the connection is broken.
Rows::Handle PgConnection::next_result(Deadline deadline) {
  while (!broken_ && PQisBusy(handle_.get()) == 1) {
    if (!wait_until_ready(deadline) || PQconsumeInput(handle_.get()) != 1) broken_ = true;
  }
  if (broken_) return nullptr;
  return Rows::Handle(PQgetResult(handle_.get()));
}

// Sends the buffered data, and waits for data to read. Returns false on an error or timeout.
bool PgConnection::wait_until_ready(Deadline deadline) {
  while (true) {
    const int unsent = PQflush(handle_.get());
    if (unsent < 0) return false;
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline - steady_clock::now());
    if (left.count() <= 0 || stop_.stop_requested()) return false;
    pollfd ready{.fd = socket(), .events = POLLIN, .revents = 0};
    if (unsent == 1) ready.events |= POLLOUT;
    const int count =
        ::poll(&ready, 1, static_cast<int>(std::min(left, kStopCheckInterval).count()));
    if (count < 0 && errno != EINTR) return false;
    if (count == 1 && (ready.revents & ~POLLOUT) != 0) return true;
  }
}

Error PgConnection::give_up(std::string_view why) {
  broken_ = true;
  std::string_view reason = PQerrorMessage(handle_.get());
  reason = reason.substr(0, reason.find('\n'));  // The other lines are hints.
  if (stop_.stop_requested()) reason = "the server is no longer the primary";
  return base::Error{ErrorCode::unavailable,
                     fmt::format("database: {}{}{}", why, reason.empty() ? "" : ": ", reason),
                     base::Reason::database_failed}
      .with_text_for_clients(text_for_clients(ErrorCode::unavailable));
}

base::Status PgConnection::script(const char* sql, std::chrono::milliseconds timeout) {
  const Deadline deadline = steady_clock::now() + timeout;
  PGconn* const handle = handle_.get();
  if (PQexitPipelineMode(handle) != 1 || PQsendQuery(handle, sql) != 1) {
    return give_up("cannot send");
  }
  base::Status status;
  while (Rows::Handle result = next_result(deadline)) {
    const ExecStatusType kind = PQresultStatus(result.get());
    if (status && kind != PGRES_COMMAND_OK && kind != PGRES_TUPLES_OK) {
      status = error_of(result.get());
    }
  }
  if (broken_ || PQenterPipelineMode(handle) != 1) return give_up("no response");
  return status;
}

std::vector<std::string> PgConnection::notifications() {
  std::vector<std::string> payloads;
  struct Free {
    void operator()(PGnotify* notice) const { PQfreemem(notice); }
  };
  while (const std::unique_ptr<PGnotify, Free> notice{PQnotifies(handle_.get())}) {
    if (notice->be_pid != session_.process) payloads.emplace_back(notice->extra);
  }
  return payloads;
}

}  // namespace zkp::cluster::store::postgres
