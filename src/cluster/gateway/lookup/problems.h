#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/gateway/lookup/cluster_view.h"
#include "cluster/store/store.h"

// Diagnoses what is wrong with the network, and what to do about it. All functions here are pure.
namespace zkp::cluster::gateway {

struct Problem {
  // With an error, the network makes no proofs, or some tasks cannot succeed. With a warning, it
  // works, but needs attention.
  enum class Severity { error, warning };
  // A stable name. docs/guides/troubleshooting.md has a section for each code.
  const char* code;
  Severity severity;
  std::string message;
  std::string advice;
  std::vector<std::string> workers = {};  // The ids of the workers that it is about.
};
const char* name_of(Problem::Severity severity);

struct NetworkState {
  ClusterState cluster;
  store::Counts tasks;
  std::size_t max_pending = 0;
  bool has_pools = false;  // An autoscaler starts workers when there are tasks.
  bool is_open = false;    // Other machines can use this gateway without an API key.
  std::optional<std::string> store_problem;  // Why the last task could not be stored.
  // The memory that the largest pending task needs, for each proof system with pending tasks.
  std::map<std::string, std::uint64_t> wanted_memory_bytes;
  // When it was first noticed that the database was restored from a dump, if it was.
  std::optional<base::Time> restored_at;
  std::vector<store::Circuit> failed_circuits_of_project;
  std::vector<Problem> problems_of_webhooks;  // These also belong to the caller's project.
  base::Time now;
  // The offset of another clock from this gateway's, not counting the latency of the query.
  struct OtherClock {
    std::string owner;
    base::Duration ahead;
  };
  std::vector<OtherClock> clocks;
  base::Duration network_ahead{0};  // The offset of the network's time from this gateway's clock.
  std::string gateway_version;
  std::optional<ClusterState::Certificate> https_certificate;
};

// Returns whether any worker can get tasks.
bool has_worker(const ClusterState& cluster);
// Returns the worker with the most memory that can get tasks of this proof system, or null.
const ClusterState::Worker* largest_worker(const ClusterState& cluster,
                                           std::string_view proof_system);

// Describes the latest problem with object storage that can keep this task waiting, and names the
// program that had it.
std::optional<std::string> storage_problem_of(const ClusterState& cluster, const task::Task& task,
                                              const store::Circuit& circuit);

// Formats a size, such as "40 MiB" or "1.5 GiB".
std::string size_text(std::uint64_t bytes);

// Returns the warning that other machines can use this gateway without an API key.
Problem open_gateway();

// Returns a warning during the first day after the database was restored from a dump.
std::optional<Problem> find_restore(std::optional<base::Time> restored_at, base::Time now);

// Returns all problems, with the most important ones first.
std::vector<Problem> find_problems(const NetworkState& state);

}  // namespace zkp::cluster::gateway
