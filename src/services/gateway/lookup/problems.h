#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "network/store/store.h"
#include "services/gateway/lookup/cluster_view.h"

// What is wrong with the network, and what to do about it. Pure functions.
namespace zkp::services::gateway {

struct Problem {
  // error: the network makes no proofs, or some tasks cannot succeed. warning: it works, but somebody
  // should look at it.
  enum class Severity { error, warning };
  // A stable name. docs/guides/troubleshooting.md has a section for each code.
  const char* code;
  Severity severity;
  std::string message;  // what is wrong, with names and numbers
  std::string advice;   // what to do, with the command
};
const char* name_of(Problem::Severity severity);

struct NetworkState {
  ClusterState cluster;
  network::store::Counts tasks;
  std::size_t max_pending = 0;  // the limit of the queue
  bool has_pools = false;       // workers start when there are tasks
  bool is_open = false;         // other machines can use this gateway without an API key
  std::string store_problem;    // why the last task could not be stored; empty if it could
  // For each proof system with pending tasks: what the largest of them needs.
  std::map<std::string, std::uint64_t> wanted_memory_bytes;
  std::optional<base::Time> restored_at;                 // see Store
  std::vector<network::store::Circuit> failed_circuits;  // registered ones of the project
  base::Time now;
  // How far other clocks are ahead of this gateway's, without the time of the question.
  struct OtherClock {
    std::string owner;  // such as "coordinator-1"
    base::Duration ahead;
  };
  std::vector<OtherClock> clocks;
  std::string version;                                         // of this gateway
  std::optional<ClusterState::Certificate> https_certificate;  // of this gateway, for its clients
};

// Whether any worker can get tasks.
bool has_worker(const ClusterState& cluster);
// The one with the most memory of those that can get tasks of this proof system. Null if there is none.
const ClusterState::Worker* largest_worker(const ClusterState& cluster,
                                           std::string_view proof_system);

// The last problem with object storage that can keep this task waiting, with who had it. Empty if there is none.
std::string storage_problem_of(const ClusterState& cluster, const network::task::Task& task,
                               const network::store::Circuit& circuit);

// Such as "40 MiB" or "1.5 GiB".
std::string size_text(std::uint64_t bytes);

// The warning for NetworkState::is_open.
Problem open_gateway();

// A warning for one day after the database was restored.
std::optional<Problem> find_restore(std::optional<base::Time> restored_at, base::Time now);

// The most important problems first.
std::vector<Problem> find_problems(const NetworkState& state);

}  // namespace zkp::services::gateway
