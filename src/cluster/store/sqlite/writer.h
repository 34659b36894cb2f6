#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <functional>
#include <future>
#include <memory>
#include <mutex>
#include <stop_token>
#include <thread>

#include "cluster/store/sqlite/connection.h"
#include "cluster/store/store.h"

namespace zkp::cluster::store::sqlite {

// Runs all writes, on its own thread and connection. It combines the waiting operations into one
// transaction, which takes one write to the disk (group commit). If an operation fails, only that
// operation is undone. If the commit fails, all operations fail.
class Writer {
 public:
  // The callback that runs on the writer's thread after each commit.
  using OnCommit = std::function<void(const Notifications&)>;
  // After this time without a write, the writer empties the write-ahead log, because the log can
  // still contain deleted inputs.
  static constexpr std::chrono::milliseconds kIdle{500};

  Writer(std::unique_ptr<DbConnection> connection, OnCommit on_commit,
         std::chrono::milliseconds idle = kIdle);
  Writer(const Writer&) = delete;
  Writer& operator=(const Writer&) = delete;

  // Runs the operation in the next transaction, and waits for the commit. Fails with
  // resource_exhausted if too many operations are waiting. It is thread-safe.
  // REQUIRES: the caller is not itself an operation.
  using Operation = std::function<base::Status(DbConnection&, Notifications&)>;
  base::Status run(Operation operation);

  [[nodiscard]] std::uint64_t commits() const { return commits_; }
  [[nodiscard]] std::size_t waiting();

 private:
  struct Job {
    Operation operation;
    std::promise<base::Status> done;
    // The result of the operation itself, regardless of the commit.
    base::Status status;
  };

  void serve(const std::stop_token& stop);
  std::deque<Job> next_batch(const std::stop_token& stop);
  void commit(std::deque<Job>& batch);
  base::Status run_batch(std::deque<Job>& batch, Notifications& notifications);
  base::Status run_one(Job& job, Notifications& notifications);

  std::unique_ptr<DbConnection> connection_;
  OnCommit on_commit_;
  const std::chrono::milliseconds idle_;
  bool log_is_empty_ = true;  // Only the writer's thread uses it.
  std::atomic<std::uint64_t> commits_ = 0;
  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::deque<Job> queue_;
  std::jthread thread_;  // The thread uses the other members, so it comes last.
};

}  // namespace zkp::cluster::store::sqlite
