#include "cluster/consensus/raft/catch_up.h"

#include <algorithm>

namespace zkp::cluster::consensus::raft {

void CatchUp::on_message(const ::raft& raft, const raft_message& message) {
  const bool appends = message.type == RAFT_APPEND_ENTRIES;
  if (!appends && message.type != RAFT_INSTALL_SNAPSHOT) return;
  const raft_term term = appends ? message.append_entries.term : message.install_snapshot.term;
  if (term < raft.current_term) return;
  if (term != term_) *this = {};
  leader_ = message.server_id;
  term_ = term;
  heard_at_ = raft.io->time(raft.io);
  if (!appends || goal_ != 0) return;
  const raft_append_entries& append = message.append_entries;
  const unsigned count = append.n_entries;
  const raft_term last_term = count == 0 ? append.prev_log_term : append.entries[count - 1].term;
  if (last_term == term) goal_ = std::max(append.prev_log_index + count, append.leader_commit);
}

void CatchUp::on_reply(raft_id receiver, bool is_sent) {
  if (receiver == leader_) is_reply_sent_ = is_sent;
}

void CatchUp::update(const ::raft& raft) {
  const bool is_silent = raft.io->time(raft.io) - heard_at_ > 2 * raft_time{raft.election_timeout};
  if (raft.state != RAFT_FOLLOWER || term_ != raft.current_term || is_silent) {
    *this = {};
  } else if (goal_ != 0 && std::min(raft.follower_state.match, raft.last_stored) >= goal_) {
    has_log_ = true;
  }
}

}  // namespace zkp::cluster::consensus::raft
