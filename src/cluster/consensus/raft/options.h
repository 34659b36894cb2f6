#pragma once

#include <chrono>
#include <filesystem>

#include "cluster/consensus/consensus.h"
#include "io/certificates/credentials.h"
#include "io/certificates/rejection_log.h"

namespace zkp::cluster::consensus {

// The settings of one member of a Raft cluster.
struct RaftOptions {
  std::string cluster_id = "zkp";  // Connections from other clusters are rejected.
  Member self;                     // `voter` is ignored.
  std::filesystem::path data_dir;
  std::string listen_address;  // The node binds to it, or if empty to self.raft_address.
  // The voters of a new cluster, which must be the same on each node. If the list is empty, this
  // node waits until a leader adds it. The list is ignored if the data folder has data.
  std::vector<Member> bootstrap_members;
  // These coordinators are reached at these addresses, whatever the log says.
  std::vector<Member> peers;
  // The last term that the store has seen, perhaps of an earlier cluster. The store rejects
  // leaders of lower terms, so the node starts in this term or a later one.
  std::uint64_t min_term = 0;
  // Followers start an election after one to two times this period without a heartbeat.
  std::chrono::milliseconds election{500};
  std::chrono::milliseconds heartbeat{100};
  std::chrono::milliseconds connect_retry{250};  // The pause between attempts to connect.
  // Connecting to one address may take this long. The next attempt may find another host there.
  std::chrono::milliseconds connect{1000};
  std::chrono::milliseconds handshake{5000};  // A connection must be ready within this time.
  unsigned snapshot_threshold = 4096;         // A snapshot is taken after this many log entries.
  // This many entries are kept before a snapshot, for members that are behind.
  unsigned snapshot_trailing = 16384;
  // If this is null, connections between coordinators are neither encrypted nor authenticated.
  std::shared_ptr<io::certificates::CredentialsFolder> certificates;
  std::shared_ptr<io::certificates::RejectionLog> rejections =
      std::make_shared<io::certificates::RejectionLog>();
};

}  // namespace zkp::cluster::consensus
