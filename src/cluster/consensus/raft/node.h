#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "cluster/consensus/raft/c_raft.h"
#include "cluster/consensus/raft/catch_up.h"
#include "cluster/consensus/raft/member_changes.h"
#include "cluster/consensus/raft/membership.h"
#include "cluster/consensus/raft/options.h"
#include "cluster/consensus/raft/records.h"

namespace zkp::cluster::consensus::raft {

// Publishes the node's latest state and agreement to other threads. It is thread-safe.
class SharedState {
 public:
  explicit SharedState(State state)
      : state_(std::move(state)), agreement_(std::make_shared<const Agreement>()) {}
  [[nodiscard]] State state() const {
    const std::lock_guard lock(mutex_);
    return state_;
  }
  [[nodiscard]] std::shared_ptr<const Agreement> agreement() const {
    const std::lock_guard lock(mutex_);
    return agreement_;
  }
  void set(const State& state) {
    const std::lock_guard lock(mutex_);
    state_ = state;
  }
  void set(std::shared_ptr<const Agreement> agreement) {
    const std::lock_guard lock(mutex_);
    agreement_.swap(agreement);
  }

 private:
  mutable std::mutex mutex_;
  State state_;
  std::shared_ptr<const Agreement> agreement_;
};

// One member of the cluster: C-Raft with the records of workers as its state machine.
//
// Time, randomness, disk and network come from `io`: LoopIo in production, a simulation in tests.
// The code that drives `io` calls update() after each batch of its events. It is not thread-safe.
class RaftNode {
 public:
  RaftNode(const RaftOptions& options, raft_io& io, SharedState& shared,
           std::function<void(const State&)> on_change);
  RaftNode(const RaftNode&) = delete;
  RaftNode& operator=(const RaftNode&) = delete;
  ~RaftNode();  // REQUIRES: close() has finished.

  // Loads the disk and starts. An empty disk is first written with the bootstrap members, if there
  // are any. After a failure, close() is still required.
  base::Status open();
  // A node that starts without a log is joining until it has caught up with a leader. It may have
  // lost its disk, and with only a part of the log it could help to elect a node that lacks
  // committed entries. So it takes no part in elections meanwhile. The owner of the data folder
  // persists this flag, and calls resume_joining() before open().
  [[nodiscard]] bool is_joining() const { return joining_; }
  void resume_joining() { joining_ = true; }
  // Acts on what has changed since the last call, and publishes it.
  void update();
  // Makes the node leave the cluster: it sends nothing more, and closes C-Raft in the next
  // update(). `why` becomes State::failure.
  void fail(std::string why);
  // Fails the requests in progress, and calls `closed` once C-Raft no longer uses the io.
  void close(std::function<void()> closed);

  void propose(const Command& command, Done done);
  void add_member(const Member& member, Done done);
  void remove_member(const std::string& id, Done done);
  void transfer(const std::string& id, Done done);

 private:
  struct Proposal;
  struct Reply;
  // The life cycle of raft_, which is not initialised in the phase `none`.
  enum class Phase { none, open, closing };

  base::Status bootstrap();
  base::Status check_own_address() const;
  void set_machine();
  void replace_io_functions();
  void close_raft();

  int send(raft_io_send* request, raft_message message, raft_io_send_cb done);
  int send_reply(raft_io_send* request, const raft_message& message, raft_io_send_cb done);
  void receive(raft_message& message);
  [[nodiscard]] bool admit(const raft_message& message);

  int apply(const raft_buffer& buffer);
  int snapshot(raft_buffer** buffers, unsigned* count);
  int restore(raft_buffer& buffer);

  // The values that State is derived from, in a form that is cheap to compare.
  struct Observed {
    int raft_state = 0;
    raft_term term = 0;
    raft_id leader = 0;
    raft_index commit_index = 0, applied_index = 0;
    bool leading = false, voter = false, caught_up = false, cannot_reach_leader = false,
         failed = false;
    bool operator==(const Observed&) const = default;
  };
  [[nodiscard]] Observed observe();
  void confirm_leadership();
  void publish_agreement();
  [[nodiscard]] State current_state();
  [[nodiscard]] bool is_leading() const;

  const RaftOptions& options_;
  const std::string address_;
  const Peers peers_;
  raft_io& io_;
  raft_io original_{};  // A copy of io_ from before replace_io_functions().
  raft_io_tick_cb tick_ = nullptr;
  raft_io_recv_cb receive_ = nullptr;
  SharedState& shared_;
  const std::function<void(const State&)> on_change_;
  raft_fsm machine_{};
  ::raft raft_{};
  Phase phase_ = Phase::none;
  std::function<void()> closed_;
  bool closing_ = false;
  Membership membership_;
  MemberChanges member_changes_;
  CatchUp catch_up_;
  bool joining_ = false;
  struct raft_barrier barrier_{};
  // The last terms in which confirm_leadership() appended a barrier, and saw it applied.
  raft_term asked_term_ = 0, confirmed_term_ = 0;
  bool barrier_pending_ = false;

  WorkerRecords workers_;
  bool workers_changed_ = true;
  raft_index published_configuration_ = 0;
  std::string failure_;
  Observed seen_;                   // The values that the last update() observed.
  std::optional<State> announced_;  // The state that on_change_ got last.
  raft_time following_since_ = 0;   // The time when the known leader last changed.
  bool has_had_space_ = false;      // Enough disk space was preallocated for the log at least once.
};

}  // namespace zkp::cluster::consensus::raft
