#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "cluster/task/worker_reports.h"

// The interface to what the coordinators agree on: the leader, which workers are draining or
// quarantined, and the members of the cluster. Raft implements it, and Solo does for one node.
namespace zkp::cluster::consensus {

enum class Role { follower, candidate, leader };
const char* name_of(Role role);

// A node's view of the cluster. An elected node stays a candidate until it has applied the entries
// of earlier leaders. So when the role is leader, agreement() contains everything that was
// committed before.
struct State {
  Role role = Role::follower;
  std::string node_id;
  std::string leader_id, leader_address;  // Workers use the address. Empty means unknown.
  std::uint64_t term = 0;
  std::uint64_t commit_index = 0, applied_index = 0;
  // The node takes part in elections. A standby does not, and neither does a node that is still
  // getting its first log.
  bool voter = false;
  // The node leads, or it reaches the leader and has stored the entries that the leader had when
  // the node began to follow it. Later entries do not change this.
  bool caught_up = false;
  // The leader's messages arrive, but the node's last reply could not be sent.
  bool cannot_reach_leader = false;
  std::string failure;  // If set, it says why this node has left the cluster until its restart.

  [[nodiscard]] bool is_caught_up_voter() const { return voter && caught_up; }
};

using task::WorkerRecord;

// A coordinator of the cluster. Addresses are host:port, with an IPv6 host in brackets.
struct Member {
  std::string id;
  std::string raft_address;
  std::string worker_address;  // The gRPC address, which gateways and operators use too, or empty.
  std::string http_address;    // The address of the coordinator's HTTP server, or empty.
  bool voter = false;  // If false, this is a standby, which replicates the log but has no vote.

  bool operator==(const Member&) const = default;
};

// The replicated state as this node has applied it, which may lag behind the leader's.
struct Agreement {
  std::map<std::string, WorkerRecord> workers;
  std::vector<Member> members;  // The members are sorted by id.
};

// Sets or deletes a worker's record. Commands are idempotent.
struct Command {
  std::string worker_id;
  std::optional<WorkerRecord> record;  // If empty, the record is deleted.
};
constexpr std::size_t kMaxWorkerIdBytes = 256;
constexpr std::size_t kMaxReasonBytes = 1024;
// Returns `invalid_argument` if the worker's id is empty or a limit is exceeded.
base::Status check(const Command& command);
void apply_command(const Command& command, std::map<std::string, WorkerRecord>& workers);

// Receives the outcome of a request. It is called exactly once: on the implementation's thread, or
// within the request if the node is not running. It must not block, and may call any function of
// Consensus except stop(). The outcomes are:
//   ok                   committed, and applied on this node
//   failed_precondition  not done: this node is not the leader, or the cluster does not allow it
//   unavailable          unknown: leadership was lost or the node stopped; it may still take effect
//   any other error      not done
using Done = std::function<void(const base::Status&)>;

// All functions are thread-safe.
class Consensus {
 public:
  virtual ~Consensus() = default;

  // Calls `on_change` with the first state and after each change, except if only the indexes
  // changed. The calls come one at a time, on the implementation's thread, and must not block.
  // REQUIRES: this is called only once.
  virtual base::Status start(std::function<void(const State&)> on_change) = 0;
  // After this returns, neither on_change nor a Done is running or will be called. REQUIRES: this
  // is not called from one of them.
  virtual void stop() = 0;
  [[nodiscard]] virtual State state() const = 0;
  // Never returns null.
  [[nodiscard]] virtual std::shared_ptr<const Agreement> agreement() const = 0;

  // Succeeds only on the leader. Commands take effect in the order of the calls.
  virtual void propose(Command command, Done done) = 0;
  // Adds the member as a standby. If `member.voter` is set, it becomes a voter once it has caught
  // up. Call this again if leadership was lost meanwhile: it resumes from the member's state.
  virtual void add_member(Member member, Done done) = 0;
  // Removes a member, if it exists. A leader that removes itself steps down.
  virtual void remove_member(std::string id, Done done) = 0;
  // Makes the member `id` the leader, or any suitable one if `id` is empty. Succeeds once it leads.
  virtual void transfer(std::string id, Done done) = 0;
};

}  // namespace zkp::cluster::consensus
