#pragma once

#include <condition_variable>
#include <memory>
#include <mutex>
#include <type_traits>
#include <vector>

#include "cluster/store/postgres/primary.h"

namespace zkp::cluster::store::postgres {

// A pool of connections for queries and for writes that take long. Callers wait for a free
// connection, and broken connections are replaced. It is thread-safe.
class Pool {
 public:
  explicit Pool(PostgresOptions options, std::size_t max_connections = 8)
      : options_(std::move(options)), max_connections_(max_connections) {}
  Pool(const Pool&) = delete;
  Pool& operator=(const Pool&) = delete;

  // Calls `use`, a function Result<T>(Connection&), and returns its result. Calls it again if a
  // reused connection turns out to be broken. REQUIRES: `use` is idempotent.
  template <class Use>
  auto use(Use use) -> std::invoke_result_t<Use, PgConnection&> {
    const auto start = std::chrono::steady_clock::now();
    while (true) {
      auto lease = take();
      if (!lease) return std::move(lease).error();
      const bool was_kept = lease->was_kept;
      auto result = use(*lease->connection);
      const bool lost = !result.ok() && !lease->connection->alive();
      give_back(*std::move(lease));
      const bool at_once = std::chrono::steady_clock::now() - start < options_.call_timeout / 2;
      if (!lost || !was_kept || !at_once) return result;
      close_idle();
    }
  }

  // Works like use(), for a function that may write. Fails at once while commits wait for a
  // synchronous standby that is gone.
  template <class Use>
  auto write(Use change) -> std::invoke_result_t<Use, PgConnection&> {
    ZKP_CHECK(primary_->check_commits());
    return use(std::move(change));
  }
  // Works like write(), for a function that is not idempotent and is therefore never called again.
  template <class Use>
  auto write_once(Use change) -> std::invoke_result_t<Use, PgConnection&> {
    ZKP_CHECK(primary_->check_commits());
    ZKP_TRY(Lease lease, take());
    auto result = change(*lease.connection);
    if (!result.ok() && !lease.connection->alive()) close_idle();
    give_back(std::move(lease));
    return result;
  }

  // read() and write() run one idempotent query in its own transaction.
  base::Result<Rows> read(const PgQuery& query, const Params& params = {}) {
    return use([&](PgConnection& connection) { return connection.query(query, params); });
  }
  base::Result<Rows> write(const PgQuery& query, const Params& params = {}) {
    return write([&](PgConnection& connection) { return connection.query(query, params); });
  }

  [[nodiscard]] std::chrono::milliseconds call_timeout() const { return options_.call_timeout; }

 private:
  struct Lease {
    std::unique_ptr<PgConnection> connection;
    bool was_kept;  // The connection is reused, and was not opened for this lease.
  };
  base::Result<Lease> take();
  void give_back(Lease lease);
  void close_idle();

  PostgresOptions options_;
  const std::size_t max_connections_;
  const std::shared_ptr<Primary> primary_ = Primary::of(options_);
  std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<std::unique_ptr<PgConnection>> idle_;
  std::size_t leased_ = 0;
};

}  // namespace zkp::cluster::store::postgres
