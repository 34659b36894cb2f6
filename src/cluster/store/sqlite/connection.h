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
#include <vector>

#include "cluster/store/row.h"

// A small interface to SQLite. Errors are returned as Result, and each SQL text becomes a prepared
// statement when it is first used.
namespace zkp::cluster::store::sqlite {

class DbConnection;

// One execution of an SQL statement, and its current row. Call next() to move to each row.
class Query final : public Row {
 public:
  // Binds the values to the statement's parameters, in order. next() returns any error of this.
  // REQUIRES: `sql` outlives the connection, and no other Query of the connection has the same
  // text. The texts and bytes among the values outlive the query, because they are not copied.
  template <class... Values>
  Query(DbConnection& connection, const char* sql, const Values&... values)
      : connection_(connection) {
    prepare(sql);
    (bind(values), ...);
  }
  ~Query() override;
  Query(const Query&) = delete;
  Query& operator=(const Query&) = delete;

  // Moves to the next row, and returns false if there is none.
  base::Result<bool> next();

  [[nodiscard]] bool is_null(int column) const override;
  [[nodiscard]] std::string text(int column) const override;
  [[nodiscard]] base::Bytes bytes(int column) const override;
  [[nodiscard]] std::int64_t number(int column) const override;
  [[nodiscard]] double real(int column) const override;
  [[nodiscard]] base::Time time(int column) const override;

 private:
  void prepare(std::string_view sql);
  void bind(std::string_view text);
  void bind(base::ByteView bytes);
  void bind(std::int64_t number);
  // Numbers from 2^63 upwards become negative. SQLite treats a negative LIMIT as no limit.
  void bind(std::uint64_t number) { bind(static_cast<std::int64_t>(number)); }
  void bind(int number) { bind(std::int64_t{number}); }
  void bind(double number);
  void bind(base::Time time) { bind(base::to_unix_ms(time)); }
  void bind(const ProjectId& project) { bind(project.value); }
  void bind(std::nullopt_t);
  template <class T>
  void bind(const std::optional<T>& value) {
    value ? bind(*value) : bind(std::nullopt);
  }
  void check(int code);

  DbConnection& connection_;
  sqlite3_stmt* statement_ = nullptr;
  int bound_ = 0;
  std::optional<base::Error> error_;
};

// A connection to a database. Only one thread at a time may use it.
class DbConnection {
 public:
  enum class Mode { write, read };
  // Opens the database. A `write` connection creates a missing file.
  static base::Result<std::unique_ptr<DbConnection>> open(const std::filesystem::path& file,
                                                          Mode mode);

  // Runs one statement to its end, and ignores its rows.
  template <class... Values>
  base::Status run(const char* sql, const Values&... values) {
    Query query(*this, sql, values...);
    while (true) {
      ZKP_TRY(const bool found, query.next());
      if (!found) return {};
    }
  }
  // Runs a query, and converts each row with `read`, which returns a T or a Result<T>.
  template <class T, class Read, class... Values>
  base::Result<std::vector<T>> all(Read read, const char* sql, const Values&... values) {
    Query query(*this, sql, values...);
    std::vector<T> items;
    while (true) {
      ZKP_TRY(const bool found, query.next());
      if (!found) return items;
      ZKP_TRY(T item, base::Result<T>(read(query)));
      items.push_back(std::move(item));
    }
  }
  // Converts only the first row, and returns nullopt if there is none.
  template <class T, class Read, class... Values>
  base::Result<std::optional<T>> first(Read read, const char* sql, const Values&... values) {
    Query query(*this, sql, values...);
    ZKP_TRY(const bool found, query.next());
    if (!found) return std::optional<T>();
    ZKP_TRY(T item, base::Result<T>(read(query)));
    return std::optional<T>(std::move(item));
  }
  // Returns the first column of the first row, or 0 if it is NULL or there is no row.
  template <class... Values>
  base::Result<std::uint64_t> number(const char* sql, const Values&... values) {
    Query query(*this, sql, values...);
    ZKP_TRY(const bool found, query.next());
    return found ? query.unsigned_number(0) : 0;
  }

  // Runs one or more statements without parameters, separated by ';'.
  base::Status execute(const char* sql);
  // Runs `change` in a transaction, which is committed only if `change` succeeds.
  base::Status transact(const std::function<base::Status()>& change);
  // Returns whether a transaction is open. SQLite itself rolls one back after some errors.
  [[nodiscard]] bool in_transaction() const { return sqlite3_get_autocommit(handle()) == 0; }
  // Returns whether the last INSERT, UPDATE or DELETE changed any rows, not counting triggers.
  [[nodiscard]] bool changed() const { return sqlite3_changes64(handle()) != 0; }
  // Moves the content of the write-ahead log into the database file. Fails with `unavailable` if a
  // reader still needs the log.
  base::Status empty_log();

  [[nodiscard]] sqlite3* handle() const { return handle_.get(); }

 private:
  friend class Query;
  struct Close {
    void operator()(sqlite3* handle) const { sqlite3_close_v2(handle); }
  };
  struct Finalize {
    void operator()(sqlite3_stmt* statement) const { sqlite3_finalize(statement); }
  };

  explicit DbConnection(sqlite3* handle) : handle_(handle) {}
  [[nodiscard]] base::Error last_error() const;

  std::unique_ptr<sqlite3, Close> handle_;
  std::unordered_map<std::string_view, std::unique_ptr<sqlite3_stmt, Finalize>> statements_;
};

}  // namespace zkp::cluster::store::sqlite
