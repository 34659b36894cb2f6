#pragma once

#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "network/store/postgres/pool.h"
#include "network/store/postgres/writer.h"
#include "network/store/store.h"

// Deleted circuits and usage. store.h describes the functions.
namespace zkp::network::store::postgres {

Call delete_circuits(const Deletion& deletion);
base::Status read_deleted(const Rows& rows, const Deletion& deletion);
base::Result<Circuit> deleted_circuit(Connection& connection, const ProjectId& project,
                                      const std::string& id_or_digest);
base::Result<std::vector<Holding>> holdings(Connection& connection,
                                            const std::optional<ProjectId>& project,
                                            base::Time since);

// Transitions only note that a task has ended. This adds such tasks to the usage, before each reading
// and in the background. Thread-safe.
class UsageBook {
 public:
  // REQUIRES: the pool outlives this object.
  explicit UsageBook(Pool& pool) : pool_(pool) {}

  base::Result<UsagePage> usage(const UsageFilter& filter);
  base::Result<std::vector<UsageTotal>> totals(std::size_t limit,
                                               const std::optional<ProjectId>& project);
  base::Result<std::vector<Backlog>> backlog();

  // From now on, a thread counts every few seconds, so that readers find little to do.
  void keep_counting();

 private:
  // Returns whether all tasks are counted now.
  base::Result<bool> count_some();
  // The same. A database that takes no writes can still be read.
  bool catch_up();
  void count_until(const std::stop_token& stop);

  Pool& pool_;
  std::once_flag started_;
  std::jthread thread_;  // last: uses everything above
};

}  // namespace zkp::network::store::postgres
