#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <sqlite3.h>
#include <string>
#include <string_view>
#include <unordered_map>

#include "base/bytes.h"
#include "base/result.h"
#include "base/time.h"

// A small interface to SQLite. Errors are returned as Result, and statements are prepared once.
namespace zkp::network::store::sqlite {

// A connection to a database file. One thread at a time.
class Connection {
 public:
  enum class Mode { write, read };
  // A `write` connection creates a missing file.
  static base::Result<std::unique_ptr<Connection>> open(const std::filesystem::path& file,
                                                        Mode mode);

  // Runs one or more statements without parameters, separated by ';'.
  base::Status execute(const char* sql);
  // Commits what `change` does if it succeeds, and else nothing.
  base::Status transact(const std::function<base::Status()>& change);
  // False also if an error made SQLite roll back the whole transaction.
  [[nodiscard]] bool in_transaction() const { return sqlite3_get_autocommit(handle()) == 0; }
  // Whether the last INSERT, UPDATE or DELETE changed any rows. Changes by triggers do not count.
  [[nodiscard]] bool changed() const { return sqlite3_changes64(handle()) != 0; }
  // Moves the content of the write-ahead log into the database file. unavailable if a reader still
  // needs the log.
  base::Status empty_log();

  // The error of the last call that failed.
  [[nodiscard]] base::Error last_error() const;

 private:
  friend class Query;
  struct Close {
    void operator()(sqlite3* handle) const { sqlite3_close_v2(handle); }
  };
  struct Finalize {
    void operator()(sqlite3_stmt* statement) const { sqlite3_finalize(statement); }
  };

  explicit Connection(sqlite3* handle) : handle_(handle) {}
  [[nodiscard]] sqlite3* handle() const { return handle_.get(); }

  std::unique_ptr<sqlite3, Close> handle_;
  std::unordered_map<std::string_view, std::unique_ptr<sqlite3_stmt, Finalize>> statements_;
};

// Runs a statement once. First bind the values, in the order of the question marks. Then call
// next() for each row, or run(). An error of bind() is returned by next() or run().
class Query {
 public:
  // REQUIRES: `sql` outlives the connection.
  Query(Connection& connection, std::string_view sql);
  ~Query();
  Query(const Query&) = delete;
  Query& operator=(const Query&) = delete;

  // REQUIRES: texts and bytes outlive the query, because they are not copied.
  Query& bind(std::string_view text);
  Query& bind(const std::string& text) { return bind(std::string_view(text)); }
  Query& bind(const char* text) { return bind(std::string_view(text)); }
  Query& bind(std::string&&) = delete;
  Query& bind(base::ByteView bytes);
  Query& bind(std::int64_t number);
  Query& bind(std::uint64_t number) { return bind(static_cast<std::int64_t>(number)); }
  Query& bind(int number) { return bind(std::int64_t{number}); }
  Query& bind(double number);
  Query& bind(base::Time time) { return bind(base::to_unix_ms(time)); }
  Query& bind(std::optional<base::Time> time) { return time ? bind(*time) : bind_null(); }
  Query& bind_null();

  // Moves to the next row. False if there is none.
  base::Result<bool> next();
  // Runs the statement to its end, and ignores its rows.
  base::Status run();

  // The values of the current row. Columns are counted from 0.
  [[nodiscard]] bool is_null(int column) const;
  [[nodiscard]] std::string text(int column) const;
  [[nodiscard]] base::Bytes bytes(int column) const;
  [[nodiscard]] std::int64_t number(int column) const;
  [[nodiscard]] std::uint64_t count(int column) const;
  [[nodiscard]] double real(int column) const;
  [[nodiscard]] base::Time time(int column) const;
  [[nodiscard]] std::optional<base::Time> optional_time(int column) const;

 private:
  void check(int code);

  Connection& connection_;
  sqlite3_stmt* statement_ = nullptr;
  int bound_ = 0;
  std::optional<base::Error> error_;
};

}  // namespace zkp::network::store::sqlite
