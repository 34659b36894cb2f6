#pragma once

#include <optional>

#include "cluster/consensus/raft/c_raft.h"

namespace zkp::cluster::consensus::raft {

// Tells from the leader's messages whether a follower has caught up with it. The goal is a log
// index, taken from the first AppendEntries that ends in the leader's own term: its last index, or
// its commit index if that is higher. A log that is stored up to the goal has everything that was
// committed before. The goal does not move, so a follower under load stays caught up.
//
// Replies and votes leave by another connection than the one by which the leader's messages arrive,
// so this also notes whether the last reply was sent. It uses no timer, so a slow disk is harmless.
class CatchUp {
 public:
  // Call this with each message, before C-Raft gets it.
  void on_message(const ::raft& raft, const raft_message& message);
  // Call this when a reply to AppendEntries has been written to the connection, or has failed.
  void on_reply(raft_id receiver, bool is_sent);
  // Call this after C-Raft has handled events.
  void update(const ::raft& raft);

  // These report the state as of the last update(). A leader is known if it has sent a message in
  // the current term, and within the longest election timeout. C-Raft's own answer is not enough:
  // it keeps naming a leader of an earlier term, and so does a node that cannot start an election.
  [[nodiscard]] bool knows_leader() const { return term_ != 0; }
  [[nodiscard]] bool has_log() const { return has_log_; }  // The log has reached the goal.
  [[nodiscard]] bool is_done() const { return has_log_ && is_reply_sent_.value_or(false); }
  [[nodiscard]] bool cannot_reach_leader() const { return !is_reply_sent_.value_or(true); }

 private:
  raft_id leader_ = 0;
  raft_term term_ = 0;  // The term of the leader's last message, or 0 if no leader is known.
  raft_time heard_at_ = 0;
  raft_index goal_ = 0;  // The goal is 0 until it is known.
  bool has_log_ = false;
  std::optional<bool> is_reply_sent_;  // Whether the last reply was sent. Empty before the first.
};

}  // namespace zkp::cluster::consensus::raft
