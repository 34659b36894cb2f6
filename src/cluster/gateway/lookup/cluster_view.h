#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/time.h"
#include "cluster/store/artifact_store.h"
#include "statement/proof_systems.h"

namespace zkp::cluster::gateway {

enum class CoordinatorRole { leader, follower, candidate, unreachable };
// Only a leader knows the states of workers.
enum class WorkerState { active, suspect, draining, quarantined, dead, unknown };
enum class WorkerCondition { healthy, slow, declining, stalled, unreliable };

// The names are the same in the HTTP API and in the replies of coordinators.
const char* name_of(CoordinatorRole role);
const char* name_of(WorkerState state);
const char* name_of(WorkerCondition condition);

// The state of the cluster, according to its leader.
struct ClusterState {
  struct Leader {
    std::string id;
    std::optional<std::string> problem = {};  // Why it cannot assign tasks.
  };
  struct Coordinator {
    std::string id, address;
    CoordinatorRole role = CoordinatorRole::unreachable;
    std::optional<std::string> problem;  // Why it could not act as the leader.
    std::optional<std::string> version;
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
    WorkerCondition condition = WorkerCondition::healthy;
    std::optional<double> relative_speed;  // It is at most 1, which is the others' speed.
    base::Duration disk_delay{0};          // The time that its disk takes to store a small file.
    std::uint64_t completed = 0, failed = 0, declined = 0, stalled = 0;
    std::uint64_t keys_in_memory = 0;
    base::Time last_heard{};
    std::uint64_t faults = 0;  // Its crashes, freezes and similar faults in the last 15 minutes.
  };
  struct Worker {
    std::string id;
    std::optional<std::string> version;  // A worker reports it when it connects to the leader.
    std::string kernels;                 // The instruction set of its arithmetic.
    WorkerState state = WorkerState::unknown;
    std::uint64_t slots = 0, used_slots = 0;
    std::uint64_t memory_bytes = 0;
    std::optional<std::string> quarantine_reason;
    bool draining = false;  // It gets no new tasks. If it is also dead, it left on purpose.
    statement::ProofSystems proof_systems = {statement::kGroth16};
    std::optional<Vitals> vitals = {};
  };
  struct Certificate {
    std::string holder;
    base::Time expires;
  };
  std::optional<Leader> leader;
  std::uint64_t term = 0;
  std::vector<Coordinator> coordinators;
  std::vector<WithoutVote> without_vote;
  std::vector<Worker> workers;
  // The certificates with which this gateway and the coordinators connect to each other.
  std::vector<Certificate> certificates;
  std::vector<store::ArtifactStore::Problem> storage_problems;  // The newest is first.
};

// Provides the state of the cluster. Thread-safe. A call can block for a second.
class ClusterView {
 public:
  virtual ~ClusterView() = default;
  [[nodiscard]] virtual ClusterState cluster() const = 0;
};

}  // namespace zkp::cluster::gateway
