#include "cluster/store/sqlite/connection.h"

#include <fmt/format.h>

namespace zkp::cluster::store::sqlite {
namespace {

using base::ErrorCode;

ErrorCode code_of(int sqlite_code) {
  switch (sqlite_code & 0xff) {
    case SQLITE_CORRUPT:
    case SQLITE_NOTADB:
      return ErrorCode::data_loss;
    case SQLITE_TOOBIG:
      return ErrorCode::too_large;
    case SQLITE_FULL:
    case SQLITE_BUSY:
    case SQLITE_LOCKED:
    case SQLITE_IOERR:
    case SQLITE_CANTOPEN:
    case SQLITE_READONLY:
    case SQLITE_PERM:
    case SQLITE_NOMEM:
      return ErrorCode::unavailable;
    default:
      return ErrorCode::internal;
  }
}

// The settings have these reasons:
//   synchronous = FULL      A commit returns when it is on disk.
//   secure_delete           Deleted content is overwritten with zeros.
//   journal_size_limit = 0  When the log restarts, old pages after its new end are cut off.
//   temp_store              A container may have no writable folder for temporary files.
constexpr const char* kWriterSettings =
    "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA foreign_keys = ON;"
    "PRAGMA secure_delete = ON; PRAGMA journal_size_limit = 0; PRAGMA trusted_schema = OFF;"
    "PRAGMA temp_store = MEMORY;";
constexpr const char* kReaderSettings =
    "PRAGMA query_only = ON; PRAGMA trusted_schema = OFF; PRAGMA temp_store = MEMORY;";
constexpr int kBusyTimeoutMs = 5000;

}  // namespace

base::Result<std::unique_ptr<DbConnection>> DbConnection::open(const std::filesystem::path& file,
                                                               Mode mode) {
  const bool writes = mode == Mode::write;
  sqlite3* handle = nullptr;
  const int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_EXRESCODE |
                    (writes ? SQLITE_OPEN_CREATE : 0);
  const int code = sqlite3_open_v2(file.c_str(), &handle, flags, nullptr);
  std::unique_ptr<DbConnection> connection(new DbConnection(handle));
  if (code != SQLITE_OK) {
    return base::Error{code_of(code),
                       fmt::format("database {}: {}", file.native(), sqlite3_errstr(code))};
  }
  sqlite3_busy_timeout(handle, kBusyTimeoutMs);
  ZKP_CHECK(connection->execute(writes ? kWriterSettings : kReaderSettings));
  return connection;
}

base::Status DbConnection::transact(const std::function<base::Status()>& change) {
  ZKP_CHECK(run("BEGIN IMMEDIATE"));
  base::Status status = change();
  if (status) status = run("COMMIT");
  if (!status && in_transaction()) (void)run("ROLLBACK");
  return status;
}

base::Status DbConnection::execute(const char* sql) {
  if (sqlite3_exec(handle(), sql, nullptr, nullptr, nullptr) == SQLITE_OK) return {};
  return last_error();
}

base::Status DbConnection::empty_log() {
  sqlite3_busy_timeout(handle(), 0);
  const int code =
      sqlite3_wal_checkpoint_v2(handle(), nullptr, SQLITE_CHECKPOINT_TRUNCATE, nullptr, nullptr);
  base::Status status;
  if (code != SQLITE_OK) status = last_error();
  sqlite3_busy_timeout(handle(), kBusyTimeoutMs);
  return status;
}

base::Error DbConnection::last_error() const {
  const int code = sqlite3_errcode(handle());
  return base::Error{code_of(code), fmt::format("database: {}", sqlite3_errmsg(handle())),
                     code == SQLITE_FULL ? base::Reason::database_failed : base::Reason::none}
      .with_text_for_clients(code == SQLITE_FULL ? "the database's disk is full" : "");
}

void Query::prepare(std::string_view sql) {
  auto& prepared = connection_.statements_[sql];
  if (!prepared) {
    sqlite3_stmt* statement = nullptr;
    check(sqlite3_prepare_v3(connection_.handle(), sql.data(), static_cast<int>(sql.size()),
                             SQLITE_PREPARE_PERSISTENT, &statement, nullptr));
    prepared.reset(statement);
  }
  statement_ = prepared.get();
}

Query::~Query() {
  sqlite3_reset(statement_);
  sqlite3_clear_bindings(statement_);
}

void Query::check(int code) {
  if (code != SQLITE_OK && !error_) error_ = connection_.last_error();
}

void Query::bind(std::string_view text) {
  // SQLite would store NULL for a null pointer.
  const char* data = text.data() == nullptr ? "" : text.data();
  check(sqlite3_bind_text64(statement_, ++bound_, data, text.size(), SQLITE_STATIC, SQLITE_UTF8));
}
void Query::bind(base::ByteView bytes) {
  const void* data = bytes.empty() ? static_cast<const void*>("") : bytes.data();
  check(sqlite3_bind_blob64(statement_, ++bound_, data, bytes.size(), SQLITE_STATIC));
}
void Query::bind(std::int64_t number) { check(sqlite3_bind_int64(statement_, ++bound_, number)); }
void Query::bind(double number) { check(sqlite3_bind_double(statement_, ++bound_, number)); }
void Query::bind(std::nullopt_t) { check(sqlite3_bind_null(statement_, ++bound_)); }

base::Result<bool> Query::next() {
  if (!error_) {
    const int code = sqlite3_step(statement_);
    if (code == SQLITE_ROW) return true;
    if (code == SQLITE_DONE) return false;
    error_ = connection_.last_error();
  }
  return *error_;
}

bool Query::is_null(int column) const {
  return sqlite3_column_type(statement_, column) == SQLITE_NULL;
}
std::string Query::text(int column) const {
  const auto* data = reinterpret_cast<const char*>(sqlite3_column_text(statement_, column));
  if (data == nullptr) return {};
  return {data, static_cast<std::size_t>(sqlite3_column_bytes(statement_, column))};
}
base::Bytes Query::bytes(int column) const {
  const auto* data = static_cast<const std::uint8_t*>(sqlite3_column_blob(statement_, column));
  if (data == nullptr) return {};
  return {data, data + sqlite3_column_bytes(statement_, column)};
}
std::int64_t Query::number(int column) const { return sqlite3_column_int64(statement_, column); }
double Query::real(int column) const { return sqlite3_column_double(statement_, column); }
base::Time Query::time(int column) const { return base::from_unix_ms(number(column)); }

}  // namespace zkp::cluster::store::sqlite
