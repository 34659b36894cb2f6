#pragma once

#include <functional>
#include <optional>
#include <type_traits>

#include "cluster/store/notifier.h"
#include "cluster/store/sqlite/writer.h"

namespace zkp::cluster::store::sqlite {

// Fails with failed_precondition if a term newer than `term` has taken over.
base::Status fence(DbConnection& connection, Term term);
base::Result<Term> last_term(DbConnection& connection);  // The latest term that took over.

// Gives the parts of the store access to one SQLite database. The network's database is a file
// (sqlite_store.cpp), and tests keep theirs in memory (cluster/store/memory). It is thread-safe.
class Database {
 public:
  virtual ~Database() = default;

  // Runs `operation`, a function Result<T>(Connection&) that only reads, and returns its result.
  template <class Read>
  auto read(Read operation) -> std::invoke_result_t<Read, DbConnection&> {
    std::optional<std::invoke_result_t<Read, DbConnection&>> result;
    ZKP_CHECK(
        with_reader([&](DbConnection& connection) { result.emplace(operation(connection)); }));
    return *std::move(result);
  }
  // Runs DbConnection::all() for a query that only reads.
  template <class T, class Read, class... Values>
  base::Result<std::vector<T>> all(Read read_row, const char* sql, const Values&... values) {
    return read([&](DbConnection& c) { return c.all<T>(read_row, sql, values...); });
  }

  // Runs `operation`, a function Result<T>(Connection&, Notifications&), and waits for the commit.
  // If the operation fails, its changes are undone. Otherwise its notifications are posted.
  // REQUIRES: the caller is not itself such an operation.
  template <class Write>
  auto write(Write operation) -> std::invoke_result_t<Write, DbConnection&, Notifications&> {
    std::optional<std::invoke_result_t<Write, DbConnection&, Notifications&>> result;
    ZKP_CHECK(commit([&](DbConnection& connection, Notifications& notifications) -> base::Status {
      result.emplace(operation(connection, notifications));
      return result->ok() ? base::Status() : result->error();
    }));
    return *std::move(result);
  }
  // Runs a write of the leader, unless fence() rejects its term.
  template <class Write>
  auto write_as_leader(Term term, Write operation) {
    using Result = std::invoke_result_t<Write, DbConnection&, Notifications&>;
    return write([&](DbConnection& connection, Notifications& notifications) -> Result {
      ZKP_CHECK(fence(connection, term));
      return operation(connection, notifications);
    });
  }

  virtual Notifier& notifier() = 0;
  [[nodiscard]] virtual base::Time now() const = 0;

 private:
  virtual base::Status with_reader(const std::function<void(DbConnection&)>& operation) = 0;
  virtual base::Status commit(Writer::Operation operation) = 0;
};

}  // namespace zkp::cluster::store::sqlite
