#pragma once

#include <atomic>
#include <condition_variable>
#include <deque>
#include <future>
#include <memory>
#include <mutex>
#include <stop_token>
#include <string>
#include <thread>
#include <vector>

#include "cluster/store/postgres/pool.h"
#include "cluster/store/postgres/primary.h"

namespace zkp::cluster::store::postgres {

// A query that writes, with its parameters.
struct Call {
  // All processes take locks in the same order, which prevents deadlocks. A transaction runs its
  // calls in the order of these values:
  //   alone       runs in its own transaction
  //   one_task    locks the row of a task; sorted by id
  //   submission  takes the locks that submissions share; sorted by circuit
  //   many_tasks  skips locked rows
  enum class Turn { alone, one_task, submission, many_tasks };

  const PgQuery* query;
  Params params;
  Turn turn = Turn::many_tasks;
  // The sort key among calls with the same turn.
  std::string lock_order;
};

inline Call alone(const PgQuery& query, Params params) {
  return {&query, std::move(params), Call::Turn::alone, {}};
}

// Runs a write that can take long on a connection of the pool, so that the calls of a PgWriter do not
// wait for it. It has the same errors as PgWriter::run().
base::Result<Rows> run_separately(Pool& pool, const PgQuery& query, const Params& params);

// Runs short writes, on its own thread and connection. It combines the waiting calls into one
// transaction, which takes one round trip and one write to the server's disk (group commit). If the
// server rejects a call, that call fails and the others are sent again. It reconnects
// automatically.
class PgWriter {
 public:
  explicit PgWriter(PostgresOptions options);
  ~PgWriter();
  PgWriter(const PgWriter&) = delete;
  PgWriter& operator=(const PgWriter&) = delete;

  // Runs the call in the next transaction, and waits for the commit. Fails with `unavailable` if
  // there is no connection or after a timeout; the call may then have been committed. It is
  // thread-safe.
  base::Result<Rows> run(Call call);

  [[nodiscard]] std::uint64_t commits() const { return commits_; }
  [[nodiscard]] std::size_t waiting();

 private:
  using Clock = std::chrono::steady_clock;
  struct Job {
    Call call;
    Clock::time_point give_up_at;  // The call fails if it has not been sent by then.
    std::promise<base::Result<Rows>> done;
    int tries = 0;
  };
  using Batch = std::vector<Job>;

  void serve(const std::stop_token& stop);
  base::Status connect(const std::stop_token& stop);
  void fail_waiting(const base::Error& error);
  Batch next_batch();
  void execute(Batch batch);

  const PostgresOptions options_;
  const std::shared_ptr<Primary> primary_ = Primary::of(options_);
  // Only the writer's thread uses connection_, pause_ and connect_at_.
  std::unique_ptr<PgConnection> connection_;
  std::chrono::milliseconds pause_{0};
  Clock::time_point connect_at_{};
  std::atomic<std::uint64_t> commits_ = 0;
  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::deque<Job> queue_;
  std::jthread thread_;  // The thread uses the other members, so it comes last.
};

}  // namespace zkp::cluster::store::postgres
