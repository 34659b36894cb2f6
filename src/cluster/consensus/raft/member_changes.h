#pragma once

#include <map>
#include <span>

#include "base/bytes.h"
#include "cluster/consensus/raft/c_raft.h"

namespace zkp::cluster::consensus::raft {

// Tracks which log entries change the members, and corrects C-Raft's record of them.
//
// If a follower receives a change in a batch with other entries, C-Raft 0.22.1 stores the index of
// the batch's first entry for it. It then never regards the change as committed: its snapshots
// contain the previous members, and as a leader it rejects all further changes. This class sets the
// correct index, and marks changes as committed.
class MemberChanges {
 public:
  // Call this when C-Raft truncates the log at `index`, which it does before each append.
  void truncate(raft_index index);
  // Call this when C-Raft appends at the index of the last truncate().
  void append(::raft& raft, std::span<const raft_entry> entries);
  // Marks applied changes as committed. Call this after C-Raft has applied entries.
  void settle(::raft& raft);
  // Returns true if settle() has nothing to do.
  [[nodiscard]] bool are_settled(const ::raft& raft) const;

 private:
  raft_index next_ = 1;                        // The index of the next entry that is appended.
  std::map<raft_index, base::Bytes> changes_;  // The configurations that are not applied yet.
};

}  // namespace zkp::cluster::consensus::raft
