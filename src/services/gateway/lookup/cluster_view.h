#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/time.h"
#include "network/store/artifact_store.h"
#include "statement/proof_systems.h"

namespace zkp::services::gateway {

// The state of the cluster, according to its leader.
struct ClusterState {
  struct Coordinator {
    std::string id, address;
    std::string role;  // The role is "leader", "follower", "candidate" or "unreachable".
    // The reason why it cannot act as the leader. This is empty if it can, or if it is unreachable.
    std::string problem;
    std::string version;                  // The version is empty if unknown.
    std::optional<base::Time> time;       // The node's clock during the call of cluster().
    std::vector<std::string> rejections;  // The reasons why it recently rejected connections.
    bool problem_is_of_raft = false;      // The problem is about Raft, and not about the store.
  };
  // A coordinator that is a standby, is not a member, has no log, or cannot reach a leader.
  struct WithoutVote {
    std::string id, reason;
  };
  // How well a worker works. The counts of attempts begin with the leader's term.
  struct Vitals {
    std::string condition;         // The condition is "healthy", "slow", "declining" or "stalled".
    double relative_speed = 0;     // It is at most 1, which is the others' speed, or 0 if unknown.
    base::Duration disk_delay{0};  // The time that its disk takes to store a small file.
    std::uint64_t completed = 0, failed = 0, declined = 0, stalled = 0;
    std::uint64_t keys_in_memory = 0;
    base::Time last_heard{};
  };
  struct Worker {
    std::string id, version, kernels;  // `kernels` names the instruction set of its arithmetic.
    // The state is "active", "suspect", "draining", "quarantined" or "dead", or "unknown" if there
    // is no leader.
    std::string state;
    std::uint64_t slots = 0, used = 0;  // How many tasks it can run at once, and how many it runs.
    std::uint64_t memory_bytes = 0;
    std::string reason;     // The reason why the worker is quarantined.
    bool draining = false;  // It gets no new tasks. If it is also dead, it left on purpose.
    statement::ProofSystems proof_systems = {statement::kGroth16};  // The set is empty if unknown.
    std::optional<Vitals> vitals = {};  // Only a leader after release 4 reports them.
  };
  struct Certificate {
    std::string holder;  // An example is "coordinator-1".
    base::Time expires;
  };
  std::string leader_id;       // The id is empty if no leader is known.
  std::string leader_problem;  // The reason why the leader cannot act, or empty.
  std::uint64_t term = 0;      // The number of the current Raft election term.
  std::vector<Coordinator> coordinators;
  std::vector<WithoutVote> without_vote;
  std::vector<Worker> workers;
  // The certificates with which this gateway and the coordinators connect to each other.
  std::vector<Certificate> certificates;
  std::vector<network::store::ArtifactStore::Problem> storage_problems;  // The newest is first.
};

// Provides the state of the cluster. Thread-safe. A call can block for a second.
class ClusterView {
 public:
  virtual ~ClusterView() = default;
  [[nodiscard]] virtual ClusterState cluster() const = 0;
};

}  // namespace zkp::services::gateway
